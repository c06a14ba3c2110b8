//! Everything that a reader can ask of the playground. Components send actions up; the controller
//! alone carries them out.

use crate::controller::teach::Teaching;
use engine::sim::{Conditions, Customers, Intervention, MessageId, NodeId, Regions, Scope};
use judge::Model;
use lessons::history::Edited;
use scenario::Scenario;
use scenario::compare::Difference;
use scenario::compare::gesture::Gesture;
use scenario::link::Source;
use scenario::measure::Measure;
use scenario::search::Search;

/// A request from the reader.
#[derive(Clone, PartialEq, Debug)]
pub enum Action {
    /// Start playback.
    Play,
    /// Stop time. Until Play, actions do not set it going.
    Pause,
    /// Stop time while the reader aims at something. Their action sets it going again.
    Interrupt,
    /// Take back [`Interrupt`](Action::Interrupt), so that the run goes on as it did before.
    Resume,
    /// Toggle between playing and paused.
    TogglePlay,
    /// Go to the next key moment.
    NextMoment,
    /// Go to the key moment before.
    PreviousMoment,
    /// Advance by one event.
    Step,
    /// Go back by one event.
    StepBack,
    /// Go to the state after this many steps.
    SeekStep(u64),
    /// Go to a moment, in virtual microseconds.
    SeekTime(u64),
    /// The same for a typed moment, which may be far ahead, and stop time there.
    PauseAt(u64),
    /// Choose a speed: an index into [`SPEEDS`], or [`SPEED_AUTO`].
    Speed(u8),
    /// Apply an intervention now.
    Do(Intervention),
    /// Apply several interventions now, in order.
    DoAll(Vec<Intervention>),
    /// Cause these faults now, and repair them after so many virtual microseconds.
    DoFor(Vec<Intervention>, u64),
    /// Go to the step at which a customer's request ended.
    SeekRequest(u64),
    /// Switch to the end of another branch.
    Branch(u32),
    /// Restart the scenario, without the reader's faults and requests. In free play, their settings stay.
    Reset,
    /// Restart the scenario as it was given, without the reader's settings.
    RestorePreset,
    /// Replays the reader's moves, with the rules that they switched in mid-run set from the start.
    SwitchFromStart,
    /// Plays the opening once more, with the reader's crashes and cuts in place.
    RunAgain,
    /// Plays the run that the open one offers at its end.
    TakeOffer,
    /// Plays a run that was sent, up to its link's moment.
    WatchFromStart,
    /// Brings back the run that a new setup has replaced, or else the reader's latest.
    BackToOwnRun,
    /// Shows a place's own run in place of the reader's, which it keeps.
    ShowOriginal,
    /// Restart with the entry of the list of algorithms that has this id.
    Algorithm(String),
    /// Change a setting, as part of the setup or as a move.
    Set(Setting),
    /// Turn customers on with these settings, or off.
    Customers(Option<Customers>),
    /// Put the nodes into these regions, or into none. The cluster takes the size that they need.
    Regions(Option<Regions>),
    /// Let the clients make extra requests in free play, or stop them.
    ExtraRequests(bool),
    /// Open a scenario; the text is its title.
    Open(Box<Scenario>, String),
    /// Open one of the lesson's scenarios by its name.
    OpenNamed(String),
    /// Open one of them at the frame with this id.
    OpenFrame(String),
    /// Open the run encoded in a link or a file.
    OpenText(String, Source),
    /// Give up on the run that is being replayed, and open the page's first run.
    StopReplay,
    /// Set or clear the selection.
    Select(Option<Selected>),
    /// The pointer has come to rest on a message, or has left it. The run slows while it rests.
    Point(bool),
    /// Give a node this name, or with an empty one its own again.
    Rename(NodeId, String),
    /// Open or close a context menu.
    Menu(Option<Menu>),
    /// Take up a verb, or put it down.
    PointerTool(PointerTool),
    /// Show a panel.
    Tab(Tab),
    /// Close the open tool.
    CloseTab,
    /// Give the open tool the full height, or its usual one.
    TallTool(bool),
    /// Show the stage in place of the lesson's picture, or the picture again.
    SwapPicture,
    /// Show the network in place of a drawing that takes the whole stage, or the drawing again.
    StageMode(StageMode),
    /// Show only what this node sees, or everything again.
    LocalView(Option<NodeId>),
    /// Open or close the list of tools.
    Tools(bool),
    /// Open or leave the lab, which shows everything at once.
    Lab(bool),
    /// Highlight a step's causal past and future, or clear the highlight.
    Cone(Option<u64>),
    /// How much of the playground a phone shows.
    PhoneSheet(PhoneSheet),
    /// Close the open tool, or else the phone's sheet.
    Escape,
    /// Show or clear a notice that is not part of the run.
    Notice(Option<String>),
    /// Bring up the experiment with this id, where the reader has left it.
    OpenCard(String),
    /// Use a control on the card of the experiment with this id, which first brings that up.
    OnCard(String, Box<Action>),
    /// Start an experiment from its beginning.
    SetUp(String),
    /// The same for the one under way, which keeps the switches that the reader has corrected.
    StartOver,
    /// Take back the reader's last move, or their last edit of one.
    Undo,
    /// In free play, take back an Undo.
    Redo,
    /// Do something with a chip on the time bar.
    Edit(Editing),
    /// Give the experiment's hint.
    Hint,
    /// Point at the experiment's next move.
    ShowMe,
    /// Pick what a node should do, by the index of the option, or go on with the experiment.
    Decide(Option<u8>),
    /// Begin the replay that explains the result in front of the reader.
    Why,
    /// Begin the replay that explains something else in the run.
    Ask(Question),
    /// Go on without the audience's bet.
    SkipBet(String),
    /// Play an experiment's solution.
    Solution(String),
    /// Switch to an edited copy of the run's history, or back to the original.
    History(Option<Edited>),
    /// Place a bet, and bring up its experiment: the experiment's id and the index of the predicted answer.
    Bet(String, u8),
    /// Do the next thing for a presenter, by the clicker's forward button.
    ClickForward,
    /// Go back, by the clicker's other button.
    ClickBack,
    /// Answer a question of the lesson.
    Answer(String, u8),
    /// Search among all runs, or shrink this one.
    Explore(Exploring),
    /// Change the extras that are shared with the run.
    Teach(Teaching),
    /// Dismiss the note that came with the run.
    CloseNote,
    /// Leave the challenge: the run stays, and nothing is locked any more.
    LeaveChallenge,
    /// Begin the page's story, or go on where the reader has left it.
    Tour,
    /// Move through the walkthrough.
    Walk(Walking),
    /// Compare this run with others.
    Compare(Comparing),
    /// An action that comes from the other run's side of a comparison.
    OnOther(Box<Action>),
}

