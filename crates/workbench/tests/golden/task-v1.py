FORMAT = 1
TITLE = "Tickets"
BRIEF = """
Hand out tickets that all differ.

Announce each with `issued(ticket)` before a client is told of it.
"""
HINTS = ["A crash erases all but `node.disk`."]
NODES = (2, 3, 4)
FAULTS = ("crashes",)
REQUESTS = [{"name": "take", "due": "at once", "help": "Answer with a new ticket."}]
ANNOUNCEMENTS = {"issued": ["ticket"]}
CLIENTS = [[(0, "take"), (0, "take")], [(1, "take")]]


def invariant_no_ticket_twice(history):
    """No two clients get the same ticket."""
    tickets = [one["answer"] for one in history if one["answered"]]
    for ticket in tickets:
        assert tickets.count(ticket) == 1, f"two clients got {ticket}"


def invariant_tickets_are_issued(history, announced):
    """A client gets only a ticket that was announced."""
    issued = [one["ticket"] for one in announced]
    return all(one["answer"] in issued for one in history if one["answered"])


STARTER = """
def on_start(node):
    node.taken = 0

def request_take(node, request):
    node.taken += 1
    issued((node.id, node.taken))
    reply(request, (node.id, node.taken))
"""
