//! What can be done to a run: a row for each deed. Menus, goals, challenges, lesson files, exports,
//! logs and the names of branches are made from these rows, so a new fault is a choice of the
//! engine and a row here. Knows no page and no algorithm.

use engine::sim::{Choice, Intervention, MessageId, Names, NodeId};

/// A row of [`DEEDS`].
#[derive(Clone, Copy, Debug)]
pub struct Deed {
    /// Stable name: `do:crash` in goals and captions, `crash = 2` in a lesson's scenarios.
    pub name: &'static str,
    /// After "you": "crash a node".
    pub words: &'static str,
    /// What its button says: "Crash".
    pub label: &'static str,
    /// The icon of that button.
    pub icon: &'static str,
    /// The entry of [`TOOLS`] that allows or locks it in a challenge.
    pub tool: &'static str,
    /// What it does to the cluster.
    pub effect: Effect,
    /// What it is done to.
    pub form: Form,
    /// Its line in the event log, with placeholders in braces. Empty for [`Form::Custom`].
    says: &'static str,
}

/// What a deed does to the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    /// It takes something away: memory, a disk, a message, a link.
    Harm,
    /// It is a fault that takes nothing away.
    Disturb,
    /// It undoes another deed.
    Fix,
    /// None of these.
    Neither,
}

/// What a deed is done to, with the function that builds it from that target.
#[derive(Clone, Copy, Debug)]
pub enum Form {
    /// To a node.
    Node(fn(NodeId) -> Choice),
    /// To one direction of a link.
    Link(fn(NodeId, NodeId) -> Choice),
    /// To a message in flight.
    Message(fn(MessageId) -> Intervention),
    /// To the whole cluster.
    Cluster(fn() -> Choice),
    /// It has further arguments. The function recognizes it.
    Custom(fn(&Intervention) -> bool),
}

/// What a deed was done to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// A node.
    Node(NodeId),
    /// One direction of a link.
    Link(NodeId, NodeId),
    /// A message in flight.
    Message(MessageId),
    /// No single thing.
    Cluster,
}

/// The kinds of deeds that a challenge allows or locks. Links name them by index: new ones go to the
/// end, and no deed changes its kind.
pub const TOOLS: &[&str] = &[
    "Crash, restart",
    "Wipe a disk",
    "Pause, resume",
    "Cut, partition, heal",
    "Drop messages",
    "Delay, hold messages",
    "Duplicate messages",
    "Deliver at once",
    "Fire timers",
    "Commands",
    "Clocks",
    "Settings",
    "Network conditions",
    "Stop the schedule",
    "Tamper with messages",
];

use Effect::{Disturb, Fix, Harm, Neither};
use Form::{Cluster, Custom, Link, Message, Node};

