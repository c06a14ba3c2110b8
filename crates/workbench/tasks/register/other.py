# One record for each request. A write's stamp ends with the request, so no two are the same.
from dataclasses import dataclass, field

@dataclass
class Operation:
    value: int | None
    copies: dict = field(default_factory=dict)
    stored: set = field(default_factory=set)

def on_first_start(node):
    node.disk.copy = ((0,), 0)  # (stamp, value)

def on_start(node):
    node.open = {}

def request_read(node, request):
    request_write(node, request, None)

def request_write(node, request, value):
    node.open[request] = Operation(value)
    send_all("ask", request=request)

def on_ask(node, sender, request):
    send(sender, "tell", request=request, copy=node.disk.copy)

def on_tell(node, sender, request, copy):
    if not (one := node.open.get(request)) or len(one.copies) > node.count / 2:
        return
    one.copies[sender] = copy
    if len(one.copies) > node.count / 2:
        stamp, value = max(one.copies.values())
        if one.value is not None:
            stamp, value = (stamp[0] + 1, request), one.value
        one.value = value
        send_all("store", request=request, copy=(stamp, value))

def on_store(node, sender, request, copy):
    node.disk.copy = max(node.disk.copy, copy)
    send(sender, "stored", request=request)

def on_stored(node, sender, request):
    if one := node.open.get(request):
        one.stored.add(sender)
        if len(one.stored) > node.count / 2:
            reply(request, node.open.pop(request).value)
