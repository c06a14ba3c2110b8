# Reserves ids in blocks, so that most need no write to the disk.
BLOCK = 10

def on_first_start(node) -> None:
    node.disk.reserved = 0

def on_start(node) -> None:
    node.next = node.disk.reserved

def request_generate(node, request) -> None:
    if node.next >= node.disk.reserved:
        node.disk.reserved += BLOCK
    reply(request, f"{node.id}-{node.next:04d}")
    node.next += 1
