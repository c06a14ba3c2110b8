//! Runaway scripts end in a mistake at their line, soon, and on a small stack.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

mod support;

use python::limits::*;
use python::{Call, Mistake, NoHost, Node, Program, Value, did_you_mean};
use std::cell::Cell;
use support::{in_main, run};

const STACK_BYTES: usize = 256 << 10;
const FUEL: &str = "steps that one call may take";
const DEEP_CALLS: &str = "Calls go too deep";
const DEEP_VALUE: &str = "contains itself, or nests more";
const DEEP_SOURCE: &str = "Expressions nest at most";
const LONG_TEXT: &str = "A string has at most";
const LARGE_NUMBER: &str = "integers have 64 bits";

fn on_small_stack(source: &str) -> Result<Vec<String>, Mistake> {
    let source = source.to_owned();
    let thread = std::thread::Builder::new().stack_size(STACK_BYTES).spawn(move || run(&source));
    thread.unwrap().join().unwrap()
}

#[track_caller]
fn assert_stops(source: &str, line: u32, says: &str) {
    let start: String = source.chars().take(300).collect();
    match on_small_stack(source) {
        Err(why) => assert!(why.at.line == line && why.says.contains(says), "{why}\n{start}"),
        Ok(_) => panic!("this does not stop:\n{start}"),
    }
}

/// `count` copies of `open`, then `middle`, and as many of `close`.
fn nest(open: &str, middle: &str, close: &str, count: usize) -> String {
    open.repeat(count) + middle + &close.repeat(count)
}

/// The pattern for each number below `count`, which replaces `#`.
fn numbered(pattern: &str, count: usize) -> String {
    (0..count).map(|number| pattern.replace('#', &number.to_string())).collect()
}

#[test]
fn endless_work_runs_out_of_fuel() {
    for (body, line) in [
        ("for i in range(2000000000):\n    for j in range(2000000000): pass", 3),
        ("pass\nwhile True: pass", 3),
        ("node.x = len([0] * 1000000000)", 2),
        ("node.x = (0, 1) * 9223372036854775807", 2),
        ("node.x = [0, 1] * 2147483648", 2),
        ("node.x = [0] * 4294967297", 2),
        ("node.x = bytearray(2000000000)", 2),
        ("node.x = b'ab' * 2000000000", 2),
        ("node.x = max(range(2000000000))", 2),
        ("node.x = 'a' in range(9223372036854775807)", 2),
        ("node.x = list(reversed(range(2000000000)))", 2),
        ("node.x = [0 for i in range(2000000000) if False]", 2),
        ("a = [1]\nfor v in a: a.append(v)", 3),
        ("a, *b = range(2000000000)", 2),
        ("print(*range(2000000000))", 2),
        ("a = [1]\nwhile True: a = [*a, *a]", 3),
        ("match range(2000000000):\n    case [*a]: pass", 3),
        ("while True:\n    try: [0] * 999999\n    except: pass\n    finally: continue", 3),
        ("a = [1]\na += enumerate(a)", 3),
        ("a = [1]\nwhile True: a += a", 3),
        ("a = (1,)\nwhile True: a = a + a", 3),
        ("a, b = [], []\nfor i in range(19): a, b = [a, a, a], [b, b, b]\nnode.x = a == b", 4),
        ("a = ()\nfor i in range(19): a = (a, a, a)\nnode.x = {a}", 4),
        ("a = []\nfor i in range(19): a = [a, a, a]\nprint(a)", 4),
        ("a = []\nfor i in range(19): a = [a, a, a]\nsend(a)", 4),
        ("a = []\nfor i in range(19): a = [a, a, a]\nnode.x = a\npass", 4),
    ] {
        assert_stops(&in_main(body), line, FUEL);
    }
}

