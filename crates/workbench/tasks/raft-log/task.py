FORMAT = 1
TITLE = "Replicated log"

BRIEF = """
Clients append values at any node. Put them into one log, and answer each with the index of its entry,
from 1. A value may get into the log more than once.

When a node knows that an entry will stay at its index for good, it announces that with
`committed(index, entry)`. The entry is a client's value, or `None` for one of your own. Every node must
get to announce each entry that a client was told of. Announcing one again does no harm.

That must work while one node is down. Messages get lost, arrive twice, and arrive late, and nodes crash
and come back. There are three to five nodes, numbered from 0 to `node.count - 1`.

A message takes 20 to 40 ms, but a fault can hold it back for minutes. Once the faults have ended, you have
10 s to answer each request and to announce its entry everywhere, and longer with more nodes or after a long fault.
"""

HINTS = [
    """Elect a leader for each term, as in the task Election, and let only the leader add entries.
    The other nodes send their clients' values to it, again and again.""",
    """Store each entry with the term in which it was made. Vote only for a candidate whose last entry
    has a higher term than yours, or the same term and at least your index.""",
    """Send entries along with the index and the term of the one before them. A follower that lacks that
    one refuses, and the leader goes further back. It removes entries only where they conflict.""",
    """An entry of the leader's own term is committed once a majority has it, and so are all before it.
    An older entry is not, however many nodes have it. So begin each term with an entry of your own.""",
    """The term, the vote, and the log must survive a crash.""",
]

NODES = (3, 3, 5)
FAULTS = ("crashes", "loss", "copies", "reordering")
MAJORITY = True

REQUESTS = [
    {
        "name": "append",
        "arguments": [("value", 1, 999)],
        "help": "Commit the value, and answer with the index of its entry.",
    },
]
ANNOUNCEMENTS = {"committed": ["index", "entry"]}
CLIENTS = [[(0, "append", 7)], [(1, "append", 8)]]


def invariant_one_entry_per_index(announced):
    """All nodes commit the same entry at an index."""
    first = {}
    for one in announced:
        index = one["index"]
        assert isinstance(index, int) and index > 0, f"node {one['node']} committed at {index!r}, which is no index"
        other = first.setdefault(index, one)
        assert other["entry"] == one["entry"], (
            f"at index {index}, node {other['node']} committed {other['entry']!r}, "
            f"and node {one['node']} committed {one['entry']!r}"
        )


def invariant_nothing_invented(history, announced):
    """An entry is `None`, or a value that a client appended."""
    values = [None] + [one["arguments"][0] for one in history]
    for one in announced:
        assert one["entry"] in values, f"node {one['node']} committed {one['entry']!r}, which nobody appended"


def invariant_answers_are_committed(history, announced):
    """A client is told an index only once its value is committed there."""
    entries = [(one["index"], one["entry"]) for one in announced]
    for one in history:
        index, (value,) = one["answer"], one["arguments"]
        assert not one["answered"] or (index, value) in entries, (
            f"node {one['node']} answered append({value}) with {index!r}, but no node has committed it there"
        )


def eventually_everyone_commits(history, announced, nodes):
    """Every node commits each entry that a client was told of."""
    known = {(one["node"], str(one["index"])) for one in announced}
    for one in history:
        for node in range(nodes if one["answered"] else 0):
            assert (node, str(one["answer"])) in known, f"node {node} has not committed the entry at {one['answer']!r}"


STARTER = """
# Node 0 leads for good, and commits without asking anybody.
def on_first_start(node):
    node.disk.log = []

def request_append(node, request, value):
    send(0, "submit", request=request, value=value)

def on_submit(node, sender, request, value):
    node.disk.log.append(value)
    index = len(node.disk.log)
    send_all("commit", index=index, value=value, request=request, origin=sender)

def on_commit(node, sender, index, value, request, origin):
    committed(index, value)
    if node.id == origin:
        reply(request, index)
"""

