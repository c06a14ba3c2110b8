# Sends every newer kind of value, for the export's sake.
from collections import Counter, defaultdict
from dataclasses import dataclass
from enum import Enum

class Kind(Enum):
    SUMS = 1

@dataclass
class Gossip:
    kind: Kind
    sums: Counter
    spare: tuple

def on_start(node):
    node.sums = Counter()
    set_timer("gossip", 100)

def request_add(node, request, delta):
    node.sums[node.id] += delta
    reply(request)

def timer_gossip(node):
    spare = (defaultdict(set), defaultdict(lambda: 0.5))
    send_all("gossip", gossip=Gossip(Kind.SUMS, node.sums, spare))
    set_timer("gossip", 100)

def on_gossip(node, sender, gossip):
    sets, halves = gossip.spare
    assert gossip.kind is Kind.SUMS and sets[1] == set() and halves[1] == 1 / 2
    node.sums |= gossip.sums

def request_read(node, request):
    reply(request, node.sums.total())
