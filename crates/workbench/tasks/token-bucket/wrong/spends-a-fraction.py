# Any part of a token lets a request pass.
# Breaks: within-the-limit
BURST = 4
TOKEN_MS = 400

def on_start(node):
    node.tokens = {}
    node.last = {}

def request_take(node, request, client):
    if client not in node.tokens:
        node.tokens[client] = BURST
        node.last[client] = now()
    gained = (now() - node.last[client]) / TOKEN_MS
    node.tokens[client] = min(BURST, node.tokens[client] + gained)
    node.last[client] = now()
    if node.tokens[client] > 0:
        node.tokens[client] -= 1
        reply(request, True)
    else:
        reply(request, False)
