# The pseudocode of lesson 10, line by line.
MAX_OFFSET = 500

def on_first_start(node):
    node.disk.l = 0
    node.disk.c = 0

def tick(node):
    if now() > node.disk.l:
        node.disk.l = now()
        node.disk.c = 0
    else:
        node.disk.c += 1
    return (node.disk.l, node.disk.c)

def receive(node, t):
    if t[0] > now() + MAX_OFFSET:
        return None
    node.disk.l, node.disk.c = max((node.disk.l, node.disk.c), t)
    tick(node)
    return (node.disk.l, node.disk.c)

def request_tick(node, request):
    reply(request, tick(node))

def request_receive(node, request, time, count):
    reply(request, receive(node, (time, count)))
