FORMAT = 2
TITLE = "Cooldown"
BRIEF = "Send an alert, unless you have sent one in the last second."
NODES = 1
FAULTS = ("crashes",)
CLOCK = "steady"
RUNS = 10
REQUESTS = [{"name": "alert", "due": "at once", "help": "Answer with whether you send it."}]
CLIENTS = [[(0, "alert"), (0, "alert")]]

def workload(run):
    for _ in range(20):
        wait(choose(800))
        ask(0, "alert")
        if choose(5) == 0:
            crash(0)

def invariant_one_a_second(history):
    """An alert is sent exactly if none was in the last second."""
    sent_ms = -1000
    for one in history:
        gap_ms = one["asked_ms"] - sent_ms
        assert one["answer"] == (gap_ms >= 1000), f"{one['answer']} is wrong after {gap_ms} ms"
        if one["answer"]:
            sent_ms = one["asked_ms"]

STARTER = """
def on_start(node):
    node.next = 0

def request_alert(node, request):
    reply(request, now() >= node.next)
    if now() >= node.next:
        node.next = now() + 1000
"""
