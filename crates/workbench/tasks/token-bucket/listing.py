# The pseudocode of lesson 18, line by line.
R = 1 / 400
B = 4

def on_start(node):
    node.now = now()
    node.clients = {}

def request_take(node, request, client):
    node.now = max(node.now, now())
    own = node.clients.setdefault(client, {"tokens": B, "last": node.now})
    own["tokens"] = own["tokens"] + R * max(0, node.now - own["last"])
    own["tokens"] = min(own["tokens"], B)
    own["last"] = node.now
    if own["tokens"] >= 1:
        own["tokens"] -= 1
        reply(request, True)
    else:
        reply(request, False)