/// A new value from the Settings panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Setting {
    /// The number of all nodes, the supporting ones included.
    Nodes(u16),
    /// The seed.
    Seed(u64),
    /// The param with this index.
    Param(u16, i64),
    /// The network's conditions somewhere; `None` for those of the wider scope.
    Network(Scope, Option<Conditions>),
}

/// What a reader does with a chip. All but the first concern the selected one.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Editing {
    /// Select the chip that has these entries.
    Select(Gesture),
    /// Lay its bar out so that this moment, in virtual microseconds, lies at this share of it.
    Pin(u64, f64),
    /// Drag it to this share of the bar, from 0 to 1.
    Slide(f64),
    /// Drag it by so many stops.
    Step(isize),
    /// Drag it into a neighboring stretch of the band.
    Leap {
        /// Whether that is the next one, or the one before.
        is_later: bool,
    },
    /// End the drag, and keep the run.
    LetGo,
    /// End the drag, and go back to the run before it.
    Cancel,
    /// Cancel the drag, or without one end the selection.
    Close,
    /// Take it out of the run, with its repair.
    Remove,
    /// Put the run without it beside this one.
    CompareWithout,
    /// Play from just before it to its ending.
    Watch,
}

/// What a reader can ask "Why?" of, in any run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// The answer to a request, or the lack of one, by its place among the run's operations.
    Answer(usize),
    /// What a node is at present.
    Role(NodeId),
}

