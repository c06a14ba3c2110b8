//! What a node keeps from one call to the next.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use python::{Call, NoHost, Node, Program, Value};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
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
        ("{1: 2, 3: 4}", "node.x[1] = node.x.pop(1)", "{3: 4, 1: 2}"),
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

/// The node after each statement has run as a call of its own. `crash` stands for a crash.
fn after(statements: &[&str]) -> Node {
    let function = |(index, body)| format!("def call{index}(node):\n    {body}\n");
    let bodies = statements.iter().map(|body| body.replace("crash", "pass"));
    // The first function gives the attributes the same indices in every program.
    let source = "LIST = [1]\ndef names(node):\n    node.a = node.b = node.c = 0\n".to_owned()
        + &bodies.enumerate().map(function).collect::<String>();
    let program = Program::load(&source, &[]).unwrap();

    let mut node = Node::new(0, 3);
    for (index, statement) in statements.iter().enumerate() {
        program.call(Call::of(index + 1), Some(&mut node), &mut NoHost).outcome.unwrap();
        if *statement == "crash" {
            node.crash();
        }
    }
    node
}

#[test]
fn nodes_differ_if_a_script_can_tell_them_apart() {
    let hasher = BuildHasherDefault::<DefaultHasher>::default();
    for [one, other] in [
        ["node.a = node.b = []", "node.a, node.b = [], []"],
        ["node.a = node.disk.a = {}", "node.a, node.disk.a = {}, {}"],
        ["node.a = [set()] * 2", "node.a = [set(), set()]"],
        ["node.a = node.b = []; node.c = []", "node.a = node.c = []; node.b = []"],
        ["node.a = LIST", "node.a = [1]"],
        ["node.a = [{1: 0, 2: 0}]", "node.a = [{2: 0, 1: 0}]"],
    ] {
        let nodes = [after(&[one]), after(&[other])];
        assert_ne!(nodes[0], nodes[1], "{one}");
        assert_ne!(hasher.hash_one(&nodes[0]), hasher.hash_one(&nodes[1]), "{one}");
    }
}

#[test]
fn nodes_are_equal_however_they_came_about() {
    let pairs: [(&[&str], &str); 7] = [
        (&["node.c = []", "node.b = node.c", "node.a = node.b"], "node.a = node.b = node.c = []"),
        (&["node.a = node.b = []", "node.a = []"], "node.a, node.b = [], []"),
        (&["node.a = node.b = []", "node.b = []"], "node.a, node.b = [], []"),
        (&["node.a = node.b = (1, 2)"], "node.a, node.b = (1, 2), tuple([1, 2])"),
        (&["node.a = {2: 0, 1: 0}", "node.a[2] = node.a.pop(2)"], "node.a = {1: 0, 2: 0}"),
        (&["node.a = {2, 1}"], "node.a = {1, 2}"),
        (&["node.a = node.disk.b = node.disk.c = []", "crash"], "node.disk.c = node.disk.b = []"),
    ];
    for (statements, statement) in pairs {
        assert_eq!(after(statements), after(&[statement]), "{statements:?}");
    }
}

#[test]
fn a_call_that_fails_leaves_the_sharing_as_it_was() {
    let source = "def share(node):\n    node.a = node.b = []\n\
        def fail(node):\n    node.a = []\n    assert False\n";
    let program = Program::load(source, &[]).unwrap();
    let mut node = Node::new(0, 3);
    program.call(Call::of(0), Some(&mut node), &mut NoHost).outcome.unwrap();

    let before = node.clone();
    assert!(program.call(Call::of(1), Some(&mut node), &mut NoHost).outcome.is_err());
    assert_eq!(node, before);
}
