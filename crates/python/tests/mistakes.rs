//! What a beginner is told, and where; and source as different editors save it.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

mod support;

use python::limits::MISTAKES_MAX;
use python::{At, Mistake, Program};
use support::{in_main, run};

/// The body of `main`, which begins at line 2, column 5; the line, the column, and the sentence.
#[rustfmt::skip]
const IN_MAIN: &[(&str, u32, u32, &str)] = &[
    ("if node.id == 0\n    pass", 2, 20, "Expected `:`, but found the end of the line."),
    ("if node.id = 0:\n    pass", 2, 16, "Expected `:`, but found `=`. Did you mean `==`?"),
    ("if node.id == 0:\npass", 2, 20, "An indented line must follow this. `pass` is one that does nothing."),
    ("x = 1\n  y = 2", 3, 7, "This line is indented more than its block."),
    ("if 1:\n    x = 1\n  y = 2", 4, 7, "The indentation of this line matches no block above it."),
    ("if 1:\n    pass\nelse if 2:\n    pass", 4, 5, "Python has no `else if`. Did you mean `elif`?"),
    ("if 1:\n    pass\n    else:\n    pass", 4, 9, "This `else` has no `if` above it with the same indentation."),
    ("if 1:\n    pass\nelsif node:\n    pass", 4, 5, "No statement begins with `elsif` in this way. Did you mean `elif`?"),
    ("x = [1, 2\ny = 3", 2, 9, "This `[` is never closed."),
    ("x = (1, 2]", 2, 14, "This `]` doesn't match the `(` of line 2."),
    ("x = [1 2]", 2, 12, "Expected a comma or `]`, but found a number."),
    ("x = 'abc", 2, 9, "This string is never closed."),
    ("x = “abc”", 2, 9, "This is a curly quote. Type a straight one."),
    ("x = 1 && 2", 2, 11, "Python has no `&&`. Did you mean `and`?"),
    ("x = !node", 2, 9, "Python has no `!`. Did you mean `not`?"),
    ("x = 1 === 1", 2, 11, "Python has no `===`. Did you mean `==`?"),
    ("x = 1\nx++", 3, 6, "Python has no `++`. Did you mean `+= 1`?"),
    ("// a comment", 2, 5, "Expected a value, but found `//`. A comment begins with `#`."),
    ("let x = 1", 2, 5, "No statement begins with `let` in this way. A variable needs no declaration."),
    ("retrun 1", 2, 5, "No statement begins with `retrun` in this way. Did you mean `return`?"),
    ("print 'hello'", 2, 5, "No statement begins with `print` in this way. Did you mean `print(…)`?"),
    ("x = [1, 2][2 / 2]", 2, 15, "This needs an integer, not a float."),
    ("x = 5s", 2, 9, "This is neither an integer nor a float, as they are written here."),
    ("x = [] is []", 2, 15, "`is` compares only with `None`, `True`, `False`, or a member of an enum here. Did you mean `==`?"),
    ("import random", 2, 5, "An import can stand only at the top level, on a line of its own."),
    ("x = Counter()", 2, 9, "There is no function `Counter` here. Write `from collections import Counter` first."),
    ("global x", 2, 5, "There are no global variables here. Keep state in `node`."),
    ("try:\n    pass", 2, 5, "This `try` needs an `except` or a `finally`."),
    ("try: pass\nexcept KeyErorr: pass", 3, 12, "There is no exception `KeyErorr` here. Did you mean `KeyError`?"),
    ("try: 2 ** 64\nexcept: pass", 2, 12, "This number is too large: integers have 64 bits here, and end at `2**63 - 1`. Keep a hash within 32 bits, and many bits in a list. `except` can't catch this here."),
    ("raise ValueError('no quorum')", 2, 5, "This raises ValueError(\"no quorum\")."),
    ("match 1:\n    case YES: pass\n    case NO: pass", 3, 9, "This case matches everything, so it must be the last. A plain name takes the value: to compare with a constant, write `case value if value == NAME`."),
    ("send(0, 'ping', from=1)", 2, 21, "`from` can only begin an import at the top level. If you meant a name, use `origin`."),
    ("send(0, kind='ping', 1)", 2, 26, "This argument needs a name, like the one before it."),
    ("break", 2, 5, "This can stand only in a loop. Did you mean `return`?"),
    ("1 = x", 2, 5, "This can't be assigned to. Did you mean `==`?"),
    ("x = f'{[]:2}'", 2, 12, "This format doesn't work on a list here."),
    ("x = true", 2, 9, "There is nothing called `true` here. Did you mean `True`?"),
    ("x = null", 2, 9, "There is nothing called `null` here. Did you mean `None`?"),
    ("self.x = 1", 2, 5, "There is nothing called `self` here. Did you mean `node`?"),
    ("votes = 1\nif node.id == 2:\n    node.x = vote", 4, 18, "There is nothing called `vote` here. Did you mean `votes`?"),
    ("node.votes = 1\nx = votes", 3, 9, "There is nothing called `votes` here. Did you mean `node.votes` or `node.disk.votes`?"),
    ("node.votes = 1\nvotes += 1", 3, 5, "`votes` has no value yet. Did you mean `node.votes` or `node.disk.votes`?"),
    ("node.votes = 1\nnode.x = node.vote + 1", 3, 19, "Nothing in this script sets `vote`. Did you mean `votes`?"),
    ("node.disk.term = 1\nx = node.term", 3, 14, "`node.term` is not set. Did you mean `node.disk.term`?"),
    ("if node.id:\n    node.term = 1\nx = node.term", 4, 14, "`node.term` is not set. Set it in `on_start`, which also runs after a crash."),
    ("node.count = 0", 2, 10, "`node.count` is given, so nothing else can be called `count`."),
    ("x = [].length", 2, 12, "Nothing in this script sets `length`. Did you mean `len(…)`?"),
    ("x = {}.keys", 2, 12, "Nothing sets `keys`. Did you mean to call it, as `keys()`?"),
    ("[].push(1)", 2, 8, "There is no method `push` here. Did you mean `append`?"),
    ("[].apend(1)", 2, 8, "There is no method `apend` here. Did you mean `append`?"),
    ("node.send(0, 'ping')", 2, 10, "There is no method `send` here. Did you mean the function, `send(…)`?"),
    ("sned(0, 'ping')", 2, 5, "There is no function `sned` here. Did you mean `send`?"),
    ("x = len", 2, 9, "`len` is a function. It can only be called here: `len(…)`."),
    ("x = isinstance(1, 2)", 2, 23, "This needs the plain name of a type, such as `int`, `list`, or a class of this script."),
    ("x = hash(1)", 2, 9, "Python's `hash` doesn't exist here."),
    ("max = 1\nx = max(1, 2)", 3, 9, "`max` is a variable here, so it can't be called."),
    ("x = (v for v in [])", 2, 9, "A generator can only go straight into `sum`, `any`, `sorted`, and the like. Did you mean a list, in `[…]`?"),
    ("set().append(1)", 2, 11, "This is a set, which has no method `append`. Did you mean `add`?"),
    ("x = {}\nx.add(1)", 3, 7, "This is a dict, which has no method `add`. An empty set is `set()`, not `{}`."),
    ("x = [].sort()\nx.append(1)", 3, 7, "This is `None`, which has no method `append`."),
    ("node.x = {'term': 1}['trem']", 2, 25, "The key `'trem'` is missing. Did you mean `term`?"),
    ("node.term = {'term': 1}\nx = node.term.term", 3, 19, "A dict has no attributes. Did you mean `[\"term\"]`?"),
    ("x = [1, 2][2]", 2, 15, "There is no item 2 here: the length is 2."),
    ("x = None[0]", 2, 13, "This is `None`, which `[…]` doesn't work on."),
    ("x = (1, 2)\nx[0] = 3", 3, 6, "This is a tuple, whose items can't be changed this way."),
    ("x = {[1]}", 2, 11, "Sets and the keys of dicts hold only what can't change, not a list. Use a tuple."),
    ("x = 'node ' + node.id", 2, 17, "`+` doesn't work on a string and an integer. To build a string, use f\"…{value}…\"."),
    ("x = None < (1, 2)", 2, 16, "There is no order between `None` and a tuple."),
    ("for peer in node.count:\n    pass", 2, 22, "An integer has no items. Did you mean `range(…)`?"),
    ("a, b = 1, 2, 3", 2, 5, "This needs 2 values, but gets more."),
    ("x = max([])", 2, 9, "There is nothing to choose from. Test for that first, or give `default=`."),
    ("x = sorted([], revers=True)", 2, 9, "`sorted` takes no `revers=` here. Did you mean `reverse`?"),
    ("x = {1: 2}\nfor key in x:\n    del x[key]", 3, 16, "This set or dict gained or lost an item during the loop. Loop over a copy: `list(…)`."),
    ("node.x = {}.keys()", 2, 10, "This is a view of a dict, which can't be stored or sent. Wrap it in `list(…)`."),
    ("assert node.id == 1, 'not the leader'", 2, 12, "This assertion failed: not the leader"),
];

