# Rendezvous hashing: each server draws a lot for the key, and the highest wins.
def on_start(node):
    node.servers = set()

def request_join(node, request, server):
    node.servers.add(server)
    reply(request)

def request_leave(node, request, server):
    node.servers.discard(server)
    reply(request)

def request_owner(node, request, key):
    lots = [(hash((server, key)), server) for server in node.servers]
    reply(request, max(lots)[1] if lots else None)
