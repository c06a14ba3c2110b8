# Counts what has come in on each link. A bank's share is known once every marker is there.
from collections import Counter, defaultdict

def on_start(node):
    node.paid = 0
    node.received = Counter()
    node.paid_then = {}
    node.received_then = defaultdict(dict)
    node.shares = defaultdict(dict)

def request_transfer(node, request, to, amount):
    node.paid += amount
    send(to, "money", amount=amount)
    reply(request)

def on_money(node, sender, amount):
    node.received[sender] += amount

def request_snapshot(node, request):
    mark(node, (request, node.id))

def mark(node, snapshot):
    if snapshot not in node.paid_then:
        node.paid_then[snapshot] = node.paid
        send_all("marker", snapshot=snapshot)

def on_marker(node, sender, snapshot):
    mark(node, snapshot)
    links = node.received_then[snapshot]
    links[sender] = node.received[sender]
    if len(links) == node.count:
        request, asker = snapshot
        received = sum(node.received_then.pop(snapshot).values())
        send(asker, "share", request=request, money=100 + received - node.paid_then.pop(snapshot))

def on_share(node, sender, request, money):
    node.shares[request][sender] = money
    if len(node.shares[request]) == node.count:
        reply(request, [money for _, money in sorted(node.shares.pop(request).items())])