/// The same for whole scripts.
#[rustfmt::skip]
const WHOLE: &[(&str, u32, u32, &str)] = &[
    ("function main(node):\n    pass", 1, 1, "No statement begins with `function` in this way. Did you mean `def`?"),
    ("def main(node)\n    pass", 1, 15, "Expected `:`, but found the end of the line."),
    ("import random", 1, 8, "There is no module `random` here. `choose(n)` is a random number from 0 to n - 1. For a random timeout, use `set_timer(name, least_ms, most_ms)`."),
    ("from collections import OrderedDict", 1, 25, "`collections` has no `OrderedDict` here. Use a dict, which keeps the order of insertion. `next(iter(d))` is its oldest key, and `d[key] = d.pop(key)` moves a key to the end."),
    ("class Role(Enum):\n    A = 1", 1, 12, "There is nothing called `Enum` here. Write `from enum import Enum` first."),
    ("from enum import Enum\nclass Role(Enum):\n    LEADER = 1\nA = Role.LAEDER", 4, 10, "This enum has no member `LAEDER`. Did you mean `LEADER`?"),
    ("def helper():\n    return node.id", 2, 12, "There is nothing called `node` here. A function that needs the node takes it as a parameter."),
    ("def helper(node, term): pass\ndef main(node):\n    helper(1)", 3, 5, "`helper(node, term)` needs a value for `term`."),
    ("def helper(term): pass\ndef main(node):\n    helper(trem=1)", 3, 5, "`helper(term)` has no place for `trem=`. Did you mean `term`?"),
    ("def main(node): pass\ndef main(node): pass", 2, 5, "`main` is defined twice."),
    ("total = 0\ndef main(node):\n    total += 1", 3, 5, "`total` has no value yet. A function can't change what is set at the top level. Keep it in `node`."),
    ("seen = set()\ndef main(node):\n    seen.add(1)", 3, 10, "This is a set from the top level, which must never change. Keep a copy in `node`."),
    ("def three(): return LATER\nCOUNT = three()\nLATER = 3", 1, 21, "There is nothing called `LATER` here."),
    ("A = str.upper('a')", 1, 9, "`str.upper` doesn't exist here. Methods are called on a value, not on its type."),
    ("class A:\n    def __add__(self, other): pass", 2, 9, "`__add__` doesn't exist here. Use a plain method."),
    ("class A:\n    n: int\ndef main(node):\n    A(1)", 4, 5, "`A` takes no arguments. Give it an `__init__`, or write `@dataclass` above it."),
    ("class A:\n    seen = []\ndef main(node):\n    A().seen.append(1)", 4, 14, "This is a list from the top level, which must never change. Keep a copy in `node`."),
    ("def main(node):\n    send(main)", 2, 5, "This is a function, which can't be sent."),
    ("print('hello')", 1, 1, "Only imports, constants, classes, and functions can stand at the top level. Move this into a function."),
    ("def main(node):\n    x = 1\n\ty = 2", 3, 2, "This line mixes tabs and spaces with the lines above. Indent with spaces."),
];

