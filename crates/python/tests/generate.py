"""Writes programs, and what CPython makes of them, for tests/cpython to compare with.

    python3 crates/python/tests/generate.py > crates/python/tests/cpython/golden.txt
    python3 crates/python/tests/generate.py --count 30000 --handlers 10000 --seed 2 > /tmp/many.txt
    FAULTLINE_PROGRAMS=/tmp/many.txt cargo test -p python --test cpython -- --nocapture

A program runs in plain CPython, unless it depends on the order of a set: then it runs with the
sorted sets of the Maelstrom export. tests/cpython/golden.rs describes the format.
"""

import __future__

import argparse
import io
import random
import re
import resource
import signal
import sys
import warnings
from pathlib import Path
from typing import Any, Collection, Dict, Iterator, List, Optional, Tuple

HERE = Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parents[1] / "workbench" / "maelstrom"))
import handlers  # noqa: E402
import semantics  # noqa: E402

PRINTS_MAX = 20
OUTPUT_CHARS_MAX = 1500
# What the subset prints where CPython names an address or a module.
WITHOUT_ADDRESSES = [
    (r"<script\.(\w+) object at 0x\w+>", r"<\1 object>"),
    (r"<function \S+ at 0x\w+>|(?<=defaultdict\()<class '\w+\.\w+'>", "<function>"),
    (r"<(generator object \S+|[\w.]+ object) at 0x\w+>", "<iterator>"),
    (r"<class 'script\.", "<class '"),
]


def choices(text: str) -> List[str]:
    """The alternatives of a table, which ` ¦ ` and line ends separate."""
    return [one.strip() for one in re.split(r"¦|\n", text) if one.strip()]


