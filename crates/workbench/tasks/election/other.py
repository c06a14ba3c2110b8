# Each node has terms of its own, and a refusal tells a candidate how high it must go.
from dataclasses import dataclass, field

@dataclass
class Campaign:
    request: object
    term: int
    votes: set[int] = field(default_factory=set)

def on_first_start(node):
    node.disk.highest = 0

def on_start(node):
    node.campaign = None

def request_campaign(node, request):
    node.disk.highest += node.count - node.disk.highest % node.count + node.id
    node.campaign = Campaign(request, node.disk.highest)
    send_all("ask", term=node.disk.highest)
    set_timer("again", 200, 500)

def timer_again(node):
    if node.campaign:
        request_campaign(node, node.campaign.request)

def on_ask(node, sender, term):
    if term >= node.disk.highest:
        node.disk.highest = term
    send(sender, "answer", term=term, highest=node.disk.highest)

def on_answer(node, sender, term, highest):
    match node.campaign:
        case Campaign(request, own, votes) if own == term and highest == term:
            votes.add(sender)
            if len(votes) > node.count / 2:
                reply(request, term)
                node.campaign = None
    node.disk.highest = max(node.disk.highest, highest)
