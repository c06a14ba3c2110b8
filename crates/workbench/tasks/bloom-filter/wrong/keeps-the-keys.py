# Every answer is right, but this is a set.
# Breaks: stays-small
def on_start(node):
    node.added = set()

def request_add(node, request, key):
    node.added.add(key)
    reply(request)

def request_contains(node, request, key):
    reply(request, key in node.added)
