# Wrong: an increment that is sent again counts again.
# Breaks: all-converge

def on_start(node):
    node.total = 0
    node.unacknowledged = {}  # deltas, by (peer, request)

def request_add(node, request, delta):
    node.total += delta
    for peer in range(node.count):
        if peer != node.id:
            node.unacknowledged[peer, request] = delta
    timer_resend(node)
    reply(request)

def timer_resend(node):
    for (peer, request), delta in node.unacknowledged.items():
        send(peer, "added", delta=delta, request=request)
        set_timer("resend", 300)

def on_added(node, sender, delta, request):
    node.total += delta
    send(sender, "ack", request=request)

def on_ack(node, sender, request):
    node.unacknowledged.pop((sender, request), None)

def request_read(node, request):
    reply(request, node.total)
