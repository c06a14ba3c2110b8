//! A verdict tells of values that handlers left in two places.

use crate::{grade, script, task};
use workbench::{Check, Verdict};

/// The ids are unique in Python, where the counter's list is the one on the disk.
const SHARES_THE_DISK: &str = "\
def on_first_start(node):
    node.disk.counts = [0]
def on_start(node):
    node.counts = node.disk.counts
def request_generate(node, request):
    node.counts[0] += 1
    reply(request, (node.id, node.counts[0]))
";

#[test]
fn a_failure_names_both_places_once() {
    let verdict = grade(task("unique-ids"), SHARES_THE_DISK);
    assert!(matches!(verdict, Verdict::Failed(_)));
    let [note] = verdict.copies() else { panic!("{verdict:?}") };
    assert!(
        note.starts_with("`on_start` left one list in both `node.disk.counts` and `node.counts`.")
    );
}

#[test]
fn a_pass_tells_of_a_sharing_that_only_a_crash_leads_to_on_any_number_of_cores() {
    let source = SHARES_THE_DISK
        .replace("node.counts[0]", "node.disk.counts[0]")
        .replace("node.counts = node.disk.counts", "node.rows = [[]] * node.disk.counts[0]");
    let check = || Check::of_laps(&script(task("unique-ids"), &source), 1);
    let verdict = check().finish();
    assert!(matches!(verdict, Verdict::Passed(_)));
    let [note] = verdict.copies() else { panic!("{verdict:?}") };
    assert!(note.contains("`node.rows[0]` and `node.rows[1]`"), "{note}");
    assert_eq!(check().finish_on(3, &mut |_| {}), verdict);
}
