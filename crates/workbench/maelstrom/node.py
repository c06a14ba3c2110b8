# Runs the script as a node of Maelstrom: one JSON message a line, on stdin and stdout.
# TASK, ANNOUNCEMENTS, SOURCE, and the names of semantics.py stand above this in the exported file.

import builtins
import collections
import enum
import json
import queue
import random
import sys
import threading
import time
import traceback
from typing import TYPE_CHECKING, Any, Dict, List, Optional, Tuple

if TYPE_CHECKING:
    from semantics import (
        SCRIPT_FILE,
        Disk,
        Node,
        Request,
        SortedSet,
        attributes_of,
        is_object,
        load_script,
        object_with,
        stable_hash,
    )

    TASK: str = ""
    ANNOUNCEMENTS: List[str] = []
    SOURCE: str = ""

Json = Dict[str, Any]

NOT_SUPPORTED, UNAVAILABLE, NO_SUCH_KEY, PRECONDITION_FAILED = 10, 11, 20, 22

# For each task and type of request: the fields that are its arguments, and the field of its answer.
REQUESTS: Dict[str, Dict[str, Tuple[List[str], Optional[str]]]] = {
    "unique-ids": {"generate": ([], "id")},
    "broadcast": {"broadcast": (["message"], None), "read": ([], "messages")},
    "counter": {"add": (["delta"], None), "read": ([], "value")},
    "register": {"write": (["value"], None), "read": ([], "value")},
    "kv-store": {
        "write": (["key", "value"], None),
        "cas": (["key", "from", "to"], None),
        "read": (["key"], "value"),
    },
}
# The tasks in which 0 is the value of a key that was never written.
STORES = ("register", "kv-store")


def pack(value: Any) -> Any:
    """A value as JSON that keeps its types, for another node."""
    if isinstance(value, enum.Enum):
        return {"member": [type(value).__name__, value.name]}
    if value is None or isinstance(value, (int, float, str)):
        return value
    if isinstance(value, Request):
        return {"request": [value.node, value.serial]}
    if is_object(value):
        return {"object": [type(value).__name__, pack(attributes_of(value))]}
    if isinstance(value, tuple) and type(value) is not tuple:
        return {"named": [type(value).__name__, *map(pack, value)]}
    if isinstance(value, collections.deque):
        return {"deque": [list(map(pack, value)), value.maxlen]}
    if isinstance(value, (bytes, bytearray)):
        return {type(value).__name__: list(value)}
    if isinstance(value, dict):
        pairs = [[pack(key), pack(item)] for key, item in value.items()]
        if isinstance(value, collections.defaultdict):
            return {"defaults": [getattr(value.default_factory, "__name__"), pairs]}
        return {"counter" if isinstance(value, collections.Counter) else "dict": pairs}
    if isinstance(value, list):
        return [pack(item) for item in value]
    if isinstance(value, (tuple, set)):
        return {"tuple" if isinstance(value, tuple) else "set": [pack(item) for item in value]}
    raise TypeError(f"a {type(value).__name__} can't be sent")


def unpack(packed: Any, script: Dict[str, Any]) -> Any:
    """The value that `pack` was given. `script` has the top-level names of the script."""
    if isinstance(packed, list):
        return [unpack(item, script) for item in packed]
    if not isinstance(packed, dict):
        return packed
    ((tag, items),) = packed.items()
    items = unpack(items, script)
    if tag == "request":
        return Request(*items)
    if tag == "member":
        return script[items[0]][items[1]]
    if tag == "object":
        return object_with(script[items[0]], items[1])
    if tag == "named":
        return script[items[0]](*items[1:])
    if tag == "deque":
        return collections.deque(*items)
    if tag == "counter":
        return collections.Counter(dict(items))
    if tag == "defaults":
        makers = {**vars(builtins), **vars(collections), **script}
        return collections.defaultdict(makers[items[0]], items[1])
    return {**vars(builtins), "set": SortedSet}[tag](items)


def from_client(value: Any) -> Any:
    """A client's JSON as a value. An array becomes a tuple, which a set can hold."""
    if isinstance(value, list):
        return tuple(map(from_client, value))
    if isinstance(value, dict):
        return {key: from_client(item) for key, item in value.items()}
    return value