/// What a reader asks of a walkthrough.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Walking {
    /// To the next stop.
    Next,
    /// In a story, along the way at this written position.
    Take(usize),
    /// To the one before.
    Back,
    /// End it, and hand the run to the reader.
    Leave,
    /// End a story, and go back to the text and its run.
    Close,
}

/// One of two runs that are compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Side {
    /// The reader's run.
    #[default]
    Mine,
    /// The run it is compared with.
    Other,
}

/// An action in the Compare panel.
#[derive(Clone, PartialEq, Debug)]
pub enum Comparing {
    /// Choose how the other run will differ.
    Differ(Difference),
    /// Start a side-by-side run with this difference.
    Begin(Difference),
    /// The same for the fix that is on offer, which the reader can then take.
    BeginFix(Difference),
    /// Go on with that fix in place of the reader's run.
    TakeFix,
    /// Close the other run.
    End,
    /// Show this side in the panels.
    Panels(Side),
    /// Replace the reader's run with the other run.
    OpenOther,
    /// Seek to the point where the runs diverge.
    GoToParting,
    /// Select a metric by index.
    Figure(usize),
    /// Measure a metric over a thousand runs. The string is its label.
    Measure(Measure, String),
    /// Find out over many seeds what customers get with this difference, and without it.
    Review(Difference),
    /// Stop measuring.
    Stop,
    /// Open a run from this bar of the histogram.
    OpenBar(usize),
}

/// What a reader asks of the Explorer.
#[derive(Clone, PartialEq, Debug)]
pub enum Exploring {
    /// Change the query.
    Ask(Box<Search>),
    /// Search from the current moment (`true`) or from the start of the run.
    FromHere(bool),
    /// Start the search.
    Start,
    /// Stop the search.
    Stop,
    /// Open the run that was found.
    Open,
    /// Read what it shows that the search has found nothing.
    Read,
    /// Open the run to a state of the map, by index.
    OpenPlace(usize),
    /// Shrink this run to what it took to break the invariant of that index.
    Shrink(u16),
    /// Set up an experiment whose goal is a search, and start that search.
    Goal(String),
}

/// Something on the stage or in the diagram that a reader points at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selected {
    /// A node.
    Node(NodeId),
    /// A message in flight.
    Message(MessageId),
    /// A link, both directions; the smaller node first.
    Link(NodeId, NodeId),
    /// An event of the trace.
    Step(u64),
}

/// What an experiment asks the reader to click next. The markup calls its marker `cue`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClickTarget {
    /// A node, a message, or a link.
    At(Selected),
    /// A button of the picture, by its place among the knobs.
    Knob(usize),
    /// A button beside the picture's field: the field's place among the knobs, and its own place.
    Typed(usize, usize),
    /// The picture's slider of this param, at the value to drag it to.
    Slider(u16, i64),
    /// The card's control of this param.
    Setting(u16),
    /// The card's controls of the network.
    Network,
    /// The button that ends the delivery by hand.
    Clock,
    /// The button under the bin of this node.
    Bin(NodeId),
    /// The button that draws a partition.
    Partition,
    /// The button that ends all partitions.
    Heal,
    /// The button that selects all nodes of a crowd.
    SelectAll,
    /// The button that crashes a part of a crowd.
    CrashMany,
}

/// The nodes that stand out on the stage, while the rest is dimmed. With none, nothing is dimmed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Highlight {
    /// A bit for each node. The stage draws at most 32.
    bits: u32,
    /// In a crowd, all nodes that look like this one stand out.
    pub first: Option<NodeId>,
}

