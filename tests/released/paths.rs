//! Every public path of release 1.0 outside `ui`, by the package that has it. A line is a module or
//! an enum, and the names in it. Nothing is ever taken out.

/// Imports each name from below each root.
macro_rules! import {
    ([$($root:tt),+] $lines:tt) => { $(import!(@below $root $lines);)+ };
    (@below $root:tt { $($($path:ident)::+ : $($name:ident)+;)+ }) => {
        $(import!(@line $root ($($path)::+) $($name)+);)+
    };
    (@line ($($root:tt)+) (self) $($name:ident)+) => { use $($root)+::{$($name as _),+}; };
    (@line ($($root:tt)+) ($($path:tt)+) $($name:ident)+) => { use $($root)+::$($path)+::{$($name as _),+}; };
}

import!([(engine), (faultline)] {
    self: check sim;
    check: explorer schedule shrink statistics;
    check::explorer: Bound Budget Client Explorer Goal Limits Network Progress Property Pruning
        Query Request Stop Surveyed Test Timers Verdict hunt query replay started symmetry
        valency;
    check::explorer::Verdict: Cut Exhausted Found Open;
    check::explorer::hunt: Chase Hunt Patience Phase;
    check::explorer::hunt::Phase: Over Prove Shrink Walk;
    check::explorer::query: Bound Budget Client Goal Limits Network Property Pruning Query
        Request Stop Test Timers;
    check::explorer::query::Bound: Boundary Cancelled Depth Engine Memory States;
    check::explorer::query::Goal: Fact State;
    check::explorer::query::Network: Fifo Growing Unordered;
    check::explorer::query::Property: Always Eventually Sometimes;
    check::explorer::query::Pruning: Idle Late Nothing Unchanged;
    check::explorer::query::Stop: AtFirst Never WhenAllHaveOne;
    check::explorer::query::Timers: AfterMessages Any InOrder;
    check::explorer::replay: PACE_US journal;
    check::explorer::symmetry: Orbits Renames Renaming Symmetry;
    check::explorer::valency: Decision Study Valency Way study;
    check::schedule: Ended Shape play random_schedule;
    check::shrink: Minimiser Shrink;
    check::statistics: Batches Estimate Histogram NORMAL Settled confidence_sequence half_width
        mser percentile student_t wilson;
    sim: Access Acted Algorithm Argument ArgumentKind Arguments Bindings Broken Call Cell Cells
        Choice Choices Clock Cluster CommandCall CommandId CommandSpec Commands Conditions
        Context Curve Cuts Document Documents Drawn Duration ENGINE_VERSION Edit Env Erased
        Error Event EventMark Exhibit ExhibitKind Fact FactInfo FastForward Field Fired Flight
        Guide GuideKind History HistoryView Import ImportedRun Intervals Intervention Invariant
        InvariantInfo Item ItemKind Items Lane Latency Layout Ledger LedgerRow Machine
        MachineState Mark MarkKind MessageId MessageKind Messages Names Never Node NodeId
        NodeView Number Observation Observe Offer Operation Outcome Packed ParamKind ParamSpec
        Params Point Position Probe Protects Protocol Record Request Ring RingKey RingOwner
        RingPlace Role RoleKind Room Scale Scope Series Setup Shape Span Status Step Stretch
        Switch Tally Timeline TimerId TimerInfo TimerSlot Timers Tone Trace Transition Tree
        TreeEdge TreeNode Violation World capital cells clock documents erased hash limits list
        network observe protocol ring rng script series sorted timeline trace view world yes_no;
    sim::Access: Read Write;
    sim::Argument: Number Text;
    sim::ArgumentKind: Number Text;
    sim::Choice: ClockDrift ClockJump Command Crash Cut Deliver Drop Duplicate Fire Heal Mend
        Param Partition Pause Restart Resume Tamper Wipe;
    sim::Error: Command Down Groups Limit LinkCut NoMessage NoNode NoTimer Param Range Status;
    sim::Outcome: Done Refused;
    sim::ParamKind: Choice Range Rule Toggle;
    sim::Protects: Against Invariant;
    sim::Shape: Columns Ring;
    sim::cells: Cells Packed Probe;
    sim::clock: Clock Intervention Setup Tally;
    sim::clock::Intervention: Delay Do Hold Manual Network Release Scripted;
    sim::documents: Document Documents Edit Offer Stretch;
    sim::erased: Algorithm Answers Effects Env Erased FactInfo Input InvariantInfo Part Parts
        PartsOf Payload Requested TimerRequest;
    sim::erased::Answers: Drawn Given;
    sim::erased::Input: Command Message Restart Start Timer;
    sim::hash: Fingerprint StableHasher finish fold stable_hash wire_bytes;
    sim::limits: BRANCHES_MAX COPIES_MAX DELAY_US_MAX EVENTS_MAX EVENTS_UNWATCHED_MAX
        INTERVENTIONS_MAX IN_FLIGHT_MAX MARKS_MAX NODES_MAX OPERATIONS_MAX SNAPSHOTS_MAX
        TEXT_ARGUMENT_BYTES_MAX TIME_US_MAX TRACE_EVENTS_MAX;
    sim::network: Conditions Fate Latency Network Scope;
    sim::network::Latency: Exponential Fixed Uniform;
    sim::network::Scope: Everywhere Link Node;
    sim::observe: Acted Bindings Broken Cluster Cuts Fact Holders Invariant Observation Observe
        Test Transition;
    sim::observe::Cuts: Drawn Judged None;
    sim::observe::Test: HoldsFor Says;
    sim::protocol: Commands Context Data Messages Never Node Protocol Timers;
    sim::ring: Ring RingKey RingOwner RingPlace;
    sim::rng: Luck Purpose below between exponential for_choice happens pick stream;
    sim::rng::Purpose: Choice CopyLatency Duplicate Latency Loss Reorder Timer;
    sim::script: Played Recorded play;
    sim::series: Curve Drawn Guide GuideKind Point Scale Series number;
    sim::series::Drawn: Bars Line Points Steps Theory;
    sim::series::GuideKind: Level Now Param Place;
    sim::sorted: Iter SortedMap SortedSet sort_by_key;
    sim::timeline: Branch Entry Position Timeline step;
    sim::trace: Event EventMark Fired Mark MarkKind Record Trace Violation;
    sim::trace::MarkKind: Fault Milestone Violation;
    sim::view: Cell Exhibit ExhibitKind FastForward Field HistoryView Intervals Lane Ledger
        LedgerRow Machine MachineState MessageKind NodeView Place Role RoleKind Room Span
        TimerInfo Tone Tree TreeEdge TreeNode capital list yes_no;
    sim::view::Exhibit: Cells Documents History Import Intervals Ledger Machine Ring Series
        Tree;
    sim::view::ExhibitKind: Cells Documents History Import Intervals Ledger Machine Ring Series
        Tree;
    sim::view::RoleKind: Candidate Client Leader Member;
    sim::view::Room: Half Most WideDiagram;
    sim::view::Tone: Bad Candidate Follower Good Leader Neutral Pending Series;
    sim::world: Flight LocalClock Slot Status Step TimerSlot World;
    sim::world::Status: Down Paused Up;
});

