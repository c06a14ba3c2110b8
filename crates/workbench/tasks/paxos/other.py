# Proposers count their rounds on the disk, and learn of higher ones from refusals.
from dataclasses import dataclass, field
from typing import Optional

@dataclass(frozen=True, order=True)
class Ballot:
    round: int
    proposer: int

@dataclass
class Attempt:
    request: object
    value: int
    ballot: Ballot
    promises: dict = field(default_factory=dict)
    accepts: set = field(default_factory=set)

def on_first_start(node):
    node.disk.round = 0
    node.disk.promised = Ballot(0, 0)
    node.disk.accepted = (Ballot(0, 0), None)

def on_start(node):
    node.attempt: Optional[Attempt] = None

def request_propose(node, request, value):
    node.disk.round += 1
    node.attempt = Attempt(request, value, Ballot(node.disk.round, node.id))
    send_all("prepare", ballot=node.attempt.ballot)
    set_timer("again", 300, 700)

def timer_again(node):
    if attempt := node.attempt:
        request_propose(node, attempt.request, attempt.value)

def admits(node, sender, ballot) -> bool:
    if ballot < node.disk.promised:
        send(sender, "refused", round=node.disk.promised.round)
        return False
    node.disk.promised = ballot
    return True

def on_prepare(node, sender, ballot):
    if admits(node, sender, ballot):
        send(sender, "promise", ballot=ballot, accepted=node.disk.accepted)

def on_accept(node, sender, ballot, value):
    if admits(node, sender, ballot):
        node.disk.accepted = (ballot, value)
        send(sender, "accepted", ballot=ballot)

def on_refused(node, sender, round):
    node.disk.round = max(node.disk.round, round)

def on_promise(node, sender, ballot, accepted):
    attempt = node.attempt
    if attempt and attempt.ballot == ballot and len(attempt.promises) <= node.count / 2:
        attempt.promises[sender] = accepted
        if len(attempt.promises) > node.count / 2:
            attempt.value = max(attempt.promises.values())[1] or attempt.value
            send_all("accept", ballot=ballot, value=attempt.value)

def on_accepted(node, sender, ballot):
    attempt = node.attempt
    if attempt and attempt.ballot == ballot:
        attempt.accepts.add(sender)
        if len(attempt.accepts) > node.count / 2:
            reply(attempt.request, attempt.value)
            node.attempt = None
