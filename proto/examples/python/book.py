"""Signs a citizen in and books an appointment. The arguments are the URLs of the nodes."""

import sys
from datetime import timedelta
from zoneinfo import ZoneInfo

import grpc

from clock import ServerClock
from cluster import Cluster
from cupo.v1.access_service_pb2 import EnteredCode, SendSignInCodeRequest, SignInRequest
from cupo.v1.booking_service_pb2 import (
    ConfirmHoldRequest,
    CreateHoldRequest,
    ReleaseHoldRequest,
    SearchPlacesRequest,
)
from cupo.v1.need_pb2 import Candidate, Need, SlotNeed
from cupo.v1.person_pb2 import PersonReference
from cupo.v1.place_pb2 import Leg, Place, Position
from cupo.v1.service_pb2 import SPECIALTY_FAMILY_MEDICINE

OAXACA = Position(latitude=17.06, longitude=-96.72)
MAX_SEARCHES = 5


def sign_in(cluster: Cluster, clock: ServerClock) -> bytes:
    """Returns the citizen's person ID."""
    person = PersonReference(curp=input("CURP: "))
    cluster.call(lambda node: node.access.SendSignInCode, SendSignInCodeRequest(person=person))
    code = EnteredCode(person=person, code=input("Code: "))
    request = SignInRequest(one_time_code=code, request_id=clock.request_id())
    session = cluster.call(lambda node: node.access.SignIn, request)
    cluster.token = session.token
    return session.person


def search(cluster: Cluster, clock: ServerClock, person: bytes) -> list[Candidate]:
    """Returns free slots that the person may use, best first."""
    slot = SlotNeed(specialty=SPECIALTY_FAMILY_MEDICINE)
    slot.earliest_time.FromDatetime(clock.now() + timedelta(days=1))
    request = SearchPlacesRequest(need=Need(outpatient=slot, near=OAXACA), person=person, limit=5)
    found = cluster.call(lambda node: node.bookings.SearchPlaces, request)
    return list(found.candidates)


def book(cluster: Cluster, clock: ServerClock, person: bytes, slots: list[Candidate]) -> None:
    """Holds the first slot that is still free, and books it if the citizen agrees."""
    leg = Leg(candidates=[Place(name=slot.place) for slot in slots])
    hold = CreateHoldRequest(
        legs=[leg], person=person, hold_seconds=300, request_id=clock.request_id()
    )
    held = cluster.call(lambda node: node.bookings.CreateHold, hold)
    grant = held.grants[0]
    print(f"Holding {describe(slots[grant.choice])}")

    answer = input("Book it? [y/n] ")
    request_id = clock.request_id()
    if answer == "y":
        confirm = ConfirmHoldRequest(name=grant.name, fencing=held.fencing, request_id=request_id)
        confirmed = cluster.call(lambda node: node.bookings.ConfirmHold, confirm)
        print("Booked", *(booking.name for booking in confirmed.bookings))
    else:
        release = ReleaseHoldRequest(name=grant.name, fencing=held.fencing, request_id=request_id)
        cluster.call(lambda node: node.bookings.ReleaseHold, release)
        print("Released")


def search_and_book(cluster: Cluster, clock: ServerClock, person: bytes) -> None:
    """Searches again if others took all the slots first."""
    for _ in range(MAX_SEARCHES):
        slots = search(cluster, clock, person)
        if not slots:
            break
        try:
            book(cluster, clock, person, slots)
            return
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.ABORTED:
                raise
    sys.exit("No appointment is free")


def describe(slot: Candidate) -> str:
    """Uses the facility's time zone, which may differ from the device's."""
    start = slot.start_time.ToDatetime(ZoneInfo(slot.time_zone))
    return f"{start:%d/%m/%Y %H:%M} at {slot.facility_display_name}"


def main() -> None:
    urls = sys.argv[1:]
    if not urls:
        sys.exit("usage: python book.py URL...")
    cluster = Cluster(urls)
    try:
        clock = ServerClock(cluster)
        person = sign_in(cluster, clock)
        search_and_book(cluster, clock, person)
    except grpc.RpcError as error:
        sys.exit(f"{error.code().name}: {error.details()}")


if __name__ == "__main__":
    main()
