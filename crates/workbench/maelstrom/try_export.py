"""Plays a Maelstrom workload against three processes of an exported script, without Maelstrom.

    python3 try_export.py TASK FILE

The status is 0 if every answer is right, and 1 otherwise.
"""

import argparse
import json
import queue
import random
import subprocess
import sys
import threading
import time
from typing import Any, Callable, Dict, Iterator, List, Optional, Tuple

Json = Dict[str, Any]

NODES = ["n1", "n2", "n3"]
NOT_SUPPORTED, UNAVAILABLE, NO_SUCH_KEY, PRECONDITION_FAILED = 10, 11, 20, 22
LOSS = 0.3
# Patience is counted in rounds. A round lasts until every node has answered a probe, so a busy
# machine stretches it. Only a process that hangs meets the limit in seconds.
ROUNDS_MAX, ROUND_SECONDS_MIN, HANG_SECONDS = 250, 0.02, 60


class Wrong(Exception):
    """The nodes did something that the workload forbids."""


def require(holds: bool, complaint: str) -> None:
    if not holds:
        raise Wrong(complaint)


class Cluster:
    """The processes, the network between them, and one client."""

    def __init__(self, file: str) -> None:
        self.lines: "queue.SimpleQueue[Tuple[str, Optional[bytes]]]" = queue.SimpleQueue()
        self.asked: List[Tuple[str, Json]] = []
        self.answers: Dict[int, Json] = {}
        self.random = random.Random(1)
        self.is_lossy = False
        pipe = subprocess.PIPE
        self.processes = {
            node: subprocess.Popen([sys.executable, file], stdin=pipe, stdout=pipe)
            for node in NODES
        }
        for node in NODES:
            threading.Thread(target=self.listen, args=[node], daemon=True).start()

    def listen(self, node: str) -> None:
        for line in self.processes[node].stdout or []:
            self.lines.put((node, line))
        self.lines.put((node, None))

    def stop(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()

    def deliver(self, message: Json) -> None:
        pipe = self.processes[message["dest"]].stdin
        assert pipe
        try:
            pipe.write(json.dumps(message).encode() + b"\n")
            pipe.flush()
        except BrokenPipeError:
            raise Wrong(f"{message['dest']} has ended.") from None

    def route(self, seconds: float) -> None:
        """Passes on a message, if one comes in time. A lossy network cuts off the last node."""
        try:
            node, line = self.lines.get(timeout=max(seconds, 0))
        except queue.Empty:
            return
        if line is None:
            raise Wrong(f"{node} has ended.")
        try:
            message = json.loads(line)
            source, to, body, _ = (
                message["src"],
                message["dest"],
                message["body"],
                message["body"]["type"],
            )
        except (ValueError, KeyError, TypeError):
            raise Wrong(f"{node} wrote something that is no message: {line!r}") from None
        require(source == node and to in [*NODES, "c1"], f"{node} misaddressed {message}.")
        if to == "c1":
            number = body.get("in_reply_to")
            is_asked = number in range(len(self.asked)) and self.asked[number][0] == node
            require(is_asked and number not in self.answers, f"Nobody waits for {message}.")
            self.answers[number] = body
        elif not (self.is_lossy and (NODES[-1] in (node, to) or self.random.random() < LOSS)):
            self.deliver(message)

    def send(self, node: str, kind: str, /, **fields: Any) -> int:
        """Asks without waiting, and returns the number of the request."""
        body = {"type": kind, "msg_id": len(self.asked), **fields}
        self.asked.append((node, body))
        self.deliver({"src": "c1", "dest": node, "body": body})
        return body["msg_id"]

    def await_runtime(self, numbers: List[int]) -> List[Json]:
        """The answers to requests that the runtime serves without the script."""
        deadline = time.monotonic() + HANG_SECONDS
        while any(number not in self.answers for number in numbers):
            require(time.monotonic() < deadline, "A node hangs.")
            self.route(1)
        return [self.answers[number] for number in numbers]

    def pass_round(self, is_done: Callable[[], bool] = lambda: False) -> None:
        for answer in self.await_runtime([self.send(node, "probe") for node in NODES]):
            require(answer.get("code") == NOT_SUPPORTED, f"An unknown type is answered {answer}.")
        end = time.monotonic() + ROUND_SECONDS_MIN
        while not is_done() and time.monotonic() < end:
            self.route(end - time.monotonic())

    def answer(self, number: int, code: Optional[int] = None) -> Json:
        """The answer, which must be a success or the error `code`. If refused, it asks again."""
        node, body = self.asked[number]
        fields = {name: value for name, value in body.items() if name not in ("type", "msg_id")}
        for _ in range(ROUNDS_MAX):
            answer = self.answers.get(number)
            if answer is None:
                self.pass_round(lambda: number in self.answers)
            elif answer.get("code") == UNAVAILABLE:
                self.pass_round()
                number = self.send(node, body["type"], **fields)
            else:
                wanted = ("error", code) if code else (body["type"] + "_ok", None)
                require(
                    (answer["type"], answer.get("code")) == wanted,
                    f"{node} answers {body} with {answer}.",
                )
                return answer
        raise Wrong(f"{node} never serves {body}.")

    def ask(self, node: str, kind: str, /, **fields: Any) -> Json:
        return self.answer(self.send(node, kind, **fields))

    def start(self) -> None:
        # One by one, so that a node may get messages before its `init`.
        for node in NODES:
            (answer,) = self.await_runtime([self.send(node, "init", node_id=node, node_ids=NODES)])
            require(answer["type"] == "init_ok", f"{node} answers `init` with {answer}.")

    def ask_with_loss(self, kind: str, field: str, values: List[int]) -> None:
        """Asks the nodes in turn while messages get lost, then heals the network."""
        self.is_lossy, numbers = True, []
        for turn, value in enumerate(values):
            numbers.append(self.send(NODES[turn % len(NODES)], kind, **{field: value}))
            self.pass_round()
        self.is_lossy = False
        for number in numbers:
            self.answer(number)

    def reads(self, field: str) -> Iterator[List[Any]]:
        """What each node reads, round after round, until the caller is content."""
        values: List[Any] = []
        for _ in range(ROUNDS_MAX):
            numbers = [self.send(node, "read") for node in NODES]
            self.pass_round()
            values = [self.answer(number).get(field) for number in numbers]
            yield values
        raise Wrong(f"The nodes never catch up. They read {values}.")


def unique_ids(cluster: Cluster) -> None:
    numbers = [cluster.send(node, "generate") for node in NODES * 20]
    answers = [cluster.answer(number) for number in numbers]
    require(all("id" in answer for answer in answers), "An answer has no `id`.")
    ids = [json.dumps(answer["id"], sort_keys=True) for answer in answers]
    for one in ids:
        require(ids.count(one) == 1, f"The id {one} is given out more than once.")


def broadcast(cluster: Cluster) -> None:
    topology = {node: [other for other in NODES if other != node] for node in NODES}
    for node in NODES:
        cluster.ask(node, "topology", topology=topology)
    sent = list(range(12))
    cluster.ask_with_loss("broadcast", "message", sent)
    for reads in cluster.reads("messages"):
        for read in reads:
            require(
                isinstance(read, list) and all(one in sent for one in read), f"A node reads {read}."
            )
        if all(set(read) == set(sent) for read in reads):
            return


def counter(cluster: Cluster) -> None:
    deltas = [1, 2, 4, 0, 8, 8, 3, 1, 5]
    cluster.ask_with_loss("add", "delta", deltas)
    for reads in cluster.reads("value"):
        for read in reads:
            require(type(read) is int and 0 <= read <= sum(deltas), f"A node reads {read}.")
        if reads == [sum(deltas)] * len(NODES):
            return


def register(cluster: Cluster, has_cas: bool = False) -> None:
    def require_reads(key: Any, allowed: List[int]) -> None:
        reads = [cluster.ask(node, "read", key=key).get("value") for node in NODES]
        is_right = reads[0] in allowed and reads == reads[:1] * len(NODES)
        require(is_right, f"The nodes read {reads} for the key {key!r}, after writes of {allowed}.")

    for key in (0, "0"):
        cluster.answer(cluster.send("n2", "read", key=key), NO_SUCH_KEY)
        for node, value in zip(NODES * 2, [3, 0, -1, 1]):
            cluster.ask(node, "write", key=key, value=value)
            require_reads(key, [value])
    at_once = [5, 6, 7]
    for number in [
        cluster.send(node, "write", key=0, value=one) for node, one in zip(NODES, at_once)
    ]:
        cluster.answer(number)
    require_reads(0, at_once)
    for code in (None, PRECONDITION_FAILED):
        number = cluster.send("n1", "cas", key="0", to=0, **{"from": 1})
        cluster.answer(number, code if has_cas else NOT_SUPPORTED)
        require_reads("0", [0 if has_cas else 1])


WORKLOADS: Dict[str, Callable[[Cluster], None]] = {
    "unique-ids": unique_ids,
    "broadcast": broadcast,
    "counter": counter,
    "register": register,
    "kv-store": lambda cluster: register(cluster, has_cas=True),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("task", choices=WORKLOADS)
    parser.add_argument("file")
    options = parser.parse_args()
    cluster = Cluster(options.file)
    try:
        cluster.start()
        WORKLOADS[options.task](cluster)
        cluster.pass_round()
    except Wrong as why:
        sys.exit(f"{options.task}: {why}")
    finally:
        cluster.stop()
    print(f"{options.task}: every answer is right.")


if __name__ == "__main__":
    main()
