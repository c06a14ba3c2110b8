//! What to write in place of the modules and names that the subset leaves out.

/// Names, and the advice for each of them.
const INSTEAD: &[(&str, &str)] = &[
    (
        "random secrets",
        " `choose(n)` is a random number from 0 to n - 1. For a random timeout, use `set_timer(name, least_ms, most_ms)`.",
    ),
    ("uuid", " For a unique id, pair `node.id` with a counter in `node.disk`."),
    (
        "time datetime",
        " `now()` reads the clock in milliseconds, if the task has one. To wait, use `set_timer`.",
    ),
    (
        "hashlib zlib binascii mmh3 xxhash",
        " Write `hash(value)` in place of the whole digest: it is a well-mixed integer of 32 bits, the same in every run. For several hashes of one key, use `hash((key, i))`.",
    ),
    (
        "threading asyncio multiprocessing",
        " A handler is never interrupted, so leave out the locks. For work in the background, use `set_timer`.",
    ),
    ("queue", " Use `deque` from `collections`, or `heapq`."),
    ("logging", " Use `print`."),
    ("json pickle", " Messages and `node.disk` take lists, dicts, and objects as they are."),
    ("struct", " Use `number.to_bytes(8, \"big\")` and `int.from_bytes(data, \"big\")`."),
    ("fractions decimal", " Count in whole numbers of a smaller unit, such as thousandths."),
    ("array bitarray numpy", " Use a list, or a `bytearray`."),
    ("sortedcontainers", " Keep a list sorted with `bisect.insort`."),
    ("itertools reduce", " Use a loop or a comprehension."),
    ("operator", " Use a `lambda`, as in `key=lambda pair: pair[0]`."),
    ("abc Protocol", " Use a plain class, whose methods raise `NotImplementedError`."),
    ("sys", " For a number above all others, use `math.inf`."),
    ("cache lru_cache", " Leave it out, or keep the results in a dict in `node`."),
    (
        "OrderedDict",
        " Use a dict, which keeps the order of insertion. `next(iter(d))` is its oldest key, and `d[key] = d.pop(key)` moves a key to the end.",
    ),
    ("TypedDict", " Use a dataclass, or a plain dict."),
    ("StrEnum", " Extend both `str` and `Enum`, as in `class State(str, Enum)`."),
    ("frozenset", " Use a set, or `tuple(sorted(items))` as a key."),
    ("type", " Use `isinstance(value, int)`, or the like."),
    ("open", " Keep what must survive a crash in `node.disk`."),
    ("id", " Give each object a number of its own."),
    (
        "map filter",
        " It can only go straight into `list`, `sum`, a loop, and the like, with one iterable.",
    ),
    ("super", " It can only call a method, as in `super().__init__()`."),
];

/// A sentence with a space before it, or nothing.
pub fn instead(name: &str) -> &'static str {
    let found = INSTEAD.iter().find(|(names, _)| names.split(' ').any(|own| own == name));
    found.map_or("", |(_, advice)| advice)
}