#[test]
fn values_are_bounded() {
    for (body, line, says) in [
        ("node.x = len('x' * 1000000000)", 2, LONG_TEXT),
        ("node.x = 'xy' * 2147483648", 2, LONG_TEXT),
        ("s = 'x'\nfor i in range(40):\n    s = s + s", 4, LONG_TEXT),
        ("s = 'x'\nwhile True:\n    s = f'{s}{s}'", 4, LONG_TEXT),
        ("s = '\\\\'\nwhile True:\n    s = repr(s)", 4, LONG_TEXT),
        ("s = 'x' * 9000\ns.replace('', s)", 3, LONG_TEXT),
        ("s = 'x' * 9000\ns.join(s)", 3, LONG_TEXT),
        ("x = 3\nfor i in range(40):\n    x = x * x", 4, LARGE_NUMBER),
        ("f'{1:99999999999999999999}'", 2, LONG_TEXT),
        ("'%20000d' % 1", 2, LONG_TEXT),
        ("s = '{0}{0}'\nwhile True: s = s.format(s)", 3, LONG_TEXT),
        ("int(1e300)", 2, LARGE_NUMBER),
        ("9 ** 9 ** 9", 2, LARGE_NUMBER),
        ("1 << 9223372036854775807", 2, LARGE_NUMBER),
        ("list(enumerate('ab', 9223372036854775807))", 2, LARGE_NUMBER),
        ("[1][4294967296]", 2, "There is no item 4294967296"),
        ("a, b = [], []\nfor i in range(60):\n    a, b = [a, a], [b, b]\na == b", 5, DEEP_VALUE),
        ("a = ()\nfor i in range(10000):\n    a = (a,)\nnode.x = len({a: 1})", 5, DEEP_VALUE),
        ("a = []\na.append(a)\nnode.x = a", 4, DEEP_VALUE),
        ("a = []\na.append(a)\na < a", 4, DEEP_VALUE),
        ("a = {}\na[0] = a\nsend(a)", 4, DEEP_VALUE),
        ("node.y = 1\nnode.x = [0] * 10000\nnode.z = 1", 3, "A node can keep at most"),
        ("z = [1]\nfor i in range(5000): z = zip(z)\nlist(z)", 4, DEEP_CALLS),
        ("z = [1]\nfor i in range(5000): z = enumerate(z)\nlist(z)", 4, DEEP_CALLS),
    ] {
        assert_stops(&in_main(body), line, says);
    }
    assert_stops(&format!("seen = []\n{}", in_main("seen.append(1)")), 3, "must never change");
}

#[test]
fn a_print_outlasts_the_bounds_on_a_value() {
    let printed = |body| on_small_stack(&in_main(body)).unwrap().remove(0);
    for body in ["print([10 ** 9] * 2000)", "print(f'{[10 ** 9] * 2000}')", "print('é' * 6000)"] {
        let line = printed(body);
        assert_eq!(line.strip_suffix('…').map(str::len), Some(TEXT_BYTES_MAX), "{body}");
    }
    let deep = printed("a = []\nfor i in range(500): a = [a]\nprint(a)");
    assert_eq!(deep, nest("[", "[...]", "]", VALUE_DEPTH_MAX as usize));

    let after_an_error = "try: print(1 // 0)\nexcept ZeroDivisionError: 'x' * 20000";
    assert_stops(&in_main(after_an_error), 3, LONG_TEXT);
    let chain = "a = 0\nfor i in range(300):\n    try: raise ValueError(a)\n    except ValueError as why: a = why";
    assert_stops(&in_main(chain), 4, DEEP_CALLS);
}

/// Every way for a function to reach itself. At each level, it also works on the deepest value.
#[test]
fn recursion_of_every_kind_fits_the_stack() {
    let deep = "k = ()\nfor i in range(19): k = (k,)\nv = {k}\nfor i in range(18): v = {0: v}";
    let others = "from collections import Counter, defaultdict\nfrom dataclasses import dataclass\n\
        @dataclass\nclass Box:\n    def again(self, v): f(v)\n\
        class Own:\n def __init__(self, v=0): v and f(v)\n def __eq__(self, v): f(0)\n \
        def __lt__(self, v): f(0)\n def __len__(self): f(0)\n def __repr__(self): f(0)\n \
        def __iter__(self): yield f(0)\n @property\n def deep(self): f(0)";
    for again in [
        "f(v) + 1",
        "f(v=v)",
        "[f(v) for i in [1]]",
        "{1: f(v) for i in [1] for j in [1]}",
        "{i for i in [1] if f(v)}",
        "sorted([v], key=f)",
        "[v].sort(key=f)",
        "max([v], key=f)",
        "min(v, v, key=lambda u: f(u))",
        "sum(f(v) for i in [1])",
        "any(f(v) for i in [1])",
        "''.join(f(v) for i in [1])",
        "{}.update(f(v) for i in [1])",
        "f'{f(v)}'",
        "[0][f(v):]",
        "0 < f(v)",
        "[0 for v[f(v)] in [1]]",
        "[0 for ((v[f(v)],),) in [[[1]]]]",
        "for i in [1]: v[0] += f(v)",
        "del v[f(v)]",
        "assert False, f(v)",
        "(w := f(v))",
        "[*f(v)]",
        "{**f(v)}",
        "f(*[v], **{})",
        "f'{1:{f(v)}}'",
        "raise ValueError(f(v))",
        "isinstance(f(v), int)",
        "defaultdict(lambda: f(0))[0]",
        "Counter(f(v) for i in [1])",
        "Box().again(v)",
        "Own(v)",
        "[[[[[[Own()]]]]]] == [[[[[[0]]]]]]",
        "sorted([Own(), Own()])",
        "not Own()",
        "f'{Own()}'",
        "print([[[[[[{0: Own()}.values()]]]]]])",
        "list(Own())",
        "getattr(Own(), 'deep')",
        "try: f(v)\n    finally: pass",
        "match v:\n        case w if f(w): pass",
    ] {
        let main = in_main(&format!("{deep}\nf(v)"));
        let source = format!("def f(v):\n    repr(v), v == v\n    {again}\n{main}{others}");
        let why = on_small_stack(&source).unwrap_err();
        assert!(why.says.contains(DEEP_CALLS) && why.at.line > 1, "{again}: {why}");
    }
    assert_stops("def f(n):\n    return f(n + 1) + 1\ndef main(node):\n    f(0)", 2, DEEP_CALLS);
}

