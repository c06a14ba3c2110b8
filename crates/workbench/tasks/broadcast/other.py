# Tells each peer what that is not known to have, in batches.
from collections import defaultdict

def on_start(node):
    node.seen = set()
    node.owed = defaultdict(set)

def request_broadcast(node, request, message):
    if not any(node.owed.values()):
        set_timer("flush", 200)
    for peer in range(node.count):
        node.owed[peer].add(message)
    reply(request)

def timer_flush(node):
    for peer, messages in node.owed.items():
        if messages:
            send(peer, "batch", messages=messages)
            set_timer("flush", 200)

def on_batch(node, sender, messages):
    node.seen |= messages
    send(sender, "has", messages=messages)

def on_has(node, sender, messages):
    node.owed[sender] -= messages

def request_read(node, request):
    reply(request, [*node.seen])
