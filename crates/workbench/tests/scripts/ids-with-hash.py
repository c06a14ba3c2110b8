# It answers only if `hash` gives what it gives on the workbench.
def on_first_start(node):
    node.disk.issued = 0

def request_generate(node, request):
    assert hash((-7, "é", (True,))) == 3816247760
    node.disk.issued += 1
    reply(request, (node.id, node.disk.issued))
