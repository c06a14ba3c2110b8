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

const CLASSES: &str = "\
from collections import Counter, defaultdict, deque, namedtuple
from dataclasses import dataclass
from enum import Enum
import copy
Pair = namedtuple('Pair', 'left right')
PEERS = [1, 2]
SIZES = (1, 2)
class Box:
    def __init__(self, item=0): self.item = item
@dataclass
class Open:
    item: object
@dataclass(frozen=True)
class Shut:
    item: object
class Color(Enum):
    RED = 1
";

/// What the last of these bodies is told of its sharings. Each is a call of its own.
fn sharings(bodies: &[&str]) -> Vec<String> {
    let function = |(index, body)| format!("def call{index}(node):\n    {body}\n");
    let source = CLASSES.to_owned() + &bodies.iter().enumerate().map(function).collect::<String>();
    let program = Program::load(&source, &[]).unwrap();
    let mut node = Node::new(0, 3);

    let mut says = Vec::new();
    for index in 0..bodies.len() {
        let ran = program.call(Call::of(index), Some(&mut node), &mut NoHost);
        ran.outcome.unwrap();
        says = ran.sharings.into_iter().map(|sharing| sharing.says).collect();
    }
    says
}

#[track_caller]
fn assert_tells(bodies: &[&str], words: &str) {
    let says = sharings(bodies);
    assert!(says.len() == 1 && says[0].contains(words), "{bodies:?}: {says:?}");
}

#[test]
fn every_kind_of_changeable_value_in_two_places_is_told() {
    for (value, noun) in [
        ("[]", "list"),
        ("set()", "set"),
        ("{1: []}", "dict"),
        ("Counter()", "dict"),
        ("defaultdict(list)", "dict"),
        ("deque()", "deque"),
        ("bytearray()", "bytearray"),
        ("Box([])", "`Box`"),
        ("Open(1)", "`Open`"),
    ] {
        let words = format!("`call0` left one {noun} in both `node.a` and `node.b`.");
        assert_tells(&[&format!("node.a = node.b = {value}")], &words);
    }
}

#[test]
fn every_kind_of_place_is_named() {
    for (body, places) in [
        ("node.a = node.disk.b = []", "`node.disk.b` and `node.a`"),
        ("node.disk.a = node.disk.b = []", "`node.disk.a` and `node.disk.b`"),
        ("node.a = []; node.b = {'k': node.a}", "`node.b['k']` and `node.a`"),
        ("node.a = []; node.b = deque([0, node.a])", "`node.b[1]` and `node.a`"),
        ("node.a = []; node.b = Box(Open(node.a))", "`node.a` and `node.b.item.item`"),
        ("node.a = node.b = (0, [])", "`node.a[1]` and `node.b[1]`"),
        ("node.a = node.b = Pair(0, [])", "`node.a.right` and `node.b.right`"),
        ("node.a = node.b = Shut([])", "`node.a.item` and `node.b.item`"),
        ("node.a = [[]]; node.b = node.a.copy()", "`node.a[0]` and `node.b[0]`"),
        ("node.a = PEERS", "`PEERS` and `node.a`"),
    ] {
        assert_tells(&[body], places);
    }
    // The stored values stay as they were, so only the sharing is new.
    assert_tells(&["node.a, node.b = [], []", "node.b = node.a"], "`node.a` and `node.b`");
    assert_eq!(sharings(&["node.a = node.b = []; node.c = node.d = {}"]).len(), 2);
}

#[test]
fn a_sharing_comes_with_what_to_write_instead() {
    for (body, advice) in [
        ("node.a = [Box()] * 100", "`[Box(…) for _ in range(n)]`"),
        ("node.a = dict.fromkeys('xy', [])", "`{key: list(…) for key in keys}`"),
        ("node.a = Box(); node.b = {7: node.a}", "its key in `node.a`, and write `node.b[node.a]`"),
        ("node.disk.a = {}; node.b = Box(node.disk.a)", "write `node.disk.a` instead, or pass"),
        ("node.a = node.b = Box()", "in the other, and `==` finds them unequal. To share"),
        ("node.a = node.b = Open(1)", "in the other. To share it, drop `node.b`"),
        ("node.a = PEERS", "store `copy.deepcopy(PEERS)`"),
    ] {
        assert_tells(&[body], advice);
    }
}

#[test]
fn nothing_is_told_where_copies_make_no_difference() {
    let fixed =
        "1 | 'a' | b'a' | (1, (2,)) | SIZES | Pair(1, 2) | Shut(1) | Color.RED | node.disk | Box";
    for value in fixed.split(" | ") {
        assert_eq!(sharings(&[&format!("node.a = node.b = {value}")]), [""; 0], "{value}");
    }
    for body in [
        "node.b = node.a; node.a = []",
        "node.a, node.b = [], node.a",
        "node.b = node.a.pop()",
        "node.b = copy.deepcopy(node.a)",
        "node.b = list(PEERS), copy.deepcopy(PEERS), PEERS[0]",
        "node.b = [Box() for _ in range(3)]",
        "twice = [node.a, node.a]",
        "node.a += [1]; node.a *= 1",
    ] {
        assert_eq!(sharings(&["node.a = [[]]", body]), [""; 0], "{body}");
    }
}
