# Each request throws away the part of a token that has dripped in.
# Breaks: no-token-withheld
BURST = 4
TOKEN_MS = 400

def on_start(node):
    node.tokens = {}
    node.last = {}

def request_take(node, request, client):
    if client not in node.tokens:
        node.tokens[client] = BURST
        node.last[client] = now()
    gained = (now() - node.last[client]) // TOKEN_MS
    node.tokens[client] = min(BURST, node.tokens[client] + gained)
    node.last[client] = now()
    if node.tokens[client] >= 1:
        node.tokens[client] -= 1
        reply(request, True)
    else:
        reply(request, False)