def for_client(value: Any) -> Any:
    """A value as plain JSON. A dict whose keys are not all strings becomes an array of pairs."""
    if isinstance(value, dict):
        pairs = [(for_client(key), for_client(item)) for key, item in value.items()]
        return dict(pairs) if all(isinstance(key, str) for key in value) else pairs
    if isinstance(value, (tuple, list, set, collections.deque)):
        return [for_client(item) for item in value]
    return pack(value)


def error(code: int, text: str) -> Json:
    return {"type": "error", "code": code, "text": text}


def log(*values: Any, **options: Any) -> None:
    print(*values, **{**options, "file": sys.stderr, "flush": True})


class Runtime:
    """One process, with an instance of the script for each key of a register, or else just one."""

    def __init__(self) -> None:
        self.inbox: "queue.SimpleQueue[Optional[bytes]]" = queue.SimpleQueue()
        self.outbox: List[Json] = []
        self.before_init: List[Json] = []
        self.names: List[str] = []
        self.index = 0
        # Keys are JSON text. `key` is that of the instance whose handler is running.
        self.instances: Dict[str, Node] = {}
        self.key = ""
        self.deadlines: Dict[Tuple[str, str], float] = {}
        self.unanswered: Dict[Request, Json] = {}
        self.requests_seen = 0
        api = "send send_all reply refuse set_timer cancel_timer choose".split()
        host = {"print": log, "hash": stable_hash, **{one: getattr(self, one) for one in api}}
        host.update({name: lambda *_, **__: None for name in ANNOUNCEMENTS})
        self.script = load_script(SOURCE, host)

    # What a script calls.

    def send(self, to: int, kind: str, /, **fields: Any) -> None:
        if not isinstance(to, int) or not 0 <= to < len(self.names):
            raise ValueError(f"there is no node {to!r}")
        packed = {name: pack(value) for name, value in fields.items()}
        self.post(
            self.names[to],
            {"type": self.handler("on", kind), "instance": self.key, "fields": packed},
        )

    def send_all(self, kind: str, /, **fields: Any) -> None:
        for to in range(len(self.names)):
            self.send(to, kind, **fields)

    def reply(self, request: Request, value: Any = None) -> None:
        asked = self.take(request)
        if asked is None:
            return
        kind = asked["body"]["type"]
        field = REQUESTS[TASK][kind][1]
        if field == "messages":
            value = list(value)
        elif kind == "cas" and value is not True:
            return self.answer(asked, error(PRECONDITION_FAILED, "The key has another value."))
        elif TASK in STORES and field and type(value) is int and value <= 0:
            if value == 0:
                return self.answer(asked, error(NO_SUCH_KEY, "This key was never written."))
            value += 1
        self.answer(asked, {"type": f"{kind}_ok", **({field: for_client(value)} if field else {})})

    def refuse(self, request: Request) -> None:
        asked = self.take(request)
        if asked is not None:
            self.answer(asked, error(UNAVAILABLE, "The script refused this request."))

    def set_timer(self, name: str, ms: int, up_to: Optional[int] = None) -> None:
        seconds = random.uniform(ms, ms if up_to is None else up_to) / 1000
        self.deadlines[self.key, self.handler("timer", name)] = time.monotonic() + seconds

    def cancel_timer(self, name: str) -> None:
        self.deadlines.pop((self.key, self.handler("timer", name)), None)

    def choose(self, n: int) -> int:
        return random.randrange(n)

    # What those rest on.

    def handler(self, prefix: str, name: str) -> str:
        if f"{prefix}_{name}" not in self.script:
            raise NameError(f"the script has no function `{prefix}_{name}`")
        return f"{prefix}_{name}"

    def take(self, request: Request) -> Optional[Json]:
        """The message that asked, unless it has been answered."""
        if not isinstance(request, Request):
            raise TypeError(f"{request!r} is not a request")
        if request.node != self.index:
            raise ValueError(
                f"only node {request.node} can answer this request, since it was asked"
            )
        return self.unanswered.pop(request, None)

    def post(self, to: str, body: Json) -> None:
        self.outbox.append({"src": self.names[self.index], "dest": to, "body": body})

    def answer(self, asked: Json, body: Json) -> None:
        self.post(asked["src"], {**body, "in_reply_to": asked["body"]["msg_id"]})

    # What calls a script.

    def instance(self, key: str) -> Node:
        if key not in self.instances:
            self.instances[key] = Node(self.index, len(self.names), Disk())
            for name in ("on_first_start", "on_start"):
                if name in self.script:
                    self.call(key, name)
        return self.instances[key]

    def call(self, key: str, name: str, /, *arguments: Any, **fields: Any) -> None:
        node, self.key = self.instance(key), key
        self.script[name](node, *arguments, **fields)

    def start(self, message: Json) -> None:
        self.names = message["body"]["node_ids"]
        self.index = self.names.index(message["body"]["node_id"])
        self.answer(message, {"type": "init_ok"})
        if TASK != "register":
            self.instance("")
        for early in self.before_init:
            self.receive(early)

    def receive(self, message: Json) -> None:
        body = message["body"]
        kind = body.get("type")
        if not self.names:
            # A node that started sooner may already be sending.
            (self.start if kind == "init" else self.before_init.append)(message)
        elif message["src"] in self.names:
            fields = {name: unpack(one, self.script) for name, one in body["fields"].items()}
            self.call(body["instance"], kind, self.names.index(message["src"]), **fields)
        elif "msg_id" not in body or "in_reply_to" in body:
            log("Ignored, since it is no request:", json.dumps(message))
        elif TASK == "broadcast" and kind == "topology":
            self.answer(message, {"type": "topology_ok"})
        elif kind in REQUESTS[TASK] and f"request_{kind}" in self.script:
            self.ask(message)
        else:
            self.answer(message, error(NOT_SUPPORTED, f"The task {TASK} has no `{kind}`."))

    def ask(self, message: Json) -> None:
        body, key = message["body"], ""
        fields = {name: from_client(body.get(name)) for name in REQUESTS[TASK][body["type"]][0]}
        if TASK == "register":
            key = json.dumps(body.get("key"), sort_keys=True)
        # To the script, 0 is the value before the first write.
        arguments = [
            one - 1 if TASK in STORES and name != "key" and type(one) is int and one <= 0 else one
            for name, one in fields.items()
        ]
        request = Request(self.index, self.requests_seen)
        self.requests_seen += 1
        self.unanswered[request] = message
        self.call(key, f"request_{body['type']}", request, *arguments)

    def fire_timer(self) -> Optional[float]:
        """Fires the earliest timer if it is due, and returns how long to wait for a message."""
        if not self.deadlines:
            return None
        timer = min(self.deadlines, key=self.deadlines.__getitem__)
        wait = self.deadlines[timer] - time.monotonic()
        if wait <= 0:
            del self.deadlines[timer]
            self.call(*timer)
        return max(wait, 0)

    def flush(self) -> None:
        for message in self.outbox:
            line = json.dumps(message).encode() + b"\n"
            (self.inbox.put if message["dest"] == message["src"] else sys.stdout.buffer.write)(line)
        self.outbox.clear()
        sys.stdout.buffer.flush()

    def read_input(self) -> None:
        # Not `sys.stdin`, whose lock Python needs when it exits.
        for line in open(0, "rb", closefd=False):
            self.inbox.put(line)
        self.inbox.put(None)

    def run(self) -> None:
        """Takes turns between timers and messages until the input ends."""
        threading.Thread(target=self.read_input, daemon=True).start()
        while True:
            wait = self.fire_timer()
            self.flush()
            try:
                line = self.inbox.get(timeout=wait)
            except queue.Empty:
                continue
            if line is None:
                return
            if line.strip():
                self.receive(json.loads(line))
                self.flush()


def main() -> None:
    try:
        Runtime().run()
    except Exception as why:
        frames = traceback.extract_tb(why.__traceback__)
        lines = [frame.lineno for frame in frames if frame.filename == SCRIPT_FILE]
        if not lines:
            raise
        sys.exit(f"Line {lines[-1]} of the script: {type(why).__name__}: {why}")


if __name__ == "__main__":
    main()
