"""Makes programs whose handlers share values, and change them through any of their names.

A handler uses few attributes, so that a change must also show in those that it never mentions.
"""

import random
import re

HEAD = """from collections import Counter, defaultdict, deque
from copy import copy, deepcopy
class Box:
    def __init__(self, items): self.items = items
    def __repr__(self): return f'Box({self.items})'
GRID = [[0]] * 2
def main(node):
    disk = node.disk
    disk.l, disk.d, disk.m, disk.e, disk.o = [1], {5: 0, 2: 0}, [[2], [3]], {1}, Box([4])
    disk.u, disk.c = defaultdict(list), Counter([3, 1])"""
RESTART = "node.l, node.d, node.m, node.e, node.o, node.t, node.q = {}, {}, {}, {}, {}, (0, {}), deque([{}])"
MEMORY = "node.l, node.d, node.m, node.e, node.o, node.t, node.q"
DISK = "disk.l, disk.d, disk.m, disk.e, disk.o, disk.u, disk.c"

# In a template, `@x` is a place of kind x, and `$x` is that or a new value. The kinds are
# l: list, d: dict, m: list of lists, e: set, o: object, n: number.
PLACES = {
    "l": "node.l ¦ node.l ¦ disk.l ¦ disk.l ¦ @m[0] ¦ @m[-1] ¦ @o.items ¦ node.q[0] ¦ disk.u[$n]",
    "d": "node.d ¦ disk.d",
    "m": "node.m ¦ disk.m",
    "e": "node.e ¦ disk.e",
    "o": "node.o ¦ disk.o",
}
NEW = {
    "l": "[$n] ¦ node.t[1] ¦ node.t[1] ¦ list(@l) ¦ list(@d) ¦ list(reversed(@d))",
    "d": "{$n: 1, $n: 2} ¦ @d | {$n: 0} ¦ {**@d, **@d} ¦ dict(reversed(@d.items())) ¦ dict(disk.c)",
    "m": "[$l, $l] ¦ [$l] * 2 ¦ @m[::-1] ¦ copy(@m) ¦ deepcopy(@m) ¦ deepcopy(GRID)",
    "e": "{$n} ¦ set(@e)",
    "o": "Box($l) ¦ copy(@o) ¦ deepcopy(@o)",
    "n": "0 ¦ 1 ¦ 2 ¦ 3 ¦ 4 ¦ 7",
}
SHARES = """@l = $l ¦ @l = $l ¦ @l = @l = $l ¦ @d = $d ¦ @m = $m ¦ @m = $m ¦ @e = $e ¦ @o = $o ¦ node.t = (1, $l)
    @m.insert(0, $l) ¦ node.q.appendleft($l) ¦ node.l, disk.l = disk.l, node.l ¦ @m.reverse()"""
CHANGES = """@l.append($n) ¦ @l.append($n) ¦ @l += [$n] ¦ @l[:] = [$n] ¦ node.t[1].append($n) ¦ @e.add($n)
    @d[$n] = $n ¦ @d[$n] = $n ¦ @d.pop($n, 0) ¦ print(@d and @d.popitem()) ¦ print(next(iter(@d), None))
    @d.update($d) ¦ disk.c[$n] += 1 ¦ disk.c += Counter(@l) ¦ disk.c = Counter(@l) | disk.c
    print(disk.c.most_common(2)) ¦ print(node.o == disk.o)"""


def program(chance: random.Random) -> str:
    def fill(table: str) -> str:
        template = chance.choice(re.split(r"¦|\n", table)).strip()
        return re.sub(r"([$@])([a-z])", part, template)

    def part(found: "re.Match[str]") -> str:
        sign, kind = found.groups()
        is_new = sign == "$" and (kind not in PLACES or chance.random() < 0.35)
        return fill(NEW[kind] if is_new else PLACES[kind])

    def restart() -> str:
        fresh = {"l": "[]", "d": "{}", "m": "[disk.l]", "e": "set()", "o": "Box(disk.l)"}
        return RESTART.format(*(chance.choice([f"disk.{kind}", fresh[kind]]) for kind in "ldmeoll"))

    def handler(name: str, *statements: str) -> str:
        return f"def then_{name}(node): disk = node.disk; " + "; ".join(statements)

    lines = [HEAD, "    " + restart()]
    for turn in range(chance.randint(3, 7)):
        if chance.random() < 0.12:
            lines.append(handler(f"restart{turn}", restart()))
        tables = chance.choices([SHARES, CHANGES], k=chance.randint(1, 3))
        lines.append(handler(str(turn), *map(fill, tables)))
    lines.append(handler("change", fill(CHANGES), fill("@l.append(9)")))
    lines.append(handler("show", f"print({MEMORY})", f"print({DISK})"))
    return "\n".join(lines)
