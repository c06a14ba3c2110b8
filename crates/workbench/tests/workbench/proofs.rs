//! A verdict lists the requests that prove it.

use crate::{failure, here, pass, task};
use workbench::Task;

const NO_ORDER: &str =
    "The value is 0 at first, and no order of these requests explains their answers.";

/// A task whose promise asks about these requests, each `(name, arguments, answer, ended)`, once a
/// client has asked for anything. Returns what its verdict says after the promise's own words.
fn proof(requests: &str) -> String {
    let file = format!(
        r#"FORMAT = 1
TITLE = "Proof"
BRIEF = "Nothing."
STARTER = "def request_go(node, request): reply(request)"
REQUESTS = [{{"name": "go", "help": "Answer."}}]
CLIENTS = [[(0, "go")]]
def invariant_ordered(history):
    """There is an order."""
    made = [
        dict(request=name, arguments=given, answer=answer, answered=bool(ended), ended=ended, place=place, node=place)
        for place, (name, given, answer, ended) in enumerate([{requests}])
    ]
    assert not history or linearizable(made), "own words"
"#
    );
    let task = Task::from_file(&file).unwrap();
    let says = failure(task, task.starter).says;
    says.strip_prefix("Own words. ").unwrap_or_else(|| panic!("{says}")).to_owned()
}

#[test]
fn a_proof_has_the_overlapping_read_that_it_needs_and_no_other() {
    let says = proof(
        "('read', (), 0, 1), ('write', (76,), None, 3), ('write', (7,), None, 3), \
         ('read', (), 76, 5), ('read', (), 7, 5)",
    );
    let listed = "(1) Node 1 acknowledged write(76). (2) Node 2 acknowledged write(7). \
        (3) Node 3 answered read() with 76, asked after (1) and (2) had ended. \
        (4) Node 4 answered read() with 7, asked after (1) and (2) had ended.";
    assert_eq!(says, format!("{NO_ORDER} {listed}"));
}

#[test]
fn a_proof_keeps_each_write_that_a_request_may_have_seen() {
    for (requests, listed) in [
        (
            "('write', (1,), None, None), ('read', (), 1, 2), ('read', (), 0, 3)",
            "(1) Node 0 has not yet answered write(1). (2) Node 1 answered read() with 1. \
             (3) Node 2 answered read() with 0, asked after (2) had ended.",
        ),
        (
            "('write', (0, 1), None, 1), ('write', (1, 3), None, 2), ('write', (0, 2), None, 3), \
             ('cas', (0, 2, 3), False, 4)",
            "(1) Node 0 acknowledged write(0, 1). (2) Node 2 acknowledged write(0, 2), asked after (1) had ended. \
             (3) Node 3 answered cas(0, 2, 3) with False, asked after (2) had ended.",
        ),
    ] {
        assert_eq!(proof(requests), format!("{NO_ORDER} {listed}"));
    }
    assert_eq!(
        proof("('write', (1,), None, 1), ('read', (), 5, 2)"),
        "Node 1 answered read() with 5, which no write explains. The value is 0 at first."
    );
}

#[test]
fn the_register_and_the_store_give_such_a_proof_and_no_other_list() {
    for name in ["register", "kv-store"] {
        let task = Task::shipped(name).unwrap();
        let file = if name == "register" { "no-write-back" } else { "read-anywhere" };
        let source = std::fs::read_to_string(here(&format!("tasks/{name}/wrong/{file}.py")));
        let says = failure(task, &source.unwrap()).says;
        assert!(says.starts_with(NO_ORDER) && says.contains("had ended"), "{says}");
    }
}

#[test]
fn one_win_may_answer_all_who_wait_but_no_later_campaign() {
    let election = task("election");
    let all_who_wait = election
        .solution
        .replace("node.request = None", "node.requests = []")
        .replace("node.request = request", "node.requests.append(request)")
        .replace(
            "reply(node.request, term)",
            "while node.requests: reply(node.requests.pop(), term)",
        );
    pass(election, &all_who_wait);

    let at_once = "if node.role == 'leader': return reply(request, node.running_in)\n    node.request = request";
    let found = failure(election, &election.solution.replace("node.request = request", at_once));
    assert!(
        found.says.ends_with("A campaign that begins after a win needs a higher term."),
        "{found:?}"
    );
}