const NESTS: [(&str, &str); 13] = [
    ("(", ")"),
    ("[", "]"),
    ("{0:", "}"),
    ("abs(", ")"),
    ("a[", "]"),
    ("a[:", "]"),
    ("-", ""),
    ("not ", ""),
    ("1**", ""),
    ("1 if 0 else ", ""),
    ("[0 for a in ", "]"),
    ("min(a,key=lambda a:", ")"),
    ("0 or 1 and 1<1|1^1&1<<1+1*[", "]"),
];

#[test]
fn source_is_bounded() {
    let stops = |body: String, line, says| assert_stops(&in_main(&body), line, says);
    for (open, close) in &NESTS[..12] {
        stops(format!("a = [0]\n{}", nest(open, "1", close, 1000)), 3, DEEP_SOURCE);
    }
    stops(nest("(", "1", ")", 14_000), 2, DEEP_SOURCE);
    stops(nest("(", "1", ")", 20_000), 2, "at most 30000 bytes");
    stops(format!("f'{{{}}}'", nest("(", "1", ")", 1000)), 2, DEEP_SOURCE);
    stops(format!("for {} in []: pass", nest("(", "a", ",)", 1000)), 2, DEEP_SOURCE);
    stops(format!("match 1:\n    case {}: pass", nest("[", "a", "]", 1000)), 3, DEEP_SOURCE);
    for link in ["+a", ".a", "[0]", ".copy()"] {
        stops(format!("a = 1\nnode.a = a{}", link.repeat(4000)), 3, "at most 120 operators");
    }
    stops("pass\n".repeat(4000), 3333, "at most 30000 bytes");
    stops(format!("{} = 1", "a".repeat(NAME_CHARS_MAX + 1)), 2, "A name has at most");
    stops(format!("'{}'", "a".repeat(TEXT_BYTES_MAX + 1)), 2, LONG_TEXT);
    stops("9".repeat(20_000), 2, LARGE_NUMBER);
    stops(numbered("node.a# = 0\n", ATTRIBUTES_MAX + 1), 102, "at most 100 attributes");
    stops(numbered("a# = 0\n", NAMES_MAX), 1000, "at most 1000 different names");
    stops((0..100).map(|depth| " ".repeat(depth) + "if 1:\n").collect(), 17, "Blocks nest");
}

#[test]
fn the_deepest_source_that_loads_fits_the_stack() {
    let blocks = BLOCKS_MAX as usize - 1;
    let loops: String = (0..blocks).map(|depth| " ".repeat(depth) + "for i in a:\n").collect();
    for (open, close) in NESTS {
        let loads = |(count, links): &(usize, usize)| {
            let core = format!("a{}", ".copy()".repeat(*links));
            let line = " ".repeat(blocks) + &nest(open, &core, close, *count);
            let outcome = on_small_stack(&in_main(&format!("a = [0]\n{loops}{line}")));
            !outcome.is_err_and(|why| why.says.contains("at most"))
        };
        let count = (1..=NESTING_MAX as usize).rfind(|count| loads(&(*count, 0))).unwrap();
        assert!((0..=OPERATORS_MAX as usize / 2).rev().any(|links| loads(&(count, links))));
    }
}