import!([(judge)] {
    self: Action Anomaly Budget DataType Dependency Edge History MicroOp Model Operation Outcome
        Progress Report Step Value Verdict View Violation Witness check consistency format
        isolation;
    Action: Acquire Add Append Cas Dequeue Enqueue Read Release Remove Transaction Write;
    Anomaly: DirtyUpdate DuplicateElement G0 G1a G1b G1c G2Item GNonadjacent GSingle GarbageRead
        IncompatibleOrder Internal LostUpdate NonRepeatableRead;
    DataType: Bag Counter KeyValue List ListTransactions MultiRegister Mutex Queue
        ReentrantMutex Register RegisterTransactions Semaphore Set;
    Dependency: Process ReadWrite RealTime WriteRead WriteWrite;
    Model: Causal Eventual Linearizable MonotonicReads MonotonicWrites Pram ReadCommitted
        ReadUncommitted ReadYourWrites RepeatableRead Sequential Serializable SnapshotIsolation
        StrictSerializable StrongSessionSerializable StrongSessionSnapshotIsolation
        StrongSnapshotIsolation WritesFollowReads;
    Outcome: Failed Ok Unknown;
    Value: Int List Nil Text;
    Verdict: NotYet Satisfied Undecided Violated;
    consistency: allows check report;
    format: BYTES_MAX Format ParseError Parsed lines read read_with_progress write;
    format::Format: Csv Faultline JepsenEdn JepsenText Knossos Maelstrom PorcupineLog;
    format::lines: parse print;
    isolation: anomalies report;
});

