# A key past the last point has no owner.
# Breaks: owner-is-a-member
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
    position = hash(key)
    for point, server in ring:
        if point >= position:
            return server

def request_owner(node, request, key):
    reply(request, owner_of(node.ring, key) if node.ring else None)