# In a template, `$x` is an expression of kind x, and `@x` a variable of it. The kinds are
# i: integer, n: small index, b: bool, s: string, l: list, t: tuple, e: set, d: dict,
# m: list of lists, z: iterator, r: iterable of integers, k: key, f: value of `key=`, a: anything,
# x: float, c: Counter, u: defaultdict of lists, o: dataclass, y: frozen one, g: member of an enum,
# q: format, p: pattern, j: types, h: exceptions.
VARIABLES = {"i": "ij", "s": "s", "l": "lw", "t": "t", "e": "eg", "d": "dh", "m": "m", "z": "z"}
VARIABLES.update(x="x", c="c", u="y", o="o")
LEAVES = {
    "i": choices(
        "0 ¦ 1 ¦ 2 ¦ 3 ¦ 5 ¦ 7 ¦ -1 ¦ -2 ¦ -7 ¦ 10 ¦ 0x1f ¦ 0b101 ¦ 1_0 ¦ True ¦ False ¦ K"
    ),
    "n": choices("0 ¦ 0 ¦ 0 ¦ 1 ¦ 1 ¦ 1 ¦ -1 ¦ -1 ¦ 2 ¦ -2 ¦ 3 ¦ True"),
    "b": choices("True ¦ False"),
    "s": choices(
        r"""'' ¦ 'a' ¦ "b" ¦ 'ab' ¦ 'aba' ¦ 'a b  c' ¦ ' 12 ' ¦ '-3' ¦ '07' ¦ 'A,b,' ¦ "it's" ¦ 'é→'
        '"\'' ¦ '\n\t' ¦ '\\' ¦ '\x1f\xa0' ¦ 'a' "b" ¦ '''x'y''' ¦ '{}' ¦ '\u00e9'"""
    ),
    "l": choices("[] ¦ [1] ¦ [3, 1, 2] ¦ [0, 1, 1, 5] ¦ [2, True, 1, 0] ¦ [4, -4, 2, 9, 0,]"),
    "t": choices("() ¦ (1,) ¦ (1, 2) ¦ (2, 1, 0) ¦ (True, 2) ¦ (0, 3, 3)"),
    "e": choices("set() ¦ {1} ¦ {2, 1} ¦ {0, 1, 9, -3} ¦ {2, 3, 8}"),
    "d": choices("{} ¦ {1: 2} ¦ {2: 0, 1: 5, 0: 1} ¦ {1: 1, True: 3, 0: 0} ¦ {0: 7, 1: -1}"),
    "m": choices("[[1], [2, 3]] ¦ [[0]] * 3 ¦ [[2, 1], [], [2]] ¦ [[5, 4], [5, 3]]"),
    "z": choices("reversed([1, 2, 3]) ¦ reversed(range(4)) ¦ reversed((5, 0, 7, 1))"),
    "x": choices("0.5 ¦ 2.0 ¦ -1.5 ¦ 0.1 ¦ 1e16 ¦ 2.5e-5 ¦ 0.0 ¦ -0.0 ¦ 1234.5678 ¦ .25 ¦ 7. ¦ 1_0.0"),
    "c": choices("Counter() ¦ Counter([1, 2, 2]) ¦ Counter({0: 2, 1: -1, 3: 0}) ¦ Counter('aba')"),
    "u": choices("defaultdict(list) ¦ defaultdict(list, {1: [2]}) ¦ defaultdict(lambda: [K])"),
    "o": choices("Box(1) ¦ Box(2, [3]) ¦ Box(n=0, id=5) ¦ Box(1, items=[])"),
    "y": choices("Pair(1, 2) ¦ Pair(0) ¦ Pair(1, b=0) ¦ Pair(True, 2)"),
    "g": choices("Role.A ¦ Role.B ¦ Role.C"),
    "q": choices(
        """3 ¦ <4 ¦ >5 ¦ ^6 ¦ *^7 ¦ 05 ¦ +d ¦ 06d ¦ , ¦ _d ¦ x ¦ #06x ¦ #b ¦ o ¦ X ¦ .2f ¦ 8.1f ¦ +.0f ¦ f
        07.2f ¦ ,.1f ¦ .0% ¦ =+6 ¦ <05 ¦ x<05 ¦ 0>3 ¦ s ¦ .1 ¦ 4.2s ¦ -3 ¦ é>3"""
    ),
    "j": choices(
        """int ¦ bool ¦ str ¦ (list, tuple) ¦ dict ¦ set ¦ float ¦ int | None ¦ Box ¦ (Role, (Pair, str))
        Counter ¦ defaultdict ¦ () ¦ list | Box | dict"""
    ),
    "h": choices(
        """KeyError ¦ IndexError ¦ ValueError ¦ LookupError ¦ Exception ¦ Exception ¦ (KeyError, TypeError)
        ZeroDivisionError ¦ (ArithmeticError, StopIteration, AssertionError) ¦ AttributeError"""
    ),
    "f": choices(
        """abs ¦ str ¦ bool ¦ repr ¦ twice ¦ note ¦ lambda v: -v ¦ lambda v: v % 2 ¦ lambda i: (i > 1, -i)
        lambda v: 0 ¦ [1, 1, 2].count ¦ lambda v: [u for u in range(v % 3)]"""
    ),
}
EDGES = choices(
    """9223372036854775807 ¦ (-9223372036854775807 - 1) ¦ 4294967296 ¦ 2147483648 ¦ -2147483649
    63 ¦ 64 ¦ -64 ¦ 3037000500 ¦ 4611686018427387904"""
)
TEMPLATES = {
    "i": choices(
        """$i + $i ¦ $i - $i ¦ $i * $i ¦ $i // $i ¦ $i % $i ¦ $i ** 2 ¦ $n ** 3 ¦ 2 ** abs($n) ¦ $i << 2
        $i >> 1 ¦ $i >> abs($i) ¦ 1 << abs($n) ¦ $i & $i ¦ $i | $i ¦ $i ^ $i ¦ -$i ¦ +$i ¦ ~$i ¦ ($i) ¦ ($b)
        abs($i) ¦ int($b) ¦ int(str($i)) ¦ int($s) ¦ len($l) ¦ len($s) ¦ len($e) ¦ len($d) ¦ len($t)
        len(range($i, $i, $i)) ¦ len(($d).items()) ¦ sum($r) ¦ sum($r, $i) ¦ sum($i for v in $r)
        min($i, $i) ¦ max($i, $i, $i) ¦ max($r, default=$i) ¦ min($r, key=$f, default=0) ¦ max($r)
        max($i, $i, key=$f) ¦ @l[$n] ¦ ($t)[$n] ¦ @d[$n] ¦ @m[$n][0] ¦ ($l).count($i) ¦ ($t).count($i)
        ($l).index($n) ¦ ($t).index($n) ¦ @l.pop() ¦ @l.pop($n) ¦ @e.pop() ¦ ($d).get($k, $i)
        @d.pop($n, $i) ¦ @d.pop($n) ¦ @d.setdefault($k, $i) ¦ ($s).find($s) ¦ ($s).count($s)
        next(@z, $i) ¦ next(@z) ¦ next((v for v in $r if $b), $i) ¦ ($i if $a else $i) ¦ ($i or $i)
        ($i and $i) ¦ twice($i) ¦ note($i) ¦ mix($i) ¦ mix($i, c=$i) ¦ mix(b=$i, a=$i) ¦ fact($n)
        grow(@l) ¦ node.id ¦ node.count ¦ divmod($i, $i)[$n] ¦ (j := $i) ¦ int($x) ¦ round($x) ¦ ($o).n
        @o.size($i) ¦ ($y).b ¦ ($g).value ¦ @c[$n] ¦ ($c).total() ¦ len(@u[$n]) ¦ mix(*$t) ¦ L[$n]
        mix(**{'a': $i}, c=$i) ¦ max(*$l, $i, $i) ¦ next(iter($r), $i) ¦ risky($n)"""
    ),
    "b": choices(
        """$i < $i ¦ $i <= $i < $i ¦ $i > $i ¦ $i >= $i != $i ¦ ($a) == ($a) ¦ ($k) != ($k) ¦ $l == $l
        $l < $l ¦ $t >= $t ¦ $s <= $s ¦ $m > $m ¦ $e <= $e ¦ $e < $e ¦ $e > $e ¦ $e >= $e ¦ $e == $e
        $d == $d ¦ $i in $r ¦ $i not in $r ¦ ($k) in $d ¦ ($k) in $e ¦ $s in $s ¦ $l in $m ¦ not $a
        ($a) is None ¦ ($a) is not None ¦ ($i) is True ¦ ($b) is not False ¦ $b and $b ¦ $b or $b and $b
        ($b) & ($b) ¦ ($b) | ($b) ¦ ($b) ^ ($b) ¦ bool($a) ¦ any($r) ¦ all($r) ¦ any(note(v) for v in $r)
        all($b for v in $r) ¦ ($e).issubset($r) ¦ ($e).issuperset($r) ¦ ($s).startswith($s)
        ($s).endswith($s) ¦ ($s).isdigit() ¦ isinstance($a, $j) ¦ $x < $i ¦ $i <= $x ¦ $x == $x ¦ $i == $x
        $g is Role.A ¦ $g != $g ¦ $o == $o ¦ $y < $y ¦ $c == $c ¦ $c == $d ¦ $u == $u ¦ $n in @u
        any((j := v) > 1 for v in $r)"""
    ),
    "s": choices(
        """$s + $s ¦ $s * $n ¦ $n * $s ¦ ($s)[$n] ¦ ($s)[$i:$i] ¦ ($s)[::$i] ¦ ($s)[$i:$i:$n] ¦ str($a)
        repr($a) ¦ repr($s) ¦ ($s).join($s) ¦ ($s).join(str(v) for v in $r) ¦ '|'.join(($s).split())
        '|'.join(($s).split($s)) ¦ ($s).replace($s, $s) ¦ ($s).strip() ¦ ($s).lower() ¦ ($s).upper()
        f"{@i}" ¦ f'<{@s!r}|{@s}>' ¦ f"{{{@l}}}{@i + 1}" ¦ f"{ $t }" 'x' ¦ F'{@d}{@e!r}' ¦ f"{@i != 1}"
        f\"\"\"{ $i }-{ $l }\"\"\" ¦ f"{f'{@i}'}" ¦ f"{@l[1:]}{@i, @s}" ¦ ''.join(reversed($s))
        max($s, $s) ¦ ''.join(sorted($s)) ¦ f"{@i:$q}" ¦ f"{@x:$q}" ¦ f"{@s:$q}" ¦ f"{@s!r:$q}"
        f"{@i=} {@s = }" ¦ f"{@x=:$q}" ¦ f"{@i:>{abs(@i) % 9}}" ¦ format($i, '$q') ¦ f"{$g:$q}{$g!r}{$g}"
        '{} {!r}'.format($a, $s) ¦ '{1:$q}{{{0}}}{k}'.format($a, $i, k=$s) ¦ '%s|%r' % ($a, $a) ¦ ($g).name
        ('%d%% %-4s %03d' % ($i, $s, $i)) ¦ ('%+6.2f %x' % ($x, $i)) ¦ ('%5s' % $s) ¦ str($x)"""
    ),
    "l": choices(
        """[$i, $i] ¦ [$i] ¦ $l + $l ¦ $l * $n ¦ $n * $l ¦ ($l)[$i:] ¦ ($l)[:$i] ¦ ($l)[$i:$i:$i] ¦ @l[:]
        @l[::-1] ¦ ($l)[None:$n:] ¦ list($r) ¦ sorted($r) ¦ sorted($r, reverse=$b) ¦ sorted($r, key=$f)
        sorted($r, key=$f, reverse=$i) ¦ ($l).copy() ¦ [$i for i in $r] ¦ [v for v in $r if $b]
        [i * j for i in $r if i for j in $r if $b] ¦ [u + v for u, v in zip($r, $r)] ¦ @m[$n]
        [u * v for u, v in enumerate($r, $i)] ¦ [v for l in $m for v in l] ¦ [l for l in l] ¦ sum($m, [])
        [u - v for (u, v) in ($d).items()] ¦ max($m, key=len) ¦ min($m) ¦ ($l or $l)
        [*$r, $i] ¦ [*@l, grow(@l), *$r] ¦ @u[$n] ¦ @o.items ¦ L ¦ L + $l ¦ [j for v in $r if (j := v - 1)]"""
    ),
    "t": choices(
        """($i, $i) ¦ ($i,) ¦ $t + $t ¦ $t * $n ¦ ($t)[$i:$i] ¦ ($t)[::$n] ¦ tuple($r) ¦ divmod($i, $i)
        tuple($i for j in $r) ¦ max($t, $t) ¦ next(zip($r, $r), ()) ¦ next(enumerate($r, start=$i), T)
        (*$r, $i) ¦ (*$r,)"""
    ),
    "e": choices(
        """{$i, $i} ¦ {$k, $k, $k} ¦ set($r) ¦ {$i for i in $r} ¦ set(v % 3 for v in $r) ¦ ($e | $e)
        ($e & $e) ¦ ($e - $e) ¦ ($e ^ $e) ¦ ($e).union($r) ¦ ($e).intersection($r) ¦ ($e).difference($r)
        ($e).copy() ¦ {*$r, $i}"""
    ),
    "d": choices(
        """{$i: $i} ¦ {$k: $i, $k: $i} ¦ {$i: $i for i in $r} ¦ {v: u for u, v in ($d).items()} ¦ dict($d)
        dict(zip($r, $r)) ¦ dict(enumerate($r)) ¦ dict(b=$i, a=$i) ¦ dict($d, key=$i) ¦ ($d | $d) ¦ dict()
        dict((v, $i) for v in $r) ¦ ($d).copy() ¦ {**$d, $i: $i} ¦ {$i: $i, **$d, **$c} ¦ dict($c)"""
    ),
    "m": choices(
        """[$l, $l] ¦ [@l, @l] ¦ [$l] * 2 ¦ [$l for v in $r] ¦ sorted($m) ¦ sorted($m, key=sum) ¦ @m[:]
        [[u + v for u in $r] for v in $t] ¦ $m + $m ¦ list($m) ¦ ($m).copy()"""
    ),
    "z": choices("reversed($l) ¦ reversed(@l) ¦ reversed($t) ¦ reversed(range($i))"),
    "r": choices(
        """$l ¦ $l ¦ @l ¦ $t ¦ $e ¦ $d ¦ @z ¦ $z ¦ range($i) ¦ range($n, $i) ¦ range($i, $i, $i)
        ($d).keys() ¦ ($d).values()"""
    ),
    "x": choices(
        """$i / $i ¦ $x + $i ¦ $i - $x ¦ $x * $x ¦ $x / $x ¦ $x // $x ¦ $x % $x ¦ $i % $x ¦ -$x ¦ abs($x) ¦ ($x)
        float($i) ¦ round($x, abs($n)) ¦ max($x, $i) ¦ sum([$x, $i]) ¦ $x / 3"""
    ),
    "c": choices(
        """Counter($r) ¦ Counter($d) ¦ ($c + $c) ¦ ($c - $c) ¦ ($c | $c) ¦ ($c & $c) ¦ ($c).copy()
        Counter(v % 2 for v in $r) ¦ Counter(a=$i)"""
    ),
    "u": choices("($u).copy() ¦ ($u | {$n: $l}) ¦ ({$n: $l} | $u) ¦ defaultdict(list, $u)"),
    "o": choices("Box($i) ¦ Box($i, $l) ¦ replace($o, n=$i) ¦ Box(*$t) ¦ Box(**{'n': $i})"),
    "y": choices("Pair($i, $n) ¦ replace($y, b=$i) ¦ max($y, $y) ¦ Pair(b=$n, a=$n)"),
    "g": choices("Role($n) ¦ list(Role)[$n] ¦ ($g).after() ¦ Role($g)"),
    "p": choices(
        """_ ¦ 1 ¦ -1 ¦ None ¦ True ¦ 'a' ¦ 0 | 2 ¦ i ¦ [] ¦ Role.A ¦ int() ¦ int(j) ¦ [$p] ¦ ($p, $p) ¦ [$p, *w]
        [*_, $p] ¦ [i, *_, j] ¦ {1: $p} ¦ {0: $p, **h} ¦ {} ¦ Box($p) ¦ Box(items=$p) ¦ Pair($p, $p) ¦ ($p | $p)
        ($p as t) ¦ list($p) ¦ str() ¦ tuple([$p, $p]) ¦ 2.0"""
    ),
    "k": choices("$i ¦ $n ¦ $n ¦ $s ¦ $t ¦ None ¦ ($s, $n) ¦ (None, $t) ¦ $g ¦ $y"),
    "a": choices(
        """$i ¦ $b ¦ $s ¦ $l ¦ $t ¦ $e ¦ $d ¦ $m ¦ None ¦ ($a, $a) ¦ [$a] ¦ {$k: $a} ¦ list(zip($r, $s, $r))
        list(enumerate($s)) ¦ list(($d).items()) ¦ ($d).get($k) ¦ ($s).split() ¦ ($a or $a) ¦ ($a and $a)
        $x ¦ $x ¦ $c ¦ dict($u) ¦ $u ¦ $o ¦ $y ¦ $g ¦ ($c).most_common() ¦ ($c).most_common($n)"""
    ),
}
# `¶` begins a line, and `»` a block, whose statements follow.
STATEMENTS = choices(
    """print($a) ¦ print($a, $a) ¦ print($i) ¦ print($b) ¦ print($s) ¦ print($l) ¦ print(repr($s)) ¦ pass
    @i = $i ¦ @s = $s ¦ @l = $l ¦ @t = $t ¦ @e = $e ¦ @d = $d ¦ @m = $m ¦ @z = $z ¦ l = w ¦ e = g ¦ d = h
    i = j = $i ¦ l = w = $l ¦ i, j = j, i ¦ i, (j, s) = $i, ($i, $s) ¦ [i, j] = $t ¦ i, = $l ¦ @t = $i, $i
    i, @l[i] = $n, $i ¦ l[0], l[-1] = l[-1], l[0] ¦ @i = $i; @i = $i ¦ @m = [l, w, l]
    @i += $i ¦ @i -= $i ¦ @i *= $i ¦ @i //= $i ¦ @i %= $i ¦ @i **= 2 ¦ @i <<= 1 ¦ @i >>= 1 ¦ @i &= $i
    @i |= $i ¦ @i ^= $i ¦ @s += $s ¦ @s *= $n ¦ @t += $t ¦ @l += $r ¦ @l *= $n ¦ @l = @l + $l ¦ @e |= $e
    @e &= $e ¦ @e -= $e ¦ @e ^= $e ¦ @d |= $d ¦ @d |= zip($r, $r) ¦ @l[$n] += $i ¦ @d[$n] -= $i
    @m[$n] += $l ¦ @l[note($n)] = note($i) ¦ @l[$n] = $i ¦ @d[$k] = $i ¦ @m[$n] = @l ¦ @m[$n][0] = $i
    @l[$i:$i] = $r ¦ @l[:] = $r ¦ @l[$n:] = @l ¦ del @l[$n] ¦ del @d[$n] ¦ del @l[$i:$i] ¦ del @l[0], @l[-1]
    @l.append($i) ¦ @l.extend($r) ¦ @l.extend(v + 1 for v in $t) ¦ @l.insert($i, $i) ¦ @l.remove($n)
    @l.reverse() ¦ @l.sort() ¦ @l.sort(key=$f, reverse=$b) ¦ @l.clear() ¦ @m[$n].append($i) ¦ @m.append(@l)
    @m.sort() ¦ @e.add($i) ¦ @e.discard($k) ¦ @e.remove($n) ¦ @e.update($r) ¦ @e.difference_update($r)
    @e.clear() ¦ @d.update($d) ¦ @d.update(zip($r, $r), a=$i) ¦ @d.clear() ¦ assert $b or $a ¦ assert $a, $s
    node.x = $a¶print(node.x) ¦ node.disk.x = node.x = @l¶node.x += $l¶print(node.disk.x)
    u = zip(@z, $r)¶print(list(u), list(u), list(@z)) ¦ u = enumerate(@l)¶@l.append($i)¶print(list(u))
    u = @d.values()¶@d[$k] = $i¶print(list(u), len(u)) ¦ print(list(zip(@z, @z)))
    @x = $x ¦ @x += $i ¦ @x /= $x ¦ @c = $c ¦ @c[$n] += $i ¦ @c.update($r) ¦ @c.subtract($c) ¦ @c += $c
    @c |= $c ¦ @c -= $c ¦ @c &= $c ¦ del @c[$n] ¦ @c.pop($n) ¦ @c.clear() ¦ @u[$n].append($i) ¦ @u[$k] += $l
    @u = $u ¦ @u.clear()¶@u[0] ¦ @o = $o ¦ @o.n += $i ¦ @o.id = $i ¦ @o.items.append($i) ¦ @o.items = @l
    i, *l = $r ¦ *w, j = $r ¦ i, *l, j = $r ¦ [*w] = $r ¦ @t = *$r, $i ¦ @i: int = $i ¦ @l: list[int] = $l
    raise ValueError($s) ¦ raise KeyError ¦ print(*$r) ¦ node.x = $o¶node.x.n = $i¶print(node.x)"""
)
COMPOUNDS = choices(
    """if $b:» ¦ if $a:»¶else:» ¦ if $b:»¶elif $b:»¶elif $a:»¶else:» ¦ if $b: @i = $i; print(@i)
    for @i in $r:» ¦ for @i in $r:»¶else:» ¦ for @i in @l:» ¦ for i, j in enumerate($r):» ¦ for @s in $s:»
    for i, j in @d.items():» ¦ for @i in @e:» ¦ for @l in $m:» ¦ for @l[0] in $i, $i:» ¦ for @i in @z:»
    for @i in reversed(@l):» ¦ for i, (j, s) in enumerate(zip($r, $s)):»
    n = 0¶while n < 3:¶    n += 1» ¦ n = 0¶while n < 4 and ($b):¶    n += 1»¶else:»
    try:»¶except $h:» ¦ try:»¶except $h:»¶except:»¶else:» ¦ try:»¶finally:» ¦ try:»¶except $h:»¶finally:»
    try:»¶except Exception:¶    print('caught')» ¦ try:»¶except $h:»¶    raise ¦ for i, *w in $m:»
    try:¶    print($a)¶except KeyError as error:¶    print(error)¶except $h:» ¦ if (j := $i) > 1:»
    match $a:¶    case $p:¶        print(1)¶    case $p if $b:¶        print(2)¶    case _:¶        print(3)
    match $i, $l:¶    case $p, $p:¶        print(1) ¦ match $o:¶    case $p | Box():¶        print(1)"""
)
DEFINITIONS = {
    "Counter": "from collections import Counter",
    "defaultdict": "from collections import defaultdict",
    "replace": "from dataclasses import replace",
    "Box": """from dataclasses import dataclass, field
@dataclass
class Box:
    n: int
    items: list[int] = field(default_factory=list)
    id: int = -1
    def size(self, more: int = 0) -> int: return len(self.items) + more""",
    "Pair": """import dataclasses
@dataclasses.dataclass(frozen=True, order=True)
class Pair:
    a: int
    b: int = 7""",
    "Role": """from enum import Enum, auto
class Role(Enum):
    B = 0
    A = auto()
    C = auto()
    def after(self): return Role((self.value + 1) % 3)""",
    "L": "L, M = [4, 1], 0",
    "risky": "def risky(n):\n    try: return 6 // n\n    finally: print('over')",
    "K": "K = 2 + 2",
    "T": "T = (1, 2) * 2",
    "twice": "def twice(v): return 2 * v",
    "note": "def note(v):\n    print(v)\n    return v",
    "mix": "def mix(a, b=-1, c=10):\n    return a * c + b",
    "fact": "def fact(n):\n    return n * fact(n - 1) if n > 0 else 1",
    "grow": "def grow(l):\n    l += [len(l)]\n    return l[0]",
}
TOKEN = re.compile(r"\w+|\n *|\*\*|//|[<>=!+-]=| +|.")
STRAY_TOKENS = ["\n", "\n    ", "\n\t", "\\\n", " ", "'", '"'] + (
    """( ) [ ] { } , : ; . = == != < + - * ** / // % ~ ! # \\ += := -> @ not in is and or if else elif for
    while def return pass break continue del assert lambda try except finally raise as case match _ None True 0 1 00 01 1_ 1.5 i l f r !r""".split()
)