import!([(topics), (faultline::topics)] {
    self: Clients Entry Object TOPICS Topic Workload bloom_filters byzantine cap catalogue
        circuit_breaker clocks consistency consistent_hashing crdts exactly_once
        exhibited_history failure_detectors fallacies flp for_judge gossip leader_election
        locking paxos queueing quorum rate_limiting replication snapshots topic
        transaction_isolation transactions vector_clocks web_shop;
    Object: Accounts Basket Consensus Crdts Directory LetterRegister Log LogLength Register
        Replayed Table;
    Workload: Clients Exhibited Transactions;
    bloom_filters: TOPIC bloom filter hashing keys lsm sizing sketches summary_cache;
    bloom_filters::bloom: ABSENT Answer Bloom CLIENT Client Command Message Sample Seen Store
        Timer Volatile;
    bloom_filters::bloom::Command: Ask Delete DeleteWrong Insert;
    bloom_filters::bloom::Message: Answer Ask Delete DeleteWrong Deleted Insert Inserted;
    bloom_filters::bloom::Timer: Tick;
    bloom_filters::bloom::Volatile: Client Store;
    bloom_filters::filter: Filter KINDS Kind Rules Shape buckets_of cells_of slots;
    bloom_filters::filter::Kind: Blocked Bloom Counting Cuckoo;
    bloom_filters::hashing: Hashing below hash;
    bloom_filters::keys: Keys;
    bloom_filters::lsm: Get Lookup Lsm Memory Message STORE Sample Seen Stable Timer Visit
        Volatile;
    bloom_filters::lsm::Message: Filter LoadFilter Read Value;
    bloom_filters::lsm::Stable: File Store;
    bloom_filters::lsm::Timer: Next;
    bloom_filters::lsm::Visit: Found Reading Skipped Wasted;
    bloom_filters::lsm::Volatile: File Store;
    bloom_filters::sizing: BITS_MAX BLOCK_BITS BUCKET CELLS_FEW HASHES_MAX LOAD_MAX best_k
        bits_for blocked bloom cuckoo k_minimizing;
    bloom_filters::sketches: Ask COLLECTOR Report Sample Seen Sent Shape Sketches Timer Volatile
        count_min distinct estimate hyperloglog key_of;
    bloom_filters::sketches::Timer: Part Report;
    bloom_filters::sketches::Volatile: Collector Station;
    bloom_filters::sketches::count_min: CountMin;
    bloom_filters::sketches::hyperloglog: HyperLogLog;
    bloom_filters::summary_cache: Cache Get Message ORIGIN Request Seen Summary SummaryCache
        Timer Volatile;
    bloom_filters::summary_cache::Message: Digest Fetch Hit Miss Object Query;
    bloom_filters::summary_cache::Timer: Digest Request;
    bloom_filters::summary_cache::Volatile: Cache Origin;
    byzantine: TOPIC theory;
    byzantine::theory: forks leader_messages nakamoto oral_messages pbft_messages quorum
        reversal selfish_revenue tolerated;
    cap: ReplicatedRegister TOPIC;
    circuit_breaker: Backoff TOPIC pause_us theory;
    circuit_breaker::Backoff: Decorrelated EqualJitter Exponential FullJitter None;
    circuit_breaker::theory: amplification hidden_capacity throttled_from tries;
    clocks: TOPIC discipline exchange selection timestamps;
    clocks::discipline: Correction;
    clocks::exchange: Exchange closest_us offset_from_master_us;
    clocks::selection: Interval agreed certain fault_tolerant_mean_us shared_by;
    clocks::timestamps: Passed Replicate Stable Stamp Timestamps Volatile Write hybrid;
    clocks::timestamps::hybrid: Hybrid;
    consistency: TOPIC store;
    consistency::store: CLIENTS CLIENTS_MAX Command JUDGED_MAX KEYS Observed REPLICAS Store;
    consistency::store::Command: Move Read Write;
    consistent_hashing: TOPIC placement;
    consistent_hashing::placement: METHODS Member Method Placement Rules circle equal_members
        jump maglev rendezvous theory;
    consistent_hashing::placement::Method: Bounded Circle Jump Maglev Modulo Rendezvous;
    consistent_hashing::placement::circle: Circle Spot capacity;
    consistent_hashing::placement::jump: jump_consistent_hash;
    consistent_hashing::placement::maglev: Backend lookup_table;
    consistent_hashing::placement::rendezvous: highest;
    consistent_hashing::placement::theory: charts moved_least moved_measured moved_modulo owned
        spread_measured spread_of_circle spread_of_counting;
    crdts: TOPIC replicas;
    crdts::replicas: ELEMENT_LETTERS_MAX REPLICAS_MAX Replicas TEXT_LETTERS_MAX Timer Volatile
        counter data laws orswot params register seen set text;
    crdts::replicas::Timer: Round;
    crdts::replicas::counter: GCounter PnCounter;
    crdts::replicas::data: Data Delta Effect Origin Small Update;
    crdts::replicas::data::Effect: Add Assign Count Delete Insert Remove;
    crdts::replicas::data::Update: Add Assign Decrement Delete Increment Insert Remove;
    crdts::replicas::laws: LAWS Trial try_all;
    crdts::replicas::orswot: Orswot;
    crdts::replicas::params: PARAMS Rules WAYS Way;
    crdts::replicas::params::Way: Deltas Operations States;
    crdts::replicas::register: LwwRegister MvRegister;
    crdts::replicas::seen: Seen Stamp;
    crdts::replicas::set: GSet OrSet TwoPhaseSet;
    crdts::replicas::text: Dot Fragment Piece Place Side Text;
    crdts::replicas::text::Side: Left Right;
    exactly_once: TOPIC retries;
    exactly_once::retries: effects_at_most_once effects_without_key keys_kept keys_to_remember
        price_of_loss sends_until_answered;
    failure_detectors: TOPIC accrual quality;
    failure_detectors::accrual: Gaps phi silence;
    failure_detectors::accrual::Gaps: Exponential Logistic Normal;
    failure_detectors::quality: Quality false_alarm first_probe freshness;
    fallacies: NUMBER TOPIC;
    flp: TOPIC ben_or chandra_toueg decision;
    flp::ben_or: BenOr Message Phase Stable Vote;
    flp::ben_or::Message: Decided Proposal Report;
    flp::ben_or::Phase: Proposal Report;
    flp::chandra_toueg: Body ChandraToueg Detector Message Phase Received Stable Timer;
    flp::chandra_toueg::Body: Ack Estimate Nack Proposal;
    flp::chandra_toueg::Message: Alive Decide Round;
    flp::chandra_toueg::Phase: Estimates Proposal Replies;
    flp::chandra_toueg::Timer: Heartbeat Silence;
    gossip: TOPIC theory;
    gossip::theory: BLIND_AND_COIN FEEDBACK_AND_COUNTER after_pull after_push residue
        rounds_of_push susceptible_over_time suspicion transmissions;
    leader_election: TOPIC bully ephemeral raft ring;
    leader_election::bully: Bully Call Command Message Procedure Stable Status Task Timer
        Volatile;
    leader_election::bully::Call: AreYouNormal AreYouThere Halt NewCoordinator Ready;
    leader_election::bully::Command: StartElection WhoLeads Work;
    leader_election::bully::Message: Answer Call;
    leader_election::bully::Procedure: Announce AskCoordinator AskHigher Check Distribute
        HaltLower Idle;
    leader_election::bully::Status: Election Normal Reorganization;
    leader_election::bully::Timer: CallLimit Check Silence;
    leader_election::ephemeral: Command Ephemeral Phase SERVICE Volatile;
    leader_election::ephemeral::Command: Resign WhoLeads Work;
    leader_election::ephemeral::Phase: Connecting Creating Leading Looking SettingWatch Waiting;
    leader_election::ephemeral::Volatile: Client Service;
    leader_election::raft: Command Log Op Raft Timer;
    leader_election::raft::Command: Read Write;
    leader_election::raft::Op: Noop Read Write;
    leader_election::raft::Timer: Election Heartbeat LeaderLease QuorumCheck;
    leader_election::ring: Command Message Ring Stable Timer Token Volatile number_of;
    leader_election::ring::Command: StartElection WhoLeads;
    leader_election::ring::Message: Ack Token;
    leader_election::ring::Timer: Ack Begin;
    leader_election::ring::Token: Elected Election;
    locking: TOPIC;
    paxos: TOPIC;
    queueing: Command Demand Desk Message Plan Queueing Stable Station TOPIC Timer Volatile law
        meter params plan servers_needed theory;
    queueing::Command: Burst Fail Measure Speed;
    queueing::Message: Arrival Done Error Full Ready Serve;
    queueing::Timer: Arrival Look Service;
    queueing::Volatile: Clients Dispatcher Server;
    queueing::law: LAWS Law NAMES exponential unit;
    queueing::law::Law: Constant Erlang4 Exponential Hyper16 Hyper4 Lognormal4;
    queueing::meter: Meter Visit;
    queueing::params: Arrivals Dispatch arrivals dispatch law model target;
    queueing::params::Arrivals: Bursts Even Poisson;
    queueing::params::Dispatch: BestOf Random RoundRobin Shared Shortest;
    queueing::theory: Kind Model Theory Wait erlang_b erlang_c every_nth finite_room
        pollaczek_khinchine share_of_queues_at_least;
    queueing::theory::Kind: Approximate Bound Exact Limit;
    queueing::theory::Wait: Erlangs Exponential Unknown;
    quorum: SIZES crashes_survived intersect majority quorum share_up;
    rate_limiting: TOPIC limits sharing;
    rate_limiting::limits: Answer Bucket Busiest Limit Limiter State Windows busiest_window
        fixed_window gcra leaky_bucket queue sliding_counter sliding_log token_bucket;
    rate_limiting::limits::Answer: Pass Refuse Wait;
    rate_limiting::limits::Limiter: FixedWindow Gcra LeakyBucket Queue SlidingCounter SlidingLog
        TokenBucket;
    rate_limiting::limits::State: FixedWindow Gcra LeakyBucket Queue SlidingCounter SlidingLog
        TokenBucket;
    rate_limiting::sharing: equal_share over_between_reports through_a_race;
    replication: TOPIC theory;
    replication::theory: hashes_compared stale_probability;
    snapshots: TOPIC;
    transaction_isolation: TOPIC;
    transactions: TOPIC;
    vector_clocks: Relation TOPIC Vector shiviz;
    vector_clocks::Relation: After Before Concurrent Same;
    vector_clocks::shiviz: EXAMPLE HOSTS_MAX NODES_MIN import;
    web_shop: TOPIC;
});

