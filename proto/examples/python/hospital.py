"""Streams one ward's beds to cupo, and receives its bookings.

Each line of standard input is an admission or a discharge of a patient without a booking: `admit`
or `discharge`. Staff record the arrivals and discharges of booked patients in cupo.
"""

import itertools
import random
import sys
import threading
import time
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from queue import Empty, SimpleQueue

import grpc
from uuid6 import uuid7

from cluster import Node
from cupo.v1.capacity_pb2 import Heartbeat
from cupo.v1.capacity_service_pb2 import (
    CapacityItem,
    Events,
    LiveCommitments,
    Outcomes,
    StreamCapacityRequest,
    StreamCapacityResponse,
    StreamOpened,
)
from cupo.v1.commitment_pb2 import Commitment
from cupo.v1.event_pb2 import CommitmentChange
from cupo.v1.reason_pb2 import ERROR_REASON_COUNTED_OUTSIDE, ErrorReason
from ward import Ward

HEARTBEAT_SECONDS = 10
# A node sends a message at least every 10 seconds, and answers each item.
SILENCE_SECONDS = 30
POLL_SECONDS = 0.2


class Disconnected(Exception):
    """The stream must be opened again."""


class Hospital:
    """What outlives a stream."""

    def __init__(self, ward: Ward) -> None:
        self.ward = ward
        self.stream_id = str(uuid7())
        self.item_numbers = itertools.count(1)
        self.report_sequence = 0
        # `ward` reflects every event up to this revision. None until it has a complete list.
        self.revision: int | None = None
        self.commands: SimpleQueue[str] = SimpleQueue()

    def read_commands(self) -> None:
        for line in sys.stdin:
            self.commands.put(line.strip())

    def apply_command(self, command: str) -> None:
        if command == "admit" and self.ward.count().beds.free > 0:
            self.ward.walk_ins += 1
        elif command == "discharge" and self.ward.walk_ins > 0:
            self.ward.walk_ins -= 1
        else:
            log(f"cannot {command!r}: enter admit if a bed is empty, or discharge after an admit")


