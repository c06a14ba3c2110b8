# Sends the whole tail that a follower lacks, and goes back entry by entry.
"""Raft, after Figure 2 of the paper."""
from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import Any, Optional

ELECTION_MIN, ELECTION_MAX = 300, 600
HEARTBEAT = 100
RETRY = 400


class Role(Enum):
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"


@dataclass(frozen=True)
class Entry:
    term: int
    command: Optional[Any] = None
    request: Optional[Any] = None


def debug(node, text):
    print(f"[{node.id} t{node.disk.current_term}]", text)


def peers(node) -> list[int]:
    return [p for p in range(node.count) if p != node.id]


def majority(node) -> int:
    return node.count // 2 + 1


def last_index(node) -> int:
    return len(node.disk.log) - 1


def reset_election_timer(node):
    set_timer("election", ELECTION_MIN, ELECTION_MAX)


def on_first_start(node):
    node.disk.current_term = 0
    node.disk.voted_for = None
    node.disk.log = [Entry(0)]  # a sentinel, so that indexes begin at 1


def on_start(node):
    node.role = Role.FOLLOWER
    node.leader_id = None
    node.commit_index = 0
    node.last_applied = 0
    node.votes = set()
    node.next_index = {}
    node.match_index = {p: 0 for p in peers(node)}
    node.pending = {}
    reset_election_timer(node)


def step_down(node, term):
    if term > node.disk.current_term:
        node.disk.current_term = term
        node.disk.voted_for = None
        node.leader_id = None
    if node.role is Role.LEADER:
        cancel_timer("heartbeat")
        reset_election_timer(node)
    node.role = Role.FOLLOWER


# ---- elections ----

def timer_election(node):
    node.role = Role.CANDIDATE
    node.leader_id = None
    node.disk.current_term += 1
    node.disk.voted_for = node.id
    node.votes = {node.id}
    reset_election_timer(node)
    for p in peers(node):
        send(p, "request_vote", term=node.disk.current_term,
             last_log_index=last_index(node), last_log_term=node.disk.log[-1].term)


def up_to_date(node, last_log_index, last_log_term):
    return (last_log_term, last_log_index) >= (node.disk.log[-1].term, last_index(node))


def on_request_vote(node, sender, term, last_log_index, last_log_term):
    if term > node.disk.current_term:
        step_down(node, term)
    granted = (term == node.disk.current_term
               and node.disk.voted_for in (None, sender)
               and up_to_date(node, last_log_index, last_log_term))
    if granted:
        node.disk.voted_for = sender
        reset_election_timer(node)
    send(sender, "vote_reply", term=node.disk.current_term, granted=granted)


def on_vote_reply(node, sender, term, granted):
    if term > node.disk.current_term:
        step_down(node, term)
    if node.role is not Role.CANDIDATE or term != node.disk.current_term:
        return
    if granted:
        node.votes.add(sender)
        if len(node.votes) >= majority(node):
            become_leader(node)


def become_leader(node):
    debug(node, "elected")
    node.role = Role.LEADER
    node.leader_id = node.id
    cancel_timer("election")
    node.next_index = {p: last_index(node) + 1 for p in peers(node)}
    node.match_index = {p: 0 for p in peers(node)}
    node.disk.log.append(Entry(node.disk.current_term))
    timer_heartbeat(node)


# ---- replication ----

def timer_heartbeat(node):
    for p in peers(node):
        send_entries(node, p)
    set_timer("heartbeat", HEARTBEAT)


def send_entries(node, p):
    prev = node.next_index[p] - 1
    send(p, "append_entries", term=node.disk.current_term, prev_index=prev,
         prev_term=node.disk.log[prev].term, entries=node.disk.log[prev + 1:],
         leader_commit=node.commit_index)


def respond(node, to, success, index):
    send(to, "append_reply", term=node.disk.current_term, success=success, index=index)


def on_append_entries(node, sender, term, prev_index, prev_term, entries, leader_commit):
    if term < node.disk.current_term:
        respond(node, sender, False, prev_index)
        return
    step_down(node, term)
    node.leader_id = sender
    reset_election_timer(node)
    log = node.disk.log
    if prev_index >= len(log) or log[prev_index].term != prev_term:
        respond(node, sender, False, prev_index)
        return
    for i, entry in enumerate(entries, start=prev_index + 1):
        if i < len(log) and log[i].term != entry.term:
            del log[i:]
        if i >= len(log):
            log.append(entry)
    last_new = prev_index + len(entries)
    node.commit_index = max(node.commit_index, min(leader_commit, last_new))
    apply_committed(node)
    respond(node, sender, True, last_new)


def on_append_reply(node, sender, term, success, index):
    if term > node.disk.current_term:
        step_down(node, term)
    if node.role is not Role.LEADER or term != node.disk.current_term:
        return
    if success:
        node.match_index[sender] = max(node.match_index[sender], index)
        node.next_index[sender] = node.match_index[sender] + 1
        advance_commit(node)
    elif index == node.next_index[sender] - 1 and index > 0:
        node.next_index[sender] -= 1
        send_entries(node, sender)


def advance_commit(node):
    for n in range(last_index(node), node.commit_index, -1):
        copies = 1 + sum(m >= n for m in node.match_index.values())
        if copies >= majority(node) and node.disk.log[n].term == node.disk.current_term:
            node.commit_index = n
            break
    apply_committed(node)


# ---- clients ----

def submit(node, request, command):
    node.pending[request] = command
    timer_retry(node)


def timer_retry(node):
    if node.leader_id is not None:
        for request, command in node.pending.items():
            send(node.leader_id, "forward", request=request, command=command)
    if node.pending:
        set_timer("retry", RETRY)


def on_forward(node, sender, request, command):
    if node.role is not Role.LEADER:
        return
    if any(e.request == request for e in node.disk.log):
        return
    node.disk.log.append(Entry(node.disk.current_term, command, request))
    timer_heartbeat(node)


def apply_committed(node):
    while node.last_applied < node.commit_index:
        node.last_applied += 1
        apply(node, node.last_applied, node.disk.log[node.last_applied])


def request_append(node, request, value):
    submit(node, request, value)


def apply(node, index, entry):
    committed(index, entry.command)
    if entry.request in node.pending:
        del node.pending[entry.request]
        reply(entry.request, index)
