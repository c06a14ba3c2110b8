# Each node sends only its own sum, until every peer has acknowledged that.
from collections import Counter

def on_start(node):
    node.sums = Counter()
    node.acknowledged = Counter()

def request_add(node, request, delta):
    node.sums[node.id] += delta
    timer_tell(node)
    reply(request)

def timer_tell(node):
    for peer in range(node.count):
        if node.acknowledged[peer] < (own := node.sums[node.id]):
            send(peer, "sum", total=own)
            set_timer("tell", 300)

def on_sum(node, sender, total):
    if total > node.sums[sender]:
        node.sums[sender] = total
    send(sender, "ack", total=total)

def on_ack(node, sender, total):
    node.acknowledged |= Counter({sender: total})

def request_read(node, request):
    reply(request, node.sums.total())
