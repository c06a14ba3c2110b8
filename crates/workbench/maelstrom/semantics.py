# Runs a script in CPython. Where that promises no order, in a set, the order is sorted, as in
# Faultline's interpreter.

import __future__

import ast
import dataclasses
import enum
import functools
import sys
import types
from typing import Any, Callable, Collection, Dict, Iterator, Tuple

SCRIPT_FILE = "<script>"
SCRIPT_MODULE = "script"


@dataclasses.dataclass(frozen=True, order=True, repr=False)
class Request:
    """A client's request: the node that was asked, and its number there, from 0."""

    node: int
    serial: int

    def __repr__(self) -> str:
        return f"{chr(ord('A') + self.node % 26)}{self.serial % 99 + 1}"


def is_object(value: Any) -> bool:
    """Whether it is an instance of one of the script's plain classes or dataclasses."""
    is_own = type(value).__module__ == SCRIPT_MODULE
    return is_own and not isinstance(value, (tuple, enum.Enum, Exception))


def attributes_of(value: Any) -> Dict[str, Any]:
    """What is set in an object."""
    slots = [name for own in type(value).__mro__ for name in vars(own).get("__slots__", ())]
    in_slots = {name: getattr(value, name) for name in slots if hasattr(value, name)}
    return {**in_slots, **getattr(value, "__dict__", {})}


def object_with(kind: type, attributes: Dict[str, Any]) -> Any:
    """An instance that is made without running `__init__` or `__post_init__` again."""
    made: Any = object.__new__(kind)
    for name, value in attributes.items():
        object.__setattr__(made, name, value)
    return made


def key_order(key: Any) -> Tuple[Any, ...]:
    """As `<` where that is defined, and otherwise None, numbers, strings, tuples, requests,
    members of enums, instances of dataclasses, and bytes."""
    if key is None:
        return (0,)
    if isinstance(key, (int, float)):
        return (1, key)
    if isinstance(key, str):
        return (2, key)
    if isinstance(key, tuple):
        return (3, tuple(map(key_order, key)))
    if isinstance(key, enum.Enum):
        return (5, type(key).__name__, key.name)
    if is_object(key):
        compared = [getattr(key, one.name) for one in dataclasses.fields(key) if one.compare]
        return (6, type(key).__name__, tuple(map(key_order, compared)))
    if isinstance(key, bytes):
        return (7, key)
    return (4, key)


def in_order(table: Collection[Any], keys: Iterator[Any]) -> Iterator[Any]:
    """The items of a set in sorted order. Like Python's own iterator, it notices growth."""
    ordered = sorted(keys, key=key_order)

    def walk() -> Iterator[Any]:
        for key in ordered:
            if len(table) != len(ordered):
                break
            yield key
        if len(table) != len(ordered):
            raise RuntimeError("a set changed size during iteration")

    return walk()


def keeping_order(method: Callable[..., Any]) -> Callable[..., Any]:
    """A method of `set` that returns a SortedSet instead of a plain one."""

    def wrapped(*arguments: Any) -> Any:
        result = method(*arguments)
        return result if result is NotImplemented else SortedSet(result)

    return wrapped


class SortedSet(set):
    """A set that iterates, prints, and pops in key order."""

    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        return in_order(self, set.__iter__(self))

    def __repr__(self) -> str:
        return "{" + ", ".join(map(repr, self)) + "}" if self else "set()"

    def pop(self) -> Any:
        for first in self:
            self.remove(first)
            return first
        raise KeyError("pop from an empty set")

    __and__ = keeping_order(set.__and__)
    __or__ = keeping_order(set.__or__)
    __sub__ = keeping_order(set.__sub__)
    __xor__ = keeping_order(set.__xor__)
    copy = keeping_order(set.copy)
    difference = keeping_order(set.difference)
    intersection = keeping_order(set.intersection)
    union = keeping_order(set.union)


# A `defaultdict(set)` prints this name, and a message holds it.
SortedSet.__module__ = "builtins"
SortedSet.__name__ = SortedSet.__qualname__ = "set"


def compiled(tree: Any, mode: str) -> Any:
    """Code in which type hints are not evaluated."""
    flags = __future__.annotations.compiler_flag
    return compile(ast.fix_missing_locations(tree), SCRIPT_FILE, mode, flags, optimize=0)


class SortDisplays(ast.NodeTransformer):
    """Wraps the sets that braces make in SortedSet, under a name that no script can use. Gives
    such a name to each `lambda` that makes a default, so that a `defaultdict` can be sent."""

    def __init__(self, names: Dict[str, Any]) -> None:
        self.names = names

    def visit(self, node: ast.AST) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node, ast.Lambda) and not node.args.args:
            name = f"__lambda{len(self.names)}__"
            self.names[name] = eval(compiled(ast.Expression(node), "eval"), self.names)
            self.names[name].__name__ = name
            return ast.copy_location(ast.Name(name, ast.Load()), node)
        if not isinstance(node, (ast.Set, ast.SetComp)):
            return node
        return ast.copy_location(ast.Call(ast.Name("__set__", ast.Load()), [node], []), node)


def module_with(names: Dict[str, Any]) -> Dict[str, Any]:
    """The names of a new module, which `dataclasses` looks up to recognize `ClassVar`."""
    module = sys.modules[SCRIPT_MODULE] = types.ModuleType(SCRIPT_MODULE)
    vars(module).update(names)
    return vars(module)


def load_script(source: str, host: Dict[str, Any]) -> Dict[str, Any]:
    """The top-level names of a script that may call the functions of `host`."""
    # Each `elif` is one level of the tree.
    sys.setrecursionlimit(max(sys.getrecursionlimit(), 10_000))
    source = source.lstrip("\ufeff").replace("\r\n", "\n").replace("\r", "\n")
    tree = ast.parse(source, SCRIPT_FILE)
    names = module_with({"set": SortedSet, "__set__": SortedSet, **host})
    exec(compiled(SortDisplays(names).visit(tree), "exec"), names)
    return names


def mix(state: int, word: int) -> int:
    """Takes in a word with the finalizer of SplitMix64."""
    state ^= word % 2**64
    state = (state ^ state >> 30) * 0xBF58476D1CE4E5B9 % 2**64
    state = (state ^ state >> 27) * 0x94D049BB133111EB % 2**64
    return state ^ state >> 31


def absorb(state: int, value: Any) -> int:
    if isinstance(value, int):
        return mix(mix(state, 1), value)
    if isinstance(value, str):
        encoded = value.encode()
        return functools.reduce(mix, encoded, mix(mix(state, 2), len(encoded)))
    if isinstance(value, tuple):
        return functools.reduce(absorb, value, mix(mix(state, 3), len(value)))
    if isinstance(value, bytes):
        return functools.reduce(mix, value, mix(mix(state, 4), len(value)))
    raise TypeError(f"`hash` takes an integer, a string, or a tuple of those, not {value!r}")


def stable_hash(value: Any) -> int:
    """A script's `hash`. CPython's own differs between processes, and leaves integers unmixed."""
    return absorb(0, value) >> 32


class Disk:
    """`node.disk`."""

    def __repr__(self) -> str:
        return "<disk>"


class Node:
    """Node `index` of `count`. A script keeps its state in further attributes."""

    def __init__(self, index: int, count: int, disk: Disk) -> None:
        self.id = index
        self.count = count
        self.disk = disk

    def __repr__(self) -> str:
        return "<node>"