#[test]
fn long_flat_source_needs_no_stack() {
    for body in [
        format!("if 0: pass\n{}", "elif 0: pass\n".repeat(1500)),
        format!("0{}", " or 0".repeat(5000)),
        format!("0{}", "<=0".repeat(5000)),
        format!("{}0", "a=".repeat(10_000)),
        format!("[0{}]", " for a in [0]".repeat(2000)),
        "'a' ".repeat(5000),
        format!("f'{}'", "{0}".repeat(5000)),
    ] {
        assert_eq!(on_small_stack(&in_main(&body)), Ok(Vec::new()));
    }
}

fn fuel(body: &str) -> u32 {
    let program = Program::load(&in_main(body), &[]).unwrap();
    let ran = program.call(Call::of(0), Some(&mut Node::new(0, 3)), &mut NoHost);
    assert!(ran.outcome.is_ok(), "{body}: {:?}", ran.outcome);
    ran.fuel
}

/// Otherwise a loop around it would do quadratic work for linear fuel.
#[test]
fn work_on_a_large_value_costs_in_proportion() {
    // The setup, the least cost for a size of 3200, and the statements.
    for (setup, least, statements) in [
        (
            "a = [0] * 3200",
            3200,
            "a + a; a * 2; a[:]; a[::-1]; a.copy(); a.reverse(); a.sort(); a.count(1); 1 in a; \
             a == a; a < a; a += a; a *= 1; list(a); sum(a); max(a); any(a); str(a); node.x = a",
        ),
        ("a = [0] * 3200", 99, "a.insert(0, 0); a.pop(0); a.remove(0); del a[0]; a[:0] = [0]"),
        (
            "a = set(range(3200))",
            3200,
            "a | a; a & {0}; {0} - a; a ^= {0}; a <= a; a == a; a.copy(); {0}.union(a); a.update(a)",
        ),
        ("a = set(range(3200))", 99, "a.add(-1); a.pop(); a.discard(0)"),
        ("a = dict(enumerate([0] * 3200))", 3200, "a | {}; a.copy(); a == a; 1 in a.values()"),
        ("a = (0,) * 3200; b = {a}", 3200, "a in b; {a: 0}; b == b; b | b; list(b); b.pop()"),
        ("a = ' ' * 3200", 3200, "a.count(' '); a.replace(' ', ''); a.split(' '); list(a)"),
        (
            "a = ' ' * 3200",
            400,
            "a + 'x'; a[0]; a[:1]; len(a); a == a; a < a; 'x' in a; a.find('x'); a.count('x'); \
             a.split(); a.strip(); a.lower(); a.isdigit(); a.replace('x', ''); print(a); f'{a}'; {a}",
        ),
    ] {
        for statement in statements.split("; ") {
            let cost = fuel(&format!("{setup}\n{statement}")) - fuel(setup);
            assert!(cost >= least, "`{statement}` costs {cost} after `{setup}`");
        }
    }
}

#[test]
fn constants_share_one_budget() {
    assert_stops(&numbered("A# = sum(range(30000))\n", 10), 4, FUEL);
}

#[test]
fn a_hint_measures_a_bounded_number_of_short_names() {
    let read = Cell::new(0);
    let names = std::iter::repeat_n("votes", 100_000).inspect(|_| read.set(read.get() + 1));
    assert_eq!(did_you_mean("vote", names), " Did you mean `votes`?");
    assert!(read.get() <= NAMES_MAX);
    let long = "a".repeat(TEXT_BYTES_MAX);
    assert_eq!(did_you_mean(&long[1..], [long.as_str()]), "");
}

#[test]
fn only_the_first_prints_are_kept() {
    assert_eq!(run(&in_main("for i in range(100): print(i)")).unwrap().len(), PRINTS_MAX);
}

#[test]
fn a_call_that_stops_leaves_the_node_as_it_was() {
    let source = "def keep(node, n):\n    node.first = n\n    node.disk.all = [0] * n\n";
    let (program, mut node) = (Program::load(source, &[]).unwrap(), Node::new(0, 3));
    let keep = |node: &mut Node, count| {
        let call = Call { positional: &[Value::Int(count)], ..Call::of(0) };
        program.call(call, Some(node), &mut NoHost).outcome
    };
    keep(&mut node, 2).unwrap();
    let before = node.clone();
    for count in [20_000, 200_000] {
        assert!(keep(&mut node, count).is_err());
        assert_eq!(node, before);
    }
}
