# The bucket is filled at the start of each window, and not in between.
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
    window_ms = BURST * TOKEN_MS
    gained = BURST * (now() // window_ms - node.last[client] // window_ms)
    node.tokens[client] = min(BURST, node.tokens[client] + gained)
    node.last[client] = now()
    if node.tokens[client] >= 1:
        node.tokens[client] -= 1
        reply(request, True)
    else:
        reply(request, False)
