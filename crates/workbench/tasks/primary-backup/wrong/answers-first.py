# Wrong: the backup may not have the value yet.
# Breaks: no-write-lost

PRIMARY = 0
BACKUP = 1

def on_first_start(node):
    node.disk.values = set()

def on_start(node):
    node.waiting = {}  # the value of each open request

def request_write(node, request, value):
    if node.id != PRIMARY:
        refuse(request)
        return
    node.disk.values.add(value)
    node.waiting[request] = value
    timer_resend(node)
    reply(request)

def timer_resend(node):
    for request, value in node.waiting.items():
        send(BACKUP, "copy", request=request, value=value)
        set_timer("resend", 300)

def on_copy(node, sender, request, value):
    node.disk.values.add(value)
    send(sender, "copied", request=request)

def on_copied(node, sender, request):
    node.waiting.pop(request, None)

def request_read(node, request):
    reply(request, node.disk.values)
