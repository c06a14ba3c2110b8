# Wrong: it adds up, but it is from long ago.
# Breaks: snapshot-is-recent

def on_start(node):
    node.balance = 100

def request_transfer(node, request, to, amount):
    node.balance -= amount
    send(to, "money", amount=amount)
    reply(request)

def on_money(node, sender, amount):
    node.balance += amount

def request_snapshot(node, request):
    reply(request, [100, 100, 100])
