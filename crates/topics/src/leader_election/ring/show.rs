//! What the ring shows: messages in words, invariants, facts, node views, the journeys of the
//! numbers and their cost.

use super::arrangement::{bounds, cost};
use super::tokens::{Journey, Tokens};
use super::{
    Message, Ring, SKIP_DEAD, SWALLOW, Stable, Timer, Token, Volatile, free_play, promises,
};
use crate::common::roles;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Assumption, Bindings, Cell, Cluster, Exhibit, Fact, Invariant, Layout, Ledger, LedgerRow,
    Liveness, MessageKind, Messages, NodeId, NodeView, Observation, Observe, Params, Role,
    RoleKind, Tone, Trace, Transition, Tuning, list, yes_no,
};

const ELECTION: MessageKind = MessageKind::request(
    "Election",
    "ELN",
    Tone::Candidate,
    "A candidate's number on its way around the ring.",
);
const ELECTED: MessageKind = MessageKind::request(
    "Elected",
    "WON",
    Tone::Leader,
    "The number of the elected process, sent once around the ring.",
);
const ACK: MessageKind = MessageKind::reply(
    "Ack",
    "ACK",
    Tone::Neutral,
    "Not in the paper: the successor is alive. Sent only if dead successors are skipped.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[ELECTION, ELECTED, ACK];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Token(Token::Election(_)) => &ELECTION,
            Message::Token(Token::Elected(_)) => &ELECTED,
            Message::Ack(_) => &ACK,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Token(Token::Election(number)) => {
                format!("Election {number}: is anyone larger than {number}?")
            }
            Message::Token(Token::Elected(number)) => {
                format!("Elected {number}: process {number} leads")
            }
            Message::Ack(Token::Election(number)) => {
                format!("Ack: election token {number} has arrived")
            }
            Message::Ack(Token::Elected(number)) => {
                format!("Ack: the news of {number} has arrived")
            }
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Token(Token::Election(number)) => format!("Elect #{number}?"),
            Self::Token(Token::Elected(number)) => format!("#{number} has won"),
            Self::Ack(_) => "Got it".to_owned(),
        }
    }
}

impl Observe for Ring {
    const TUNING: Tuning = super::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "largest-elected",
        sentence: "No process is elected if one with a larger number was up all the time that the winner's number took to come around.",
        check: |_, tokens| tokens.check_deserved(),
    }];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = &[
        Fact::milestone("leader-elected", "Node {node} is elected.", roles::leader_elected),
        Fact::holds_for(
            2,
            "two-leaders",
            "Nodes {node} and {other} both think they are elected.",
            roles::leads::<Self>,
        ),
        Fact::detail("election-started", "Node {node} takes part.", roles::election_started),
        Fact::milestone(
            "leader-crashed",
            "The elected node {node} crashes.",
            roles::leader_crashed,
        ),
        Fact::milestone(
            "one-leader-again",
            "Only node {node} still thinks it is the leader.",
            roles::one_leader_again,
        ),
        Fact::detail(
            "candidate-swallowed",
            "Node {node}, number {larger}, swallows number {number}.",
            |seen| {
                let (id, Message::Token(Token::Election(number))) = seen.delivered()? else {
                    return None;
                };
                let mine = seen.disk(id.to)?.number;
                (mine > *number && seen.params().on(SWALLOW))
                    .then(|| Bindings::node(id.to).with("number", number).with("larger", mine))
            },
        ),
        Fact::milestone(
            "token-lost",
            "Number {number} is lost on its way to node {node}.",
            |seen| {
                let (id, Message::Token(Token::Election(number) | Token::Elected(number))) =
                    seen.dropped()?
                else {
                    return None;
                };
                Some(Bindings::node(id.to).with("number", number))
            },
        ),
        Fact::milestone(
            "election-finished",
            "Word that {number} is elected has gone round; it took {messages} election messages.",
            election_finished,
        ),
    ];

    /// Each talks to the next, and to others only where it may skip a dead one.
    fn layout(nodes: u16, params: &Params) -> Layout {
        let next = |node: u16| (NodeId(node), NodeId((node + 1) % nodes));
        let linked = (!params.on(SKIP_DEAD)).then(|| (0..nodes).map(next).collect());
        Layout { linked, ..Layout::ring(nodes) }
    }
    fn observe(tokens: &mut Tokens, seen: &Transition<'_, Self>) {
        tokens.observe(seen);
    }
    fn role(_: &Stable, node: &Volatile) -> Role {
        if node.leads {
            Role::leader("elected", "L")
        } else if node.participant {
            Role::candidate("participant", "P")
        } else {
            Role::member("at rest", "–", Tone::Follower)
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let number = cluster.disk(id).map_or(0, |disk| disk.number);
        let view = NodeView::new(format!("#{number}")).disk(
            "number",
            number,
            "The process's own number, unique on the ring. The largest should be elected.",
        );
        let Some(node) = cluster.memory(id) else { return view };
        let view = view
            .memory(
                "participant",
                yes_no(node.participant),
                "Whether it is taking part in an election.",
            )
            .memory(
                "elected",
                list(node.elected, "unknown"),
                "Number of the elected process, as far as it knows.",
            )
            .points_at(NodeId((id.0 + 1) % cluster.nodes()))
            .countdown(match node.unacknowledged.first() {
                Some((token, _)) => Timer::Ack(*token),
                None => Timer::Begin,
            });
        if !cluster.params().on(SKIP_DEAD) {
            return view;
        }
        let waits = node.unacknowledged.iter().map(|(token, _)| format!("{token:?}"));
        let help = "Tokens it sent that no successor has acknowledged.";
        view.memory("unacknowledged", list(waits, ""), help)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(76, 30))
    }

    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
    }

    fn exhibits(cluster: &Cluster<'_, Self>, tokens: &Tokens, trace: &Trace) -> Vec<Exhibit> {
        let caption = "A span for each period when a process thought it was elected.";
        let reigns = roles::intervals(cluster.world(), trace, "Elected", caption, |role| {
            role.kind == RoleKind::Leader
        });
        vec![
            journeys(cluster, tokens).into(),
            price(cluster, tokens).into(),
            Exhibit::Intervals(reigns),
        ]
    }
}

