# A crash erases the last stamp.
# Breaks: causes-come-first
OFFSET_MS = 500

def on_start(node):
    node.time = 0
    node.counter = 0

def count_on(node):
    if now() > node.time:
        node.time = now()
        node.counter = 0
    else:
        node.counter += 1
    return (node.time, node.counter)

def request_tick(node, request):
    reply(request, count_on(node))

def request_receive(node, request, time, count):
    if time > now() + OFFSET_MS:
        reply(request, None)
        return
    own = (node.time, node.counter)
    node.time, node.counter = max(own, (time, count))
    reply(request, count_on(node))
