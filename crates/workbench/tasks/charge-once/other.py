# The bank keeps a list of orders, and shops back off without a cap.
from collections import defaultdict

def on_first_start(node):
    node.disk.orders: list[int] = []

def on_start(node):
    node.asking = defaultdict(list)  # requests, by order

def request_pay(node, request, order):
    node.asking[order].append(request)
    node.wait = 100
    timer_again(node)

def timer_again(node):
    node.wait *= 1.5
    for order in node.asking:
        send(0, "charge", order=order)
        set_timer("again", int(min(node.wait, 1e9)))

def on_charge(node, sender, order):
    if order not in node.disk.orders:
        node.disk.orders.append(order)
    send(sender, "receipt", order=order, number=node.disk.orders.index(order) + 1)

def on_receipt(node, sender, order, number):
    for request in node.asking.pop(order, []):
        reply(request, number)
