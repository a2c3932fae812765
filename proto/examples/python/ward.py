"""A ward's beds and bookings, and the report that says which bookings its count includes."""

from cupo.v1.capacity_pb2 import BedCount, Report
from cupo.v1.commitment_pb2 import COMMITMENT_STATUS_ARRIVED, Commitment
from cupo.v1.event_pb2 import CommitmentChange

EXCEPTIONS_MAX = 256


class Ward:
    def __init__(self, name: str, beds: int) -> None:
        self.name = name
        self.beds = beds
        # The patients who came without a booking.
        self.walk_ins = 0
        # The status of each live hold or booking, by its number in this ward.
        self.bookings: dict[int, int] = {}
        # The ward knows what became of every number up to this one.
        self.known_through = 0

    def replace(self, live: list[Commitment], last_number: int) -> None:
        """Takes a complete list. Any number up to `last_number` that it lacks has ended."""
        self.bookings = {it.number: it.status for it in live if it.service == self.name}
        self.known_through = last_number

    def apply(self, change: CommitmentChange) -> None:
        """Takes an event. Applying it twice is harmless, and a confirmed hold keeps its bed."""
        if change.kind in (CommitmentChange.KIND_GRANTED, CommitmentChange.KIND_ARRIVED):
            self.bookings[change.number] = change.status
            self.known_through = max(self.known_through, change.number)
        elif change.kind == CommitmentChange.KIND_ENDED:
            self.bookings.pop(change.number, None)

    def count(self) -> Report:
        """Counts the beds. Each booking is subtracted exactly once: here, or by cupo."""
        arrived = {n for n, status in self.bookings.items() if status == COMMITMENT_STATUS_ARRIVED}
        occupied = min(self.beds, self.walk_ins + len(arrived))
        free = self.beds - occupied

        # Set a bed aside for each expected patient, for as long as beds last.
        expected = sorted(self.bookings.keys() - arrived)
        with_bed, without_bed = expected[:free], expected[free:]

        # cupo subtracts the exceptions, and the bookings that are still on their way to this ward.
        through = self.known_through
        if len(without_bed) > EXCEPTIONS_MAX:
            through = without_bed[EXCEPTIONS_MAX] - 1
        report = Report(
            service_name=self.name,
            beds=BedCount(free=free, occupied=occupied, open=self.beds),
            available=free - len(with_bed),
            accounted_through=through,
            exceptions=without_bed[:EXCEPTIONS_MAX],
        )
        report.counted_time.GetCurrentTime()
        return report
