//! Scripts whose verdict rests on what they share, or on the order of a dict, are judged as in CPython.

use crate::grades::{assert_shows, example};
use crate::{failure, pass, script, task};
use engine::check::explorer::{self, Explorer};
use engine::sim::Params;
use workbench::check::exhaustive_query;

#[test]
fn scripts_that_are_right_in_cpython_pass() {
    for name in ["ids-right-counter-reached-by-two-names", "ids-right-newest-key-is-last"] {
        pass(task("unique-ids"), &example(name));
    }
}

#[test]
fn scripts_that_are_wrong_in_cpython_fail() {
    for name in ["ids-wrong-first-key-taken-for-lowest", "ids-wrong-grid-of-one-row"] {
        let source = example(name);
        let found = failure(task("unique-ids"), &source);
        assert_eq!(found.promise, "no-id-twice");
        assert!(found.says.ends_with(") twice."), "{}", found.says);
        assert_shows(task("unique-ids"), &source, &found);
    }
}

#[test]
fn a_message_is_a_copy() {
    let source = "\
def on_first_start(node):
    node.disk.last = [0]
def request_generate(node, request):
    node.disk.last[0] += 1
    send(node.id, 'reset', last=node.disk.last)
    reply(request, (node.id, node.disk.last[0]))
def on_reset(node, sender, last):
    last[0] = 0
";
    pass(task("unique-ids"), source);
}

#[test]
fn answers_that_differ_only_in_the_order_of_a_dict_are_equal() {
    let source = "\
def on_first_start(node):
    node.disk.asked = 0
def request_generate(node, request):
    node.disk.asked += 1
    fields = [('node', node.id), ('n', node.disk.asked // 2)]
    reply(request, [dict(fields if node.disk.asked % 2 else reversed(fields))])
";
    assert_eq!(failure(task("unique-ids"), source).promise, "no-id-twice");
}

#[test]
fn a_promise_in_python_sees_the_order_of_an_answer() {
    let source = "\
def request_get(node, request):
    reply(request, {'b': 1, 'a': 2})
def invariant_b_is_first(history):
    return all(list(one['answer']) == ['b', 'a'] for one in history if one['answered'])
";
    pass(task("blank"), source);
}

/// Each way of the choice leads to equal values, and only one of them goes wrong later.
#[test]
fn the_search_tells_states_apart_by_their_sharing_and_their_order() {
    for (right, wrong, test) in [
        ("[[], []]", "[[]] * 2", "node.x[0].append(1) or not node.x[1]"),
        ("{1: 0, 2: 0}", "{2: 0, 1: 0}", "list(node.x) == [1, 2]"),
    ] {
        for ways in [[right, wrong], [wrong, right]] {
            let source = format!(
                "def on_start(node):\n    node.x = None\n\
                 def request_generate(node, request):\n    \
                 assert node.x is None or {test}\n    \
                 node.x = {} if choose(2) else {}\n    \
                 node.disk.n += 1\n    reply(request, (node.id, node.disk.n))\n\
                 def on_first_start(node):\n    node.disk.n = 0\n",
                ways[0], ways[1]
            );
            let script = script(task("unique-ids"), &source);
            let start = explorer::started(script.algorithm(), 3, Params::defaults(&[]), 1).unwrap();
            let mut search = Explorer::new(&start, &exhaustive_query(&script)).unwrap();
            while !search.run(1_000).is_over {}
            assert_eq!(search.verdict(), explorer::Verdict::Found, "{source}");
        }
    }
}
