# A post names the posts that it may answer.
from dataclasses import dataclass

@dataclass(frozen=True)
class Post:
    name: str
    after: tuple[str, ...]

def on_start(node):
    node.wall = []
    node.held: set[Post] = set()

def request_post(node, request, message):
    send_all("post", post=Post(message, tuple(node.wall)))
    node.wall.append(message)
    reply(request, node.wall)

def on_post(node, sender, post):
    if sender != node.id:
        node.held.add(post)
    while ready := [one for one in node.held if set(one.after) <= set(node.wall)]:
        node.wall += [one.name for one in ready]
        node.held -= set(ready)

def request_read(node, request):
    reply(request, node.wall)
