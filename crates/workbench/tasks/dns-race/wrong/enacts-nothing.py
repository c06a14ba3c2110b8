# Every plan is turned away, so plan 0 stays live.
# Breaks: never-older

DNS = 0

def on_start(node):
    node.live = 0
    node.plans = {0}

def request_enact(node, request, plan):
    reply(request)

def on_write(node, sender, plan, request):
    if plan > node.live:
        node.plans.add(plan)
        node.live = plan
    send(sender, "written", plan=plan, request=request)

def on_written(node, sender, plan, request):
    send(DNS, "clean", plan=plan, request=request)

def on_clean(node, sender, plan, request):
    node.plans = {one for one in node.plans if one >= plan}
    send(sender, "done", answer=None, request=request)

def request_resolve(node, request):
    send(DNS, "read", request=request)

def on_read(node, sender, request):
    send(sender, "done", answer=(node.live, node.plans), request=request)

def on_done(node, sender, answer, request):
    reply(request, answer)
