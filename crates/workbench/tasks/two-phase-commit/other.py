# Participants poll. The coordinator aborts at the first no, or after a second.
from enum import Enum

class Outcome(Enum):
    COMMIT = "commit"
    ABORT = "abort"

def on_first_start(node):
    node.disk.votes = []
    node.disk.outcome = None

def on_start(node):
    node.waiting = []
    node.ready = set()
    node.is_late = False

def request_vote(node, request, yes: bool):
    node.disk.votes = (node.disk.votes + [yes])[:1]
    node.waiting.append(request)
    timer_poll(node)

def timer_poll(node):
    if node.waiting:
        send(0, "vote", yes=node.disk.votes[0])
        set_timer("poll", 400)

def on_vote(node, sender, yes):
    if not node.ready:
        set_timer("late", 1000)
    node.ready.add(sender)
    match node.disk.outcome:
        case None if not yes or node.is_late:
            node.disk.outcome = Outcome.ABORT
        case None if len(node.ready) == node.count:
            node.disk.outcome = Outcome.COMMIT
    if node.disk.outcome is not None:
        send(sender, "outcome", outcome=node.disk.outcome)

def timer_late(node):
    node.is_late = True

def on_outcome(node, sender, outcome):
    while node.waiting:
        reply(node.waiting.pop(), outcome.value)
