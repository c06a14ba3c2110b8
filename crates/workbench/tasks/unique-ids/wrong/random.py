# Wrong: a collision is unlikely, not impossible.
# Breaks: no-id-twice

def request_generate(node, request):
    reply(request, (node.id, choose(1000)))