#[test]
fn a_mistake_has_its_place_and_its_sentence() {
    let bodies = IN_MAIN.iter().map(|row| (in_main(row.0), row));
    let scripts = WHOLE.iter().map(|row| (row.0.to_owned(), row));
    for (source, &(_, line, column, says)) in bodies.chain(scripts) {
        assert_eq!(run(&source), Err(Mistake::new(At { line, column }, says)), "{source}");
    }
}

fn lines_with_mistakes(source: &str) -> Vec<u32> {
    let all = Program::load_or_list(source, &[]).err().unwrap();
    all.iter().map(|mistake| mistake.at.line).collect()
}

#[test]
fn all_mistakes_are_told_at_once_but_not_what_follows_from_them() {
    let source = "\
import random
LIMIT = 5s
def broken(node, ):: pass
def main(node):
    node.votes = [1 2]
    x = LIMIT + random.random() + broken(node) + node.votes
    if x && x:
        y = 1
    else:
        y = 2
    print(y, nope)
    node.x = node.nothing
";
    assert_eq!(lines_with_mistakes(source), [1, 2, 3, 5, 7, 11, 12]);
    let cut_short =
        "def f(node):\n    x = !1\n    try:\n        x = 'a\n    except:\n        x = 1";
    assert_eq!(lines_with_mistakes(cut_short), [2, 4]);
    assert_eq!(lines_with_mistakes(&in_main(&"nope\n".repeat(100))).len(), MISTAKES_MAX);
}