SOLUTION = """
BATCH = 20  # entries in one message

def on_first_start(node):
    node.disk.term = 0
    node.disk.vote = None
    node.disk.log = []  # of (term, command); a leader's first has no command

def on_start(node):
    node.role = "follower"
    node.commit = 0  # how many entries are known to be committed
    node.waiting = {}  # the command of each open request
    set_timer("election", 400, 800)

# Clients.

def request_append(node, request, value):
    submit(node, request, value)

def submit(node, request, command):
    node.waiting[request] = (request, command)
    timer_forward(node)

def timer_forward(node):
    for command in node.waiting.values():
        send_all("submit", command=command)
        set_timer("forward", 500)

def on_submit(node, sender, command):
    if node.role == "leader" and (node.disk.term, command) not in node.disk.log:
        node.disk.log.append((node.disk.term, command))
        timer_heartbeat(node)

def commit_up_to(node, count):
    while node.commit < count:
        command = node.disk.log[node.commit][1]
        node.commit += 1
        apply(node, command)

def apply(node, command):
    request, value = command or (None, None)
    committed(node.commit, value)
    if node.waiting.pop(request, None):
        reply(request, node.commit)

# Elections.

def see_term(node, term):
    if term > node.disk.term:
        node.disk.term, node.disk.vote = term, None
        node.role = "follower"

def last_entry(node):
    log = node.disk.log
    return (log[-1][0] if log else 0, len(log))

def timer_election(node):
    set_timer("election", 400, 800)
    if node.role != "leader":
        see_term(node, node.disk.term + 1)
        node.role, node.disk.vote, node.votes = "candidate", node.id, {node.id}
        send_all("ask", term=node.disk.term, last=last_entry(node))

def on_ask(node, sender, term, last):
    see_term(node, term)
    is_free = node.disk.vote in (None, sender)
    if term == node.disk.term and is_free and last >= last_entry(node):
        node.disk.vote = sender
        set_timer("election", 400, 800)
        send(sender, "vote", term=term)

def on_vote(node, sender, term):
    if node.role == "candidate" and term == node.disk.term:
        node.votes.add(sender)
        if 2 * len(node.votes) > node.count:
            node.role = "leader"
            node.next = [len(node.disk.log)] * node.count
            node.stored = [0] * node.count
            node.disk.log.append((term, None))
            timer_heartbeat(node)

# Replication.

def timer_heartbeat(node):
    if node.role == "leader":
        for peer in range(node.count):
            if peer != node.id:
                replicate(node, peer)
        set_timer("heartbeat", 200)

def replicate(node, peer):
    log, start = node.disk.log, node.next[peer]
    before = log[start - 1][0] if start else 0
    send(peer, "append", term=node.disk.term, start=start, before=before,
         entries=log[start:start + BATCH], commit=node.commit)

def on_append(node, sender, term, start, before, entries, commit):
    see_term(node, term)
    log = node.disk.log
    if term < node.disk.term:
        return send(sender, "appended", term=node.disk.term, stored=None)
    node.role = "follower"
    set_timer("election", 400, 800)
    if start > len(log) or (start and log[start - 1][0] != before):
        return send(sender, "appended", term=term, stored=None)
    # Only a conflict removes entries: this message may be an old one.
    for index, entry in enumerate(entries, start):
        if log[index:index + 1] != [entry]:
            log[index:] = [entry]
    commit_up_to(node, min(commit, start + len(entries)))
    send(sender, "appended", term=term, stored=start + len(entries))

def on_appended(node, sender, term, stored):
    see_term(node, term)
    if node.role != "leader" or term != node.disk.term:
        return
    log, sent_from = node.disk.log, node.next[sender]
    node.next[sender] = node.stored[sender] = max(node.stored[sender], stored or 0)
    node.stored[node.id] = len(log)
    on_majority = sorted(node.stored)[(node.count - 1) // 2]
    # An entry of an earlier term is committed only along with one of this term.
    if on_majority and log[on_majority - 1][0] == term:
        commit_up_to(node, on_majority)
    if sent_from != node.next[sender] < len(log):
        replicate(node, sender)
"""