impl Highlight {
    /// These nodes.
    pub fn of(nodes: impl Iterator<Item = u16>) -> Self {
        nodes.fold(Highlight::default(), |highlight, node| Highlight {
            bits: highlight.bits | 1u32.checked_shl(node.into()).unwrap_or(0),
            first: highlight.first.or(Some(NodeId(node))),
        })
    }

    /// Whether this node is dimmed.
    pub fn dims(self, node: NodeId) -> bool {
        self.bits != 0 && self.bits.checked_shr(node.0.into()).unwrap_or(0) & 1 == 0
    }

    /// Whether what lies between two nodes is dimmed. A node that stands out alone keeps its messages.
    pub fn dims_between(self, a: NodeId, b: NodeId) -> bool {
        let dimmed = u8::from(self.dims(a)) + u8::from(self.dims(b));
        dimmed > u8::from(self.bits.is_power_of_two())
    }
}

/// An open menu on the stage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Menu {
    /// The menu's target.
    pub about: Selected,
    /// Horizontal position on the stage, in CSS pixels.
    pub x: i32,
    /// Vertical position on the stage, in CSS pixels.
    pub y: i32,
}

/// What a press on the picture does: the verb that the reader has in hand.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PointerTool {
    /// Points, and drags nodes.
    #[default]
    Point,
    /// Drops a message.
    Drop,
    /// Cuts a node off, or partitions the nodes on the two sides of a line.
    Cut,
    /// Partition, after it has cut this node off: puts another node on its side.
    Join(NodeId),
    /// Crashes a node.
    Crash,
    /// Restarts a node.
    Restart,
}

impl PointerTool {
    /// `data-tool`; `None` without a verb.
    pub fn name(self) -> Option<&'static str> {
        match self {
            PointerTool::Point => None,
            PointerTool::Drop => Some("drop"),
            PointerTool::Cut | PointerTool::Join(_) => Some("cut"),
            PointerTool::Crash => Some("crash"),
            PointerTool::Restart => Some("restart"),
        }
    }
}

/// How the stage shows an algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum StageMode {
    /// With the drawings of its idea.
    #[default]
    Idea,
    /// With its network, even if its drawings would take the whole stage.
    Network,
    /// As plain nodes, without any drawing.
    Bare,
}

/// A panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Tab {
    /// A node's state.
    #[default]
    Inspector,
    /// The events.
    Log,
    /// The rules of the algorithm's paper.
    Rules,
    /// The safety properties.
    Invariants,
    /// An exhibit of the algorithm, by its position.
    Exhibit(u8),
    /// Messages and bytes.
    Cost,
    /// The Explorer, which searches all possible runs.
    Explore,
    /// This run beside others.
    Compare,
    /// Params, rules, network, cluster.
    Settings,
    /// Links and files.
    Share,
    /// Symbols and keyboard shortcuts.
    Legend,
    /// The space-time diagram.
    Timeline,
    /// The steps of a run that a search has found.
    Steps,
    /// The settings in the experiment's card, for screens on which the text is out of sight.
    Card,
}

impl Tab {
    /// Every panel that is no exhibit, with its id in the page and its title.
    pub const TOOLS: [(Tab, &str, &str); 13] = [
        (Tab::Timeline, "timeline", "Timeline"),
        (Tab::Log, "log", "Events"),
        (Tab::Steps, "steps", "Steps"),
        (Tab::Cost, "cost", "Cost"),
        (Tab::Inspector, "inspector", "Inspector"),
        (Tab::Legend, "legend", "Legend"),
        (Tab::Rules, "rules", "Rules"),
        (Tab::Invariants, "invariants", "Invariants"),
        (Tab::Explore, "explore", "Explore"),
        (Tab::Compare, "compare", "Compare"),
        (Tab::Settings, "settings", "Settings"),
        (Tab::Share, "share", "Share"),
        (Tab::Card, "card", "The experiment's card"),
    ];