/// Every deed, in menu order.
#[rustfmt::skip] // A deed a line.
pub static DEEDS: &[Deed] = &[
    //   name         after "you"                            button            icon         tool                    effect   form
    row("crash",     "crash a node",                        "Crash",          "crash",     "Crash, restart",       Harm,    Node(Choice::Crash), "{node} crashes"),
    row("restart",   "restart a node",                      "Restart",        "restart",   "Crash, restart",       Fix,     Node(Choice::Restart), "{node} restarts from its disk"),
    row("wipe",      "wipe a disk",                         "Wipe its disk",  "disk",      "Wipe a disk",          Harm,    Node(Choice::Wipe), "the disk of {node} is wiped"),
    row("pause",     "pause a node",                        "Pause",          "freeze",    "Pause, resume",        Disturb, Node(Choice::Pause), "{node} freezes"),
    row("resume",    "resume a node",                       "Resume",         "play",      "Pause, resume",        Fix,     Node(Choice::Resume), "{node} resumes"),
    row("partition", "partition the nodes",                 "Partition",      "cut",       "Cut, partition, heal", Harm,    Custom(|what| matches!(choice(what), Some(Choice::Partition(_)))), ""),
    row("heal",      "heal the partition",                  "Heal all",       "heal",      "Cut, partition, heal", Fix,     Cluster(|| Choice::Heal), "all cuts are healed"),
    row("cut",       "cut a link",                          "Cut",            "cut",       "Cut, partition, heal", Harm,    Link(|from, to| Choice::Cut { from, to }), "the link {from}→{to} is cut"),
    row("mend",      "mend a link",                         "Mend",           "heal",      "Cut, partition, heal", Fix,     Link(|from, to| Choice::Mend { from, to }), "the link {from}→{to} works again"),
    row("deliver",   "deliver a message at once",           "Deliver now",    "deliver",   "Deliver at once",      Neither, Message(|id| Intervention::Do(Choice::Deliver(id))), "{to} hears from {from}: {message}"),
    row("hold",      "hold a message back",                 "Hold",           "pause",     "Delay, hold messages", Disturb, Message(Intervention::Hold), "held back from {from} to {to}: {message}"),
    row("release",   "release a message",                   "Release",        "play",      "Delay, hold messages", Fix,     Message(Intervention::Release), "released from {from} to {to}: {message}"),
    row("delay",     "delay a message",                     "Delay",          "delay",     "Delay, hold messages", Disturb, Custom(|what| matches!(what, Intervention::Delay { .. })), ""),
    row("duplicate", "duplicate a message",                 "Duplicate",      "duplicate", "Duplicate messages",   Disturb, Message(|id| Intervention::Do(Choice::Duplicate(id))), "duplicated from {from} to {to}: {message}"),
    row("tamper",    "tamper with a message",               "Tamper with it", "tamper",    "Tamper with messages", Harm,    Message(|id| Intervention::Do(Choice::Tamper(id))), "{from} changes its message to {to}: {message}"),
    row("drop",      "drop a message",                      "Drop it",        "drop",      "Drop messages",        Harm,    Message(|id| Intervention::Do(Choice::Drop(id))), "dropped from {from} to {to}: {message}"),
    row("timeout",   "fire a timer",                        "Fire its timer", "timeout",   "Fire timers",          Neither, Custom(|what| matches!(choice(what), Some(Choice::Fire(_)))), ""),
    row("command",   "send a command",                      "Ask it",         "command",   "Commands",             Neither, Custom(|what| matches!(choice(what), Some(Choice::Command { .. }))), ""),
    row("clock",     "change a clock",                      "Clock",          "clock",     "Clocks",               Disturb, Custom(|what| matches!(choice(what), Some(Choice::ClockJump { .. } | Choice::ClockDrift { .. }))), ""),
    row("param",     "change a setting",                    "Set",            "settings",  "Settings",             Neither, Custom(|what| matches!(choice(what), Some(Choice::Param { .. }))), ""),
    row("network",   "change the network",                  "Network",        "settings",  "Network conditions",   Disturb, Custom(|what| matches!(what, Intervention::Network { .. })), ""),
    row("manual",    "stop the schedule, or let it go on",  "By hand",        "step",      "Stop the schedule",    Neither, Custom(|what| matches!(what, Intervention::Manual(_))), ""),
];

#[expect(clippy::too_many_arguments, reason = "the columns of a table")]
const fn row(
    name: &'static str,
    words: &'static str,
    label: &'static str,
    icon: &'static str,
    tool: &'static str,
    effect: Effect,
    form: Form,
    says: &'static str,
) -> Deed {
    Deed { name, words, label, icon, tool, effect, form, says }
}

/// The choice that was made, by the reader or by a script.
fn choice(what: &Intervention) -> Option<&Choice> {
    match what {
        Intervention::Do(choice) | Intervention::Scripted(choice, _) => Some(choice),
        _ => None,
    }
}

