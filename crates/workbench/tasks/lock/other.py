# Each lease runs its full time. The storage takes a write only from its latest reader.
def on_start(node):
    node.queue = []
    node.token = 0
    node.value = 0
    node.reader = 0

def request_increment(node, request):
    send(0, "acquire", request=request)

def on_acquire(node, sender, request):
    node.queue.append((sender, request))
    if len(node.queue) == 1:
        grant(node)

def grant(node):
    (worker, request), *_ = node.queue
    node.token += 1
    send(worker, "granted", request=request, token=node.token)
    set_timer("lease", 150)

def timer_lease(node):
    del node.queue[0]
    if node.queue:
        grant(node)

def on_granted(node, sender, request, token):
    send(0, "get", request=request, token=token)

def on_get(node, sender, request, token):
    node.reader = token
    send(sender, "got", request=request, token=token, value=node.value)

def on_got(node, sender, request, token, value):
    send(0, "put", request=request, token=token, value=value + 1)

def on_put(node, sender, request, token, value):
    if token == node.reader:
        node.value = value
        send(sender, "stored", request=request, value=value)
    else:
        send(sender, "rejected", request=request)

def on_stored(node, sender, request, value):
    reply(request, value)

def on_rejected(node, sender, request):
    request_increment(node, request)