#[test]
fn columns_count_characters_also_in_an_f_string() {
    let why = run(&in_main("x = f'''a\né😀{1} {nope}'''")).unwrap_err();
    assert_eq!(why.at, At { line: 3, column: 12 });
}

const CLEAN: &str = r"# A comment.
def main(node):
    if node.id == 0:

        text = '''a
b''' + \
            'c'
        print([text,
            1])
    LAST
";

/// The source with a byte order mark, other line ends, tabs, or no last line end.
fn as_saved(clean: &str) -> [String; 6] {
    [
        format!("\u{feff}{clean}"),
        clean.replace('\n', "\r\n"),
        clean.replace('\n', "\r"),
        clean.replace("    ", "\t"),
        clean.trim_end().to_owned(),
        format!("\u{feff}{}", clean.replace("    ", "\t").replace('\n', "\r\n")),
    ]
}

#[test]
fn source_from_any_editor_runs_alike() {
    for source in as_saved(&CLEAN.replace("LAST", "pass")) {
        assert_eq!(run(&source), Ok(vec![r"['a\nbc', 1]".to_owned()]), "{source:?}");
    }
}

#[test]
fn source_from_any_editor_has_the_same_lines() {
    for source in as_saved(&CLEAN.replace("LAST", "1 // 0")) {
        assert_eq!(run(&source).map_err(|why| why.at.line), Err(10), "{source:?}");
    }
    assert_eq!(run("\u{feff}$").unwrap_err().at, At::START);
}

#[test]
fn a_second_byte_order_mark_is_refused_as_in_cpython() {
    assert!(run("\u{feff}\u{feff}A = 1").unwrap_err().says.contains("U+FEFF"));
}

#[test]
fn an_attribute_that_nothing_sets_is_not_suggested() {
    let all = Program::load_or_list(&in_main("x = node.votes\ny = votes"), &[]).err().unwrap();
    assert!(all.iter().any(|mistake| mistake.says == "There is nothing called `votes` here."));
}

#[test]
fn a_guess_at_the_cluster_is_told_of_node_count() {
    let guesses = ["node.peers", "peers", "NODES", "node.n", "node.cluster_size", "node.peers()"];
    for guess in guesses.into_iter().chain(["node.node_ids", "num_nodes", "peers()", "nodes(node)"])
    {
        let says = Program::load(&in_main(&format!("x = {guess}")), &[]).err().unwrap().says;
        assert!(
            says.ends_with("The nodes are `range(node.count)`, and this one is `node.id`."),
            "{says}"
        );
    }
}

#[test]
fn the_fields_of_a_refused_class_bring_no_further_mistakes() {
    let source = "\
from typing import TypedDict
class Entry(TypedDict):
    request: int
def main(node):
    print(Entry(1).request, node.log[0].request)
    node.log = []
";
    assert_eq!(lines_with_mistakes(source), [1]);
}

#[test]
fn a_call_that_runs_out_of_steps_is_told_where_they_went() {
    let body = "a = [0] * 3000\nfor i in range(100):\n    b = a + a + a\n    c = a[:]";
    let says = run(&in_main(body)).unwrap_err().says;
    assert!(says.contains("About 8") && says.contains("% of them went to line 4, 1"), "{says}");
    assert!(says.contains("% to line 5.") && !says.contains("endless"), "{says}");
}

#[test]
fn a_script_s_own_names_win_over_newer_built_ins() {
    let source = "\
def ord(x): return 'own'
def map(a, b): return [a, b]
def insort(items, key): return key
bytes = 3
def main(node):
    print(ord('a'), list(map(1, 2)), insort([], key=5), bytes)
";
    assert_eq!(run(source), Ok(vec!["own [1, 2] 5 3".to_owned()]));
}

#[test]
fn a_caught_error_of_python_s_own_prints_as_our_sentence() {
    let body = "try: 1 // 0\nexcept Exception as why: print(why, [why])";
    let printed = "This divides by zero. [ZeroDivisionError('This divides by zero.')]";
    assert_eq!(run(&in_main(body)).unwrap(), [printed]);
}
