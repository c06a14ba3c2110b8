# A Lamport clock in one integer, with the time in its high bits.
OFFSET_MS = 500
COUNTS = 2**20

def on_first_start(node):
    node.disk.packed = 0

def stamp(node, received):
    node.disk.packed = max(node.disk.packed + 1, received + 1, now() * COUNTS)
    return divmod(node.disk.packed, COUNTS)

def request_tick(node, request):
    reply(request, stamp(node, 0))

def request_receive(node, request, time, count):
    is_near = time - now() <= OFFSET_MS
    reply(request, stamp(node, time * COUNTS + count) if is_near else None)