fn election_finished(seen: &Observation<'_, Ring>) -> Option<Bindings> {
    let (id, Message::Token(Token::Elected(number))) = seen.delivered()? else { return None };
    (seen.disk(id.to)?.number == *number).then(|| {
        Bindings::nodes([id.to])
            .with("number", number)
            .with("messages", seen.ghost().election_messages())
    })
}

fn journeys(cluster: &Cluster<'_, Ring>, tokens: &Tokens) -> Ledger {
    Ledger::new(
        "Journeys",
        "How far each process's number got in the current election, in ring order.",
    )
    .columns(["number", "messages"])
    .rows(cluster.ids().map(|id| {
        let number = cluster.disk(id).map_or(0, |disk| disk.number);
        let journey = tokens.journeys.get(&number);
        let is_home = cluster.memory(id).is_some_and(|node| node.leads);
        let messages = journey.map_or(0, |journey| journey.messages);
        LedgerRow::node(id)
            .note(fate(journey, is_home))
            .cell(Cell::new(number).hint("its number"))
            .cell(Cell::new(messages).hint("election messages that carried it"))
    }))
}

fn fate(journey: Option<&Journey>, is_home: bool) -> String {
    match journey {
        None => "did not set out".to_owned(),
        Some(Journey { swallowed_by: Some(by), .. }) => format!("swallowed by node {by}"),
        Some(_) if is_home => "came home: elected".to_owned(),
        Some(_) => "on its way".to_owned(),
    }
}

fn price(cluster: &Cluster<'_, Ring>, tokens: &Tokens) -> Ledger {
    let numbers: Vec<u32> = cluster.ids().filter_map(|id| Some(cluster.disk(id)?.number)).collect();
    let (least, average_e2, most) = bounds(u32::from(cluster.nodes()));
    let average = format!("{}.{:02}", average_e2 / 100, average_e2 % 100);
    let row = |label: &str, value: String, note: &str| {
        LedgerRow::new(label).note(note).cell(Cell::new(value).hint(note))
    };
    Ledger::new(
        "Price of an election",
        "Election messages so far, beside what the paper says if all processes start at once. Telling everyone who won \
         takes n more.",
    )
    .rows([
        row(
            "this election",
            tokens.election_messages().to_string(),
            "election messages so far",
        ),
        row("the news", tokens.elected_messages.to_string(), "elected messages so far"),
        row(
            "this arrangement",
            cost(&numbers).to_string(),
            "if all start at once and nothing fails",
        ),
        row("best case", least.to_string(), "2n − 1: numbers rise along the way"),
        row("average", average, "n · Hₙ: over all arrangements"),
        row("worst case", most.to_string(), "n(n + 1)/2: numbers fall along the way"),
    ])
}
