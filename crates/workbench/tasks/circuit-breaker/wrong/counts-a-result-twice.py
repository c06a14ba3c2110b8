# A call stays pending after its result.
# Breaks: lets-calls-through
FAILURES = 3
OPEN_MS = 1000

def on_start(node):
    node.epoch = 0
    node.pending = {}
    enter(node, "closed")

def enter(node, state):
    node.role = state
    node.epoch += 1
    node.window = []
    if state == "open":
        set_timer("wait", OPEN_MS)
    if state == "half-open":
        node.permits = 1

def timer_wait(node):
    enter(node, "half-open")

def admit(node):
    if node.role == "open":
        return False
    if node.role == "half-open":
        if node.permits == 0:
            return False
        node.permits -= 1
    return True

def record(node, epoch, ok):
    if epoch != node.epoch:
        return
    node.window = (node.window + [ok])[-FAILURES:]
    bad = not any(node.window)
    if node.role == "half-open":
        enter(node, "open" if bad else "closed")
    elif len(node.window) >= FAILURES and bad:
        enter(node, "open")

def request_admit(node, request, call):
    is_admitted = admit(node)
    if is_admitted:
        node.pending[call] = node.epoch
    reply(request, is_admitted)

def request_result(node, request, call, ok):
    if call in node.pending:
        record(node, node.pending[call], ok)
    reply(request)
