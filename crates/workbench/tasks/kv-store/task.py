FORMAT = 1
TITLE = "Key-value store"

BRIEF = """
Build a store on top of your replicated log. Clients ask any node to `read` a key, to `write` it, or to
`cas` it: to compare its value with `old`, and if they are equal, set it to `new`. Every key is 0 at first.
The store must look like a single copy, in which each request takes effect exactly once.

Begin with your script for the log, without its `request_append`. It may go on calling `committed`, but nothing looks at that here.

The store must answer while one node is down. Messages get lost, arrive twice, and arrive late, and nodes
crash and come back. There are three to five nodes, numbered from 0 to `node.count - 1`.

A message takes 20 to 40 ms, but a fault can hold it back for minutes. Once the faults have ended, you have
10 s to answer each request, and longer with more nodes or after a long fault.
"""

HINTS = [
    """Put each request into the log as a command. Every node applies the committed commands in order, and
    the node that was asked answers when it applies that one.""",
    """A leader may have been deposed without knowing it, so its own copy may be old. The simplest cure is
    to put reads into the log too.""",
    """A command that is sent again can get into the log twice. Let it carry its request, and apply only
    the first entry for each.""",
]

NODES = (3, 3, 5)
FAULTS = ("crashes", "loss", "copies", "reordering")
MAJORITY = True

KEY = ("key", 0, 1)
REQUESTS = [
    {"name": "write", "arguments": [KEY, ("value", 1, 3)], "help": "Set the key, and answer with anything."},
    {
        "name": "cas",
        "arguments": [KEY, ("old", 0, 3), ("new", 1, 3)],
        "help": "If the key has the old value, set it to the new one and answer True. Otherwise answer False.",
    },
    {"name": "read", "arguments": [KEY], "help": "Answer with the key's value."},
]
ANNOUNCEMENTS = {"committed": ["index", "entry"]}
CLIENTS = [[(0, "write", 0, 1), (0, "read", 0)], [(1, "cas", 0, 1, 2)]]


def told(one):
    asked = f"{one['request']}({', '.join(str(number) for number in one['arguments'])})"
    if one["request"] == "write" or not one["answered"]:
        return asked if one["answered"] else f"{asked} is open"
    return f"{asked} = {one['answer']!r}"


def invariant_linearizable(history):
    """Each request seems to take effect at one moment between its asking and its answer."""
    for key in range(KEY[1], KEY[2] + 1):
        own = [one for one in history if one["arguments"][0] == key]
        assert linearizable(own), "no order of the requests explains this: " + "; ".join(told(one) for one in own[-8:])


STARTER = """
# Node 0 has the only copy. Replace that with your log.
def on_first_start(node):
    node.disk.values = {}

def request_write(node, request, key, value):
    send(0, "command", request=request, key=key, old=None, new=value)

def request_cas(node, request, key, old, new):
    send(0, "command", request=request, key=key, old=old, new=new)

def request_read(node, request, key):
    send(0, "command", request=request, key=key, old=None, new=None)

def on_command(node, sender, request, key, old, new):
    answer = node.disk.values.get(key, 0)
    if old is not None:
        answer = answer == old
    if new is not None and answer is not False:
        node.disk.values[key] = new
    send(sender, "answer", request=request, answer=answer)

def on_answer(node, sender, request, answer):
    reply(request, answer)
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
    node.values = {}
    node.applied = set()  # requests
    set_timer("election", 400, 800)

# Clients.

def request_write(node, request, key, value):
    submit(node, request, ("write", key, value))

def request_cas(node, request, key, old, new):
    submit(node, request, ("cas", key, old, new))

# A read goes through the log too: a leader may have been deposed without knowing it.
def request_read(node, request, key):
    submit(node, request, ("read", key))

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
    # A command that is sent again can get into the log twice.
    if command is None or command[0] in node.applied:
        return
    request, (kind, key, *arguments) = command
    node.applied.add(request)
    answer = node.values.get(key, 0)
    if kind == "cas":
        answer = answer == arguments[0]
    if kind == "write" or answer is True:
        node.values[key] = arguments[-1]
    if node.waiting.pop(request, None):
        reply(request, answer)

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