    /// The entries of the list of tools.
    pub const GROUPS: [&str; 5] =
        ["Charts and tables", "This run", "Inspect", "Pseudocode", "Other runs"];

    /// Its entry in the list of tools; `None` if it has a button of its own.
    pub fn group(self) -> Option<&'static str> {
        let [exhibits, run, inspect, algorithm, other_runs] = Tab::GROUPS;
        match self {
            Tab::Exhibit(_) | Tab::Cost => Some(exhibits),
            Tab::Timeline | Tab::Log | Tab::Steps => Some(run),
            Tab::Inspector | Tab::Legend => Some(inspect),
            Tab::Rules | Tab::Invariants => Some(algorithm),
            Tab::Explore | Tab::Compare => Some(other_runs),
            Tab::Settings | Tab::Share | Tab::Card => None,
        }
    }

    /// The id of its tab in the page.
    pub fn id(self) -> String {
        match (self, Tab::TOOLS.iter().find(|(tab, ..)| *tab == self)) {
            (Tab::Exhibit(index), _) => format!("tab-exhibit-{index}"),
            (_, row) => format!("tab-{}", row.map_or("", |(_, id, _)| id)),
        }
    }

    /// The panel with this [`id`](Self::id).
    pub fn from_id(id: &str) -> Option<Self> {
        match id.strip_prefix("tab-exhibit-") {
            Some(index) => index.parse().ok().map(Tab::Exhibit),
            None => Tab::TOOLS.iter().map(|(tab, ..)| *tab).find(|tab| tab.id() == id),
        }
    }

    /// Its title, given those of the algorithm's exhibits; `None` if there is no such exhibit.
    pub fn title(self, exhibits: &[&'static str]) -> Option<&'static str> {
        match self {
            Tab::Exhibit(index) => exhibits.get(usize::from(index)).copied(),
            _ => Tab::TOOLS.iter().find(|(tab, ..)| *tab == self).map(|(.., title)| *title),
        }
    }
}

/// On a phone, the playground is a sheet at the bottom of the text. The markup calls it `dock`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PhoneSheet {
    /// One line.
    #[default]
    Collapsed,
    /// The whole screen.
    Expanded,
}

/// Playback speeds (virtual time per real time), as numerator, denominator, and label.
pub const SPEEDS: &[(u32, u32, &str)] = &[
    (1, 200, "1/200"),
    (1, 100, "1/100"),
    (1, 50, "1/50"),
    (1, 20, "1/20"),
    (1, 10, "1/10"),
    (1, 5, "1/5"),
    (1, 2, "1/2"),
    (1, 1, "real time"),
    (5, 1, "5×"),
    (20, 1, "20×"),
];

/// The index of real time among them.
pub const SPEED_REAL_TIME: u8 = 7;

/// The speed that the director chooses.
pub const SPEED_AUTO: u8 = SPEEDS.len() as u8;

/// View state that is not part of the run, passed down to child components.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ViewState {
    /// Whether the run is playing.
    pub playing: bool,
    /// Whether it plays only because its system has work, after it has made its point.
    pub is_going_on: bool,
    /// Whether the reader has stopped time, so that actions share one instant.
    pub is_paused: bool,
    /// Index into [`SPEEDS`], or [`SPEED_AUTO`].
    pub speed: u8,
    /// The current selection.
    pub selected: Option<Selected>,
    /// The open menu.
    pub menu: Option<Menu>,
    /// The active tool.
    pub tool: PointerTool,
    /// How the stage shows the algorithm.
    pub stage_mode: StageMode,
    /// The panel shown.
    pub tab: Tab,
    /// The step whose past and future are lit up.
    pub cone: Option<u64>,
    /// How much of the playground a phone shows.
    pub phone_sheet: PhoneSheet,
    /// What the stage marks as the next thing to click.
    pub click_target: Option<ClickTarget>,
    /// The nodes that the page is talking about.
    pub highlight: Highlight,
    /// The model that the page is talking about, whose verdict a history explains.
    pub model: Option<Model>,
}