impl Target {
    /// What something was done to.
    pub fn of(what: &Intervention) -> Self {
        match (what, choice(what)) {
            (Intervention::Hold(id) | Intervention::Release(id), _)
            | (Intervention::Delay { message: id, .. }, _)
            | (
                _,
                Some(
                    Choice::Deliver(id)
                    | Choice::Drop(id)
                    | Choice::Duplicate(id)
                    | Choice::Tamper(id),
                ),
            ) => Target::Message(*id),
            (_, Some(Choice::Cut { from, to } | Choice::Mend { from, to })) => {
                Target::Link(*from, *to)
            }
            (_, choice) => choice.and_then(Choice::actor).map_or(Target::Cluster, Target::Node),
        }
    }
}

impl Deed {
    /// The row of an intervention. A test checks that each has exactly one.
    pub fn of(what: &Intervention) -> Option<&'static Deed> {
        let target = Target::of(what);
        DEEDS.iter().find(|deed| deed.is(what, target))
    }

    /// The row of that name.
    pub fn named(name: &str) -> Option<&'static Deed> {
        DEEDS.iter().find(|deed| deed.name == name)
    }

    fn is(&self, what: &Intervention, target: Target) -> bool {
        match (self.form, target) {
            (Node(make), Target::Node(node)) => choice(what) == Some(&make(node)),
            (Link(make), Target::Link(from, to)) => choice(what) == Some(&make(from, to)),
            (Cluster(make), Target::Cluster) => choice(what) == Some(&make()),
            (Message(make), Target::Message(id)) => match make(id) {
                Intervention::Do(made) => choice(what) == Some(&made),
                made => *what == made,
            },
            (Custom(is), _) => is(what),
            _ => false,
        }
    }

    /// Its line in the event log. `message` describes the target, if that is a message.
    pub fn sentence(&self, target: Target, message: &str, names: Names) -> String {
        let (from, to) = match target {
            Target::Node(node) => (node, node),
            Target::Link(from, to) => (from, to),
            Target::Message(id) => (id.from, id.to),
            Target::Cluster => (NodeId(0), NodeId(0)),
        };
        let mut words = self.says.split('{');
        let mut text = words.next().unwrap_or_default().to_owned();
        for (name, after) in words.filter_map(|part| part.split_once('}')) {
            match name {
                "message" => text.push_str(message),
                "node" => text.push_str(&names.full(from)),
                "to" => text.push_str(&names.short(to)),
                _ => text.push_str(&names.short(from)),
            }
            text.push_str(after);
        }
        text
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    /// One of each variant: a value of which every field is 0.
    fn each<T: serde::de::DeserializeOwned>() -> Vec<T> {
        (0..u8::MAX)
            .map_while(|variant| {
                let mut bytes = [0; 32];
                bytes[0] = variant;
                postcard::take_from_bytes(&bytes).ok().map(|(value, _)| value)
            })
            .collect()
    }

    #[test]
    fn everything_that_can_be_done_has_one_row_and_each_row_a_tool() {
        // Only the clock makes a customer's steps: a journal with one is refused.
        let choices =
            each::<Choice>().into_iter().filter(|choice| !matches!(choice, Choice::Customer(_)));
        let scripted = choices.clone().map(|choice| Intervention::Scripted(choice, Vec::new()));
        let all: Vec<_> =
            each().into_iter().chain(choices.map(Intervention::Do)).chain(scripted).collect();
        assert!(all.len() > 35, "{}", all.len());
        for what in all {
            let rows: Vec<_> =
                DEEDS.iter().filter(|deed| deed.is(&what, Target::of(&what))).collect();
            assert_eq!(rows.len(), 1, "{what:?}: {rows:?}");
        }
        for deed in DEEDS {
            assert!(TOOLS.contains(&deed.tool), "{deed:?}");
            assert_eq!(deed.says.is_empty(), matches!(deed.form, Custom(_)), "{deed:?}");
        }
        assert!(TOOLS.len() < u32::BITS as usize);
    }
}