class Writer:
    """Makes programs from the templates."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def fill(self, template: str, depth: int) -> str:
        def part(found: "re.Match[str]") -> str:
            if found[1] == "@":
                return self.random.choice(VARIABLES[found[2]])
            return self.expression(found[2], depth)

        return re.sub(r"([$@])([a-z])", part, template)

    def expression(self, kind: str, depth: int) -> str:
        chance, choice = self.random.random, self.random.choice
        if chance() < 0.01:
            kind = choice("ibsltedmzrxcog")
        if kind in "in" and chance() < 0.03:
            return choice(EDGES)
        if kind not in LEAVES:
            # Only the first few of these templates are sure to end the recursion.
            templates = TEMPLATES[kind] if depth >= 0 else TEMPLATES[kind][:6]
            return self.fill(choice(templates), depth if depth > 0 else -1)
        if kind in TEMPLATES and depth > 0 and chance() < 0.7:
            return self.fill(choice(TEMPLATES[kind]), depth - 1)
        return choice(VARIABLES[kind] if kind in VARIABLES and chance() < 0.4 else LEAVES[kind])

    def statement(self, blocks: int, is_in_loop: bool) -> List[str]:
        chance, choice = self.random.random, self.random.choice
        if is_in_loop and chance() < 0.2:
            return [self.fill(f"if $b: {choice(['break', 'continue', 'break', 'return'])}", 1)]
        is_compound = blocks > 0 and chance() < 0.3
        template = choice(COMPOUNDS if is_compound else STATEMENTS)
        lines: List[str] = []
        for line in template.split("¶"):
            lines.append(self.fill(line.rstrip("»"), choice([0, 1, 1, 2])))
            is_loop = line.startswith(("for", "    n +="))
            for _ in range(choice([1, 1, 2]) if line.endswith("»") else 0):
                lines += indented(self.statement(blocks - 1, is_in_loop or is_loop))
        return lines

    def program(self) -> str:
        if self.random.random() < 0.4:
            body = [self.fill(f"print(${self.random.choice('iibbsslltedmaaxc')})", 2)]
        else:
            count = self.random.randint(1, 3)
            body = [line for _ in range(count) for line in self.statement(2, False)]
        words = set(re.findall(r"(?<![\\'\w])\w+", "\n".join(body)))
        used = [
            (kind, name) for kind, names in VARIABLES.items() for name in names if name in words
        ]
        setup = "; ".join(f"{name} = {self.random.choice(LEAVES[kind])}" for kind, name in used)
        shown = ", ".join("list(z)" if kind == "z" else name for kind, name in used)
        main = "\n".join(indented([setup, *body, f"print({shown})"] if used else body))
        needed = [text for name, text in DEFINITIONS.items() if re.search(rf"\b{name}\b", main)]
        return "\n".join([*needed, "def main(node):", main])

    def mutant(self, source: str) -> str:
        """The source with one token deleted, doubled, moved, replaced, or added."""
        tokens = TOKEN.findall(source)
        place = self.random.choice([at for at, token in enumerate(tokens) if token != " "])
        own, stray = tokens[place], self.random.choice(STRAY_TOKENS)
        other = self.random.choice(tokens)
        # A word for a word, or a sign for a sign, is more likely to be valid.
        alike = [one for one in tokens + STRAY_TOKENS if one[0].isalnum() == own[0].isalnum()]
        changes = [
            "",
            f"{own} {own}",
            other,
            stray,
            f"{stray} {own}",
            own + stray,
            f"{own} {other} ",
        ]
        tokens[place] = self.random.choice(changes + self.random.choices(alike, k=5))
        return "".join(tokens)


def indented(lines: List[str]) -> List[str]:
    return ["    " + line for line in lines]


def snippets() -> Iterator[str]:
    """The programs of snippets.txt and programs.txt, whose first lines describe them."""
    for line in (HERE / "cpython" / "snippets.txt").read_text(encoding="utf-8").split("\n"):
        if line.startswith("!"):
            yield line[1:].replace("¶", "\n")
        elif line and not line.startswith("#"):
            *body, last = line.split("¶")
            last, mark, _ = last.partition("  # refused")
            yield "\n".join(["def main(node):", *indented([*body, f"print([{last}]){mark}"])])
    yield from (HERE / "cpython" / "programs.txt").read_text(encoding="utf-8").split("\n----\n")[1:]


class TooLarge(BaseException):
    """A program takes too long, and is left out."""

    # A program can catch it, so this counts how often it was raised.
    count = 0

    def __init__(self) -> None:
        TooLarge.count += 1


def give_up(*_: Any) -> None:
    raise TooLarge


def small_range(*bounds: int) -> range:
    """`range`, but never so long that a built-in function would be busy with it for ever."""
    made = range(*bounds)
    if made[2000:]:
        raise TooLarge
    return made


def run(source: str, is_sorted: bool, host: Dict[str, Any]) -> Tuple[str, str]:
    """How a program ends, and what it prints."""
    calls: List[List[str]] = [[]]

    def record(*values: Any, **options: Any) -> None:
        line = io.StringIO()
        print(*values, **options, file=line)
        calls[-1].append(line.getvalue())

    names, ending = {**host, "print": record}, "ran"
    signal.setitimer(signal.ITIMER_VIRTUAL, 0.5)
    try:
        if is_sorted:
            names = semantics.load_script(source, names)
        else:
            flags = __future__.annotations.compiler_flag
            names = semantics.module_with(names)
            exec(compile(source, "<script>", "exec", flags), names)
        node = semantics.Node(1, 3, semantics.Disk())
        requests = [semantics.Request(0, n) for n in (1, 2)]
        later = [name for name in names if name.startswith("then_")]
        for name in ["main", "again", *later]:
            if name.startswith("then_restart"):
                node = semantics.Node(1, 3, node.disk)
            if name in names:
                calls.append([])
                names[name](node, *(requests if name == "again" else []))
    except (MemoryError, RecursionError):
        raise TooLarge from None
    except SyntaxError:
        ending = "invalid"
    except Exception:
        ending = "failed"
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    output = "".join(line for call in calls[1:] for line in call[:PRINTS_MAX])
    for pattern, ours in WITHOUT_ADDRESSES:
        output = re.sub(pattern, ours, output)
    return ending, output


def case(origin: str, source: str) -> Optional[str]:
    """A program and its result as a record of the file, unless it is unfit for that."""
    host = {} if origin == "snippet" else {"range": small_range}
    in_order, is_sorted = semantics.in_order, False

    def noting(table: Collection[Any], keys: Iterator[Any]) -> Iterator[Any]:
        nonlocal is_sorted
        is_sorted |= len(table) > 1
        return in_order(table, keys)

    semantics.in_order, too_large = noting, TooLarge.count
    try:
        ending, output = run(source, True, host)
        if not is_sorted:
            ending_if_sorted, output_if_sorted = ending, output
            ending, output = run(source, False, host)
            # Python's own types print differently, but they are no values in the subset.
            is_changed = (ending, output) != (ending_if_sorted, output_if_sorted)
            if is_changed and not re.search(r"<class|deque", source + output):
                print(f"The sorted sets change this program:\n{source}", file=sys.stderr)
    except TooLarge:
        return None
    finally:
        semantics.in_order = in_order
    is_unfit = re.search("[\0\r\ud800-\udfff]|====|>>>>", source + output)
    if is_unfit or len(output) > OUTPUT_CHARS_MAX or TooLarge.count > too_large:
        return None
    return f"==== {origin} {'sorted' if is_sorted else 'plain'} {ending}\n{source}\n>>>>\n{output}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--count", type=int, default=3600, help="programs beside the snippets")
    parser.add_argument("--handlers", type=int, default=300, help="further ones with many handlers")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    warnings.simplefilter("ignore")
    resource.setrlimit(resource.RLIMIT_AS, (300 << 20, 300 << 20))
    signal.signal(signal.SIGVTALRM, give_up)

    sources, records = list(snippets()), []
    for source in sources:
        records.append(case("snippet", source) or sys.exit(f"This snippet is unfit:\n{source}"))
    writer = Writer(options.seed)
    while len(records) < len(sources) + options.count:
        draw = writer.random.random()
        source = writer.random.choice(sources) if draw < 0.1 else writer.program()
        record = case("mutant", writer.mutant(source)) if draw < 0.3 else case("generated", source)
        records += [record] if record else []
    wanted = len(records) + options.handlers
    while len(records) < wanted:
        record = case("handlers", handlers.program(writer.random))
        records += [record] if record else []
    sys.stdout.buffer.write("".join(records).encode())


if __name__ == "__main__":
    main()
