# Either node takes writes, and stores a value once the other has.
def on_first_start(node):
    node.disk.values = set()

def on_start(node):
    node.open = {}

def request_write(node, request, value):
    node.open[request] = value
    timer_again(node)

def timer_again(node):
    if node.open:
        send(1 - node.id, "store", writes=node.open)
        set_timer("again", 250)

def on_store(node, sender, writes):
    node.disk.values.update(writes.values())
    send(sender, "stored", requests=[*writes])

def on_stored(node, sender, requests):
    for request in requests:
        try:
            node.disk.values.add(node.open.pop(request))
        except KeyError:
            continue
        reply(request)

def request_read(node, request):
    reply(request, node.disk.values)