class Stream:
    """One connection. A second thread only receives, so all state belongs to the first."""

    def __init__(self, hospital: Hospital) -> None:
        self.hospital = hospital
        self.ward = hospital.ward
        self.requests: SimpleQueue[StreamCapacityRequest | None] = SimpleQueue()
        self.responses: SimpleQueue[StreamCapacityResponse | Disconnected] = SimpleQueue()
        self.incarnation = 0
        self.last_number = 0
        self.listed: list[Commitment] = []
        self.is_synced = False
        # The last report may have been lost with the last stream, so each stream starts with one.
        self.must_report = True
        self.awaits_outcome = False
        self.last_sent = self.last_received = time.monotonic()
        self.next_report = self.next_heartbeat = time.monotonic()

    def run(self, node: Node, token: str) -> None:
        """Works until it raises Disconnected."""
        first = StreamCapacityRequest(
            facility=self.ward.name.split("/services/")[0],
            stream_id=self.hospital.stream_id,
            resume_after_revision=self.hospital.revision,
        )
        self.requests.put(first)
        metadata = (("authorization", f"Bearer {token}"),)
        call = node.capacity.StreamCapacity(iter(self.requests.get, None), metadata=metadata)
        threading.Thread(target=self.receive, args=[call], daemon=True).start()

        try:
            while True:
                with suppress(Empty):
                    self.handle(self.responses.get(timeout=POLL_SECONDS))
                while not self.hospital.commands.empty():
                    self.hospital.apply_command(self.hospital.commands.get())
                    self.must_report = True
                self.send_next()
        finally:
            self.requests.put(None)
            call.cancel()

    def receive(self, responses: Iterable[StreamCapacityResponse]) -> None:
        try:
            for response in responses:
                self.responses.put(response)
            self.responses.put(Disconnected("the stream ended"))
        except grpc.RpcError as error:
            self.responses.put(Disconnected(f"{error.code().name}: {error.details()}"))

    def handle(self, response: StreamCapacityResponse | Disconnected) -> None:
        if isinstance(response, Disconnected):
            raise response
        self.last_received = time.monotonic()
        match response.WhichOneof("message"):
            case "opened":
                self.on_opened(response.opened)
            case "live":
                self.on_live(response.live)
            case "events":
                self.on_events(response.events)
            case "bookmark":
                self.hospital.revision = response.bookmark.revision
                self.is_synced = True
            case "outcomes":
                self.on_outcomes(response.outcomes)

    def on_opened(self, opened: StreamOpened) -> None:
        capacity = next((it for it in opened.capacities if it.name == self.ward.name), None)
        if capacity is None:
            sys.exit(f"the facility has no ward {self.ward.name}")
        self.incarnation = opened.incarnation
        self.last_number = capacity.last_number
        self.hospital.report_sequence = max(self.hospital.report_sequence, capacity.sequence)
        # A stream that does not resume starts with the list, even if a revision was requested.
        self.is_synced = opened.revision == self.hospital.revision

    def on_live(self, live: LiveCommitments) -> None:
        self.listed.extend(live.commitments)
        if live.complete:
            self.ward.replace(self.listed, self.last_number)
            self.hospital.revision = live.revision
            self.is_synced = True

    def on_events(self, events: Events) -> None:
        for change in (event.commitment for event in events.events):
            if change.kind in (CommitmentChange.KIND_CORRECTED, CommitmentChange.KIND_EXCHANGED):
                self.hospital.revision = None
                raise Disconnected("staff corrected or swapped a booking, so the list is needed")
            if change.service == self.ward.name:
                log(f"{change.name}: {CommitmentChange.Kind.Name(change.kind)}")
                self.ward.apply(change)
                self.must_report = True
        self.hospital.revision = events.revision

    def on_outcomes(self, outcomes: Outcomes) -> None:
        [outcome] = outcomes.outcomes
        self.awaits_outcome = False
        if outcome.reason == ERROR_REASON_COUNTED_OUTSIDE:
            log("another count has a later time, so it stays in force for now")
            self.must_report = True
            self.next_report = time.monotonic() + HEARTBEAT_SECONDS
        elif outcome.reason:
            # A heartbeat would now confirm an outdated report. The next stream counts again.
            time.sleep(outcomes.retry_after_millis / 1000)
            raise Disconnected(f"{ErrorReason.Name(outcome.reason)} {dict(outcome.metadata)}")
        if outcome.HasField("newest_sequence"):
            self.hospital.report_sequence = outcome.newest_sequence
            self.must_report = True

    def send_next(self) -> None:
        """Sends one item at a time, so that a burst of changes becomes one report."""
        now = time.monotonic()
        waiting_since = self.last_sent if self.awaits_outcome else self.last_received
        if now - waiting_since > SILENCE_SECONDS:
            raise Disconnected("the node is silent")
        if self.awaits_outcome or not self.is_synced:
            return

        if self.must_report and now >= self.next_report:
            report = self.ward.count()
            self.hospital.report_sequence += 1
            report.sequence = self.hospital.report_sequence
            report.incarnation = self.incarnation
            log(f"available: {report.available}, accounted through: {report.accounted_through}")
            item = CapacityItem(report=report)
            self.must_report = False
        elif now >= self.next_heartbeat:
            item = CapacityItem(heartbeat=Heartbeat(incarnation=self.incarnation))
            self.next_heartbeat = now + HEARTBEAT_SECONDS
        else:
            return

        item.sequence = next(self.hospital.item_numbers)
        self.requests.put(StreamCapacityRequest(items=[item]))
        self.awaits_outcome = True
        self.last_sent = now


def log(message: str) -> None:
    print(message, flush=True)


def main() -> None:
    if len(sys.argv) < 5 or not sys.argv[2].isdecimal():
        sys.exit("usage: python hospital.py facilities/CLUES/services/CODE BEDS TOKEN_FILE URL...")
    ward, beds, token_file, *urls = sys.argv[1:]
    hospital = Hospital(Ward(ward, int(beds)))
    threading.Thread(target=hospital.read_commands, daemon=True).start()

    for url in itertools.cycle(urls):
        # A new channel connects at once, whereas one that has failed waits longer each time.
        node = Node(url)
        try:
            # The file is read each time, because the node ends the stream when its token expires.
            Stream(hospital).run(node, Path(token_file).read_text().strip())
        except Disconnected as reason:
            log(f"{url}: {reason}; reconnecting")
        node.channel.close()
        # The jitter keeps hospitals from all reconnecting at once.
        time.sleep(random.uniform(0.5, 1.5))


if __name__ == "__main__":
    main()
