# The pseudocode of lesson 19, line by line. The task has no neutral or slow results.
N, M, F, P = 3, 3, 1.0, 1

def on_start(node):
    node.state = "closed"
    node.epoch = 0
    node.window = []
    node.permits = 0
    node.pending = {}

def admit(node):
    if node.state == "open":
        return False
    if node.state == "half-open":
        if node.permits == 0:
            return False
        node.permits -= 1
    return True

def record(node, call, result):
    if call["epoch"] != node.epoch:
        return
    if node.state == "open":
        return
    node.window.append(result)
    if node.state == "closed":
        node.window = node.window[-N:]
    bad = node.window.count("failed") / len(node.window) >= F
    if node.state == "closed":
        if len(node.window) < M:
            return
        if bad:
            enter(node, "open")
    elif len(node.window) >= min(M, P):
        enter(node, "open" if bad else "closed")

def timer_open(node):
    enter(node, "half-open")

def enter(node, s):
    node.state = s
    node.epoch += 1
    node.window = []
    if s == "open":
        set_timer("open", 1000)
    if s == "half-open":
        node.permits = P

def request_admit(node, request, call):
    if not admit(node):
        reply(request, False)
        return
    node.pending[call] = {"epoch": node.epoch}
    reply(request, True)

def request_result(node, request, call, ok):
    if call in node.pending:
        record(node, node.pending.pop(call), "succeeded" if ok else "failed")
    reply(request)
