# The pseudocode of lesson 5, line by line.
V = 50

def on_start(node):
    node.ring = []

def request_join(node, request, server):
    for i in range(V):
        node.ring.append((hash((server, i)), server))
    node.ring.sort()
    reply(request)

def request_leave(node, request, server):
    node.ring = [pair for pair in node.ring if pair[1] != server]
    reply(request)

def owner(node, key):
    for position, server in node.ring:
        if position >= hash(key):
            return server
    return node.ring[0][1]

def request_owner(node, request, key):
    reply(request, owner(node, key) if node.ring else None)