import!([(faultline)] {
    self: check lessons scenario sim topics;
    lessons: Bet BetOption Caption Experiment LessonData NetworkSetting Question ScenarioData
        SearchGoal Station demo goal history map packed path progress rules source;
    lessons::NetworkSetting: Bandwidth Fifo Latency Rates;
    lessons::demo: Demo DemoPage Setting figures;
    lessons::goal: Goal Progress deed in_words param_in_words unknown_condition;
    lessons::history: HistoryGoal;
    lessons::map: Edge MAP Tie of stop;
    lessons::map::Tie: Needs WeakenedBy WorksAround;
    lessons::packed: pack unpack;
    lessons::path: EPILOGUE FALLACIES PATH Part Stop find lessons stop_in;
    lessons::progress: Backup NOT_A_BACKUP Outline Progress VERSION next;
    lessons::rules: Function Line Part Rule Rules;
    lessons::source: Block Lesson document figure folders markdown mistake read read_lesson
        read_scripts rules script search_for tour trial;
    lessons::source::Block: Demo Experiment Note Onward Prose Question References Simplification
        Where;
    lessons::source::document: Kind Part Piece divide;
    lessons::source::document::Kind: Demo Experiment Note Onward Question References
        Simplification Where;
    lessons::source::document::Piece: Block Prose;
    lessons::source::figure: Figure;
    lessons::source::markdown: Names Renderer escape slug;
    lessons::source::mistake: Mistake Mistakes Source read shifted unknown;
    lessons::source::rules: named_in_code read_rules;
    lessons::source::script: Script action call exhibit params read_all;
    lessons::source::tour: Found read;
    lessons::source::trial: Trial;
    scenario: Bookmark Invalid Scenario base64 causality challenge compare deed export goal link
        measure sample search thousand words;
    scenario::Invalid: Algorithm Bookmark Entry Extras Network Nodes Param TooMany Topic;
    scenario::base64: decode encode;
    scenario::causality: Crossings causal_path crossings;
    scenario::challenge: ALL_TOOLS Challenge Extras NAME_BYTES_MAX NOTE_CHARS_MAX STEPS_MAX
        TITLE_CHARS_MAX beginning plain;
    scenario::compare: Difference Other pair;
    scenario::compare::Difference: Algorithm Param Seed;
    scenario::compare::pair: Pair Parting Played Watch;
    scenario::compare::pair::Played: Broken Events There;
    scenario::deed: DEEDS Deed Effect Form TOOLS Target;
    scenario::deed::Effect: Disturb Fix Harm Neither;
    scenario::deed::Form: Cluster Custom Link Message Node;
    scenario::deed::Target: Cluster Link Message Node;
    scenario::export: EXPORT_EVENTS_MAX Export ExportedEvent SHIVIZ_PATTERN choice_in_words
        export groups_in_words json sentence shiviz_log value_in_words;
    scenario::goal: Goal Progress deed in_words param_in_words unknown_condition;
    scenario::link: FILE_PREFIX LINK_CHARS_COMFORTABLE LINK_CHARS_MAX LinkError Source decode
        decode_plain decode_with encode encode_with;
    scenario::link::LinkError: Character Cut Damaged Empty Invalid Newer TooLong Trailing;
    scenario::link::Source: File Link;
    scenario::measure: MICRO Measure Quantity Sample Unit Unmeasured figures stated;
    scenario::measure::Quantity: Bytes Messages Often Reading Row Time;
    scenario::measure::Unmeasured: Broke NoNumber TooLong;
    scenario::sample: sample;
    scenario::search: Aim Inquiry Report Search Witness map task words;
    scenario::search::Aim: AnyInvariant Avoid Invariant Reach;
    scenario::search::map: Map PLACES_MAX Place Way;
    scenario::search::task: Shrunk Task TaskUpdate Work;
    scenario::search::task::Task: Search Shrink Thousand;
    scenario::search::task::TaskUpdate: Refused Search Shrink Thousand;
    scenario::search::task::Work: Search Shrink Thousand;
    scenario::search::words: aim bounds chase fact_name invariant_name verdict;
    scenario::thousand: Bar Distribution Sampled Sampling Thousand events_max;
    scenario::words: count thousands title;
});
