//! What a node keeps from one call to the next.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use python::{Call, NoHost, Node, Program, Value};
use std::sync::Arc;

/// `node.x` after a call that sets it to `first`, and after one that runs the statement.
fn stored(first: &str, statement: &str) -> [Value; 2] {
    let source = format!(
        "from collections import Counter\n\
         def first(node):\n    node.x = {first}\n\
         def second(node):\n    {statement}\n"
    );
    let (program, mut node) = (Program::load(&source, &[]).unwrap(), Node::new(0, 3));
    [0, 1].map(|function| {
        program.call(Call::of(function), Some(&mut node), &mut NoHost).outcome.unwrap();
        node.memory.get(0).unwrap().clone()
    })
}

#[test]
fn the_smallest_change_is_stored() {
    for (first, statement, expected) in [
        ("1", "node.x = True", "True"),
        ("1", "node.x = 2", "2"),
        ("False", "node.x = True", "True"),
        ("'a'", "node.x = 'b'", "'b'"),
        ("[1]", "node.x = (1,)", "(1,)"),
        ("[1]", "node.x.append(1)", "[1, 1]"),
        ("[1, 2]", "node.x.pop()", "[1]"),
        ("[(1, [])]", "node.x[0][1].append(None)", "[(1, [None])]"),
        ("{1}", "node.x = {True}", "{True}"),
        ("{1}", "node.x.add(2)", "{1, 2}"),
        ("{1: 2}", "node.x = {True: 2}", "{True: 2}"),
        ("{1: 2}", "node.x[3] = 4", "{1: 2, 3: 4}"),
        ("{1: [2]}", "node.x[1][0] = 3", "{1: [3]}"),
        ("{1: 2}", "node.x = Counter(node.x)", "Counter({1: 2})"),
    ] {
        assert_eq!(stored(first, statement)[1].to_string(), expected, "{statement}");
    }
}

#[test]
fn what_a_call_only_reads_is_not_copied() {
    let [Value::List(before), Value::List(after)] =
        stored("[(1, 'a', None), {True}, {2: [3]}]", "len(node.x)")
    else {
        panic!("these are no lists");
    };
    assert!(Arc::ptr_eq(&before, &after));
}

#[test]
fn a_call_inherits_nothing_from_the_one_before() {
    let source = "LIST = [1]\n\
        def reads_a_constant():\n    return LIST\n\
        def stops_while_sorting():\n    [1, 2].sort(key=lambda item: item // 0)\n\
        def changes_a_list():\n    own = []\n    own.append({})\n    return own == [{}]\n";
    let program = Program::load(source, &[]).unwrap();
    let call = |function| program.call(Call::of(function), None, &mut NoHost).outcome;
    for before in [0, 1] {
        assert_eq!(call(before).is_ok(), before == 0);
        assert_eq!(call(2), Ok(Some(true)));
    }
}
