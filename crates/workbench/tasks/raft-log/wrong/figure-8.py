# Commits an entry of an earlier term by counting its copies.
# Breaks: one-entry-per-index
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
    commit_up_to(node, on_majority)
    if sent_from != node.next[sender] < len(log):
        replicate(node, sender)
