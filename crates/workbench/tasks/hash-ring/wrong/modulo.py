# The hash picks a place in the list of points, whose length changes.
# Breaks: no-needless-move
POINTS = 64

def on_start(node):
    node.ring = []

def request_join(node, request, server):
    points = [(hash((server, i)), server) for i in range(POINTS)]
    node.ring = sorted(set(node.ring + points))
    reply(request)

def request_leave(node, request, server):
    node.ring = [(point, owner) for point, owner in node.ring if owner != server]
    reply(request)

def owner_of(ring, key):
    return ring[hash(key) % len(ring)][1]

def request_owner(node, request, key):
    reply(request, owner_of(node.ring, key) if node.ring else None)
