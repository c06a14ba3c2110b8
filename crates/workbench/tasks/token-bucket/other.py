# GCRA: for each client, only the time at which its bucket will be full again.
BURST = 4
TOKEN_MS = 400

def on_start(node):
    node.full_at = {}

def request_take(node, request, client):
    full_at = max(node.full_at.get(client, 0), now()) + TOKEN_MS
    passes = full_at - now() <= BURST * TOKEN_MS
    if passes:
        node.full_at[client] = full_at
    reply(request, passes)
