# Runs a script in CPython as Faultline's interpreter does. The two differ in two ways: sets and
# dicts iterate in sorted order, and state keeps no aliases from one call to the next.

import __future__

import ast
import builtins
import collections
import dataclasses
import enum
import functools
import reprlib
import sys
import types
from collections.abc import ItemsView, KeysView, ValuesView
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
    """The keys of a set or dict in sorted order. Like Python's own iterator, it notices growth."""
    ordered = sorted(keys, key=key_order)

    def walk() -> Iterator[Any]:
        for key in ordered:
            if len(table) != len(ordered):
                break
            yield key
        if len(table) != len(ordered):
            raise RuntimeError("a set or dict changed size during iteration")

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


class SortedKeys(KeysView):
    def __repr__(self) -> str:
        return f"dict_keys({list(self)})"


class SortedValues(ValuesView):
    def __repr__(self) -> str:
        return f"dict_values({list(self)})"


class SortedItems(ItemsView):
    def __repr__(self) -> str:
        return f"dict_items({list(self)})"


class SortedDict(dict):
    """A dict that iterates and prints in key order, and has `|` in Python 3.8 too."""

    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        return in_order(self, dict.__iter__(self))

    @reprlib.recursive_repr("{...}")
    def __repr__(self) -> str:
        return "{" + ", ".join(f"{key!r}: {value!r}" for key, value in self.items()) + "}"

    def __or__(self, other: Any) -> Any:
        if not isinstance(other, dict):
            return NotImplemented
        if type(self) is SortedDict and isinstance(other, SortedDefaults):
            return SortedDefaults(other.default_factory, self).__ior__(other)
        return self.copy().__ior__(other)

    def __ior__(self, other: Any) -> "SortedDict":
        self.update(other)
        return self

    def copy(self) -> "SortedDict":
        return SortedDict(dict.items(self))

    def keys(self) -> Any:
        return SortedKeys(self)

    def values(self) -> Any:
        return SortedValues(self)

    def items(self) -> Any:
        return SortedItems(self)


class SortedDefaults(SortedDict, collections.defaultdict):
    """A `defaultdict` in key order."""

    def __repr__(self) -> str:
        names: Dict[Any, str] = {SortedSet: "<class 'set'>", SortedDict: "<class 'dict'>"}
        maker = names.get(self.default_factory, self.default_factory)
        return f"defaultdict({maker}, {SortedDict.__repr__(self)})"

    def copy(self) -> "SortedDefaults":
        return SortedDefaults(self.default_factory, dict.items(self))


def counting(method: Callable[..., Any]) -> Callable[..., Any]:
    """An operator of `Counter` that returns a SortedCounter instead of a plain one."""

    def wrapped(*arguments: Any) -> Any:
        result = method(*arguments)
        return result if result is NotImplemented else SortedCounter(result)

    return wrapped


class SortedCounter(SortedDict, collections.Counter):
    """A `Counter` in key order, which is as in Python 3.10 also in earlier versions."""

    def __repr__(self) -> str:
        return f"Counter({dict(self.most_common())!r})" if self else "Counter()"

    def __eq__(self, other: Any) -> Any:
        if not isinstance(other, SortedCounter):
            return dict.__eq__(self, other)
        return all(self[key] == other[key] for one in (self, other) for key in dict.keys(one))

    def __ne__(self, other: Any) -> bool:
        return not self == other

    def __ior__(self, other: Any) -> Any:
        return collections.Counter.__ior__(self, other)

    def copy(self) -> "SortedCounter":
        return SortedCounter(self)

    def total(self) -> int:
        return sum(dict.values(self))

    __add__ = counting(collections.Counter.__add__)
    __and__ = counting(collections.Counter.__and__)
    __or__ = counting(collections.Counter.__or__)
    __sub__ = counting(collections.Counter.__sub__)


def import_sorted(name: str, *arguments: Any) -> Any:
    """`__import__`, with the sorted classes in `collections` and `dataclasses`."""
    module = __import__(name, *arguments)
    if name == "collections":
        changes: Dict[str, Any] = {"defaultdict": SortedDefaults, "Counter": SortedCounter}
    elif name == "dataclasses":
        changes = {"asdict": functools.partial(dataclasses.asdict, dict_factory=SortedDict)}
    else:
        return module
    return types.SimpleNamespace(**{**vars(module), **changes})


def compiled(tree: Any, mode: str) -> Any:
    """Code in which type hints are not evaluated."""
    flags = __future__.annotations.compiler_flag
    return compile(ast.fix_missing_locations(tree), SCRIPT_FILE, mode, flags, optimize=0)


class SortDisplays(ast.NodeTransformer):
    """Wraps what braces make in the sorted classes, under names that no script can use. Gives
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
        if not isinstance(node, ast.expr):
            return node
        is_as_dict = isinstance(node, ast.Call) and getattr(node.func, "attr", "") == "_asdict"
        if not is_as_dict and not isinstance(node, (ast.Set, ast.SetComp, ast.Dict, ast.DictComp)):
            return node
        name = "__set__" if isinstance(node, (ast.Set, ast.SetComp)) else "__table__"
        return ast.copy_location(ast.Call(ast.Name(name, ast.Load()), [node], []), node)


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
    names = module_with({"set": SortedSet, "dict": SortedDict, **host})
    names.update(__set__=SortedSet, __table__=SortedDict)
    names.update(__builtins__={**vars(builtins), "__import__": import_sorted})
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


def unaliased(value: Any) -> Any:
    """A copy in which nothing that can change is reachable in two ways."""
    if value is None or isinstance(value, (int, float, str, bytes, enum.Enum, Request, Store)):
        return value
    if isinstance(value, (type, types.FunctionType, types.MethodType, type(NotImplemented))):
        return value
    if isinstance(value, tuple):
        return tuple.__new__(type(value), [unaliased(item) for item in value])
    if isinstance(value, collections.deque):
        return collections.deque(map(unaliased, value), value.maxlen)
    if isinstance(value, bytearray):
        return bytearray(value)
    if isinstance(value, list):
        return [unaliased(item) for item in value]
    if isinstance(value, set):
        return SortedSet(value)
    if isinstance(value, dict):
        copy = SortedDict(value) if type(value) is dict else value.copy()
        dict.update(copy, [(key, unaliased(item)) for key, item in dict.items(value)])
        return copy
    if is_object(value):
        attributes = attributes_of(value).items()
        return object_with(type(value), {name: unaliased(item) for name, item in attributes})
    raise TypeError(f"a {type(value).__name__} can't be stored or sent")


class Store:
    """`node` or `node.disk`. What a call touches is in `__dict__` until `settle` copies it."""

    # A script's names never have this form.
    __slots__ = ("__dict__", "__kept__", "__given__")

    def __init__(self, **given: Any) -> None:
        self.__given__ = given
        self.__kept__: Dict[str, Any] = {}

    def __repr__(self) -> str:
        return "<node>" if self.__given__ else "<disk>"

    def __getattr__(self, name: str) -> Any:
        if name in self.__given__:
            return self.__given__[name]
        if name not in self.__kept__:
            raise AttributeError(f"`{name}` is not set")
        return vars(self).setdefault(name, self.__kept__[name])


def new_node(index: int, count: int) -> Store:
    """Node `index` of `count`, with nothing stored."""
    return Store(id=index, count=count, disk=Store())


def settle(node: Store) -> None:
    """Ends a call: what it touched is copied, and so loses its aliases."""
    for store in (node, node.disk):
        store.__kept__.update((name, unaliased(value)) for name, value in vars(store).items())
        vars(store).clear()
