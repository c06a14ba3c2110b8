//! What the playground shows of a script's logs and steps.

use crate::{script, task};
use engine::sim::{Exhibit, NodeId, Timeline, Tone};

/// Looks at the end of a run in which each node begins with this log, and each request adds to it.
fn with_log<T>(log: &str, added: &str, look: impl Fn(&Timeline) -> T) -> T {
    let source = format!(
        "from dataclasses import dataclass
@dataclass
class Entry:
    term: int
    value: int
def on_start(node):
    node.role = 'follower'
    node.disk.term = 4
    node.disk.log = {log}
def request_generate(node, request):
    node.role = 'leader'
    {added}
    reply(request, (node.id, choose(1000)))
"
    );
    let script = script(task("unique-ids"), &source);
    let run = script.example();
    let mut timeline =
        Timeline::new(run.setup(script.algorithm()), run.journal[..1].to_vec()).unwrap();
    timeline.seek_time(1_000_000).unwrap();
    look(&timeline)
}

/// The rows of the log in State, with a star after each marked cell.
fn rows(log: &str) -> Vec<String> {
    with_log(log, "pass", |timeline| {
        let world = timeline.clock().world();
        let mut exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
        let Some(Exhibit::Ledger(state)) = exhibits.pop() else { panic!("no table") };

        let of_log = state.rows.into_iter().filter(|row| row.label.starts_with("disk.log"));
        Vec::from_iter(of_log.map(|row| {
            row.cells.iter().fold(row.label, |text, cell| {
                text + "|" + &cell.text + if cell.tone == Tone::Bad { "*" } else { "" }
            })
        }))
    })
}

#[test]
fn state_aligns_logs_by_index_and_marks_only_the_first_difference() {
    assert_eq!(
        rows("[Entry(1, 7)] * 90 + [Entry(node.id, 8)] * (2 if node.id else 0)"),
        [
            "disk.log[0…88]|89 entries|89 entries|89 entries",
            "disk.log[89]|(1, 7)|(1, 7)|(1, 7)",
            "disk.log[90] first difference||(1, 8)*|(2, 8)*",
            "disk.log[91]||(1, 8)|(2, 8)",
        ]
    );
    assert_eq!(rows("[5] * node.id"), ["disk.log[0]||5|5", "disk.log[1]|||5"]);
    assert_eq!(rows("{3: node.id}"), ["disk.log[3] first difference|0*|1*|2*"]);
    assert_eq!(rows("[]"), ["disk.log|[]|[]|[]"]);
}

#[test]
fn a_step_tells_a_new_role_and_what_a_long_log_has_gained() {
    with_log("[7] * 50", "node.disk.log.append(8)", |timeline| {
        let event = timeline.record().trace.last().unwrap();
        assert_eq!(event.said, ["It becomes leader."]);

        let node: NodeId = event.actor.unwrap();
        let handled = workbench::handled(timeline.clock().world(), node).unwrap();
        assert_eq!(handled.changes.last().unwrap().after, "[50 unchanged] + [8]");
    });
}
