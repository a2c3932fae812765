"""Registers somebody who permits it, and finds, holds and confirms a place for them, through
reflection alone; and sees a repeated request as one. Then books under TLS with a token."""

import os
import re
import sys
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any, TypeVar

import grpc
from google.protobuf.descriptor_pool import DescriptorPool
from google.protobuf.message_factory import GetMessageClass
from grpc_reflection.v1alpha.proto_reflection_descriptor_database import (
    ProtoReflectionDescriptorDatabase,
)

PATIENCE_SECONDS = 90
DEADLINE_SECONDS = 10
DESK = {"principal": 2, "role": 1}

Found = TypeVar("Found")


class Service:
    """A service as a server's reflection describes it."""

    def __init__(self, channel: grpc.Channel, pool: DescriptorPool, name: str) -> None:
        self._channel = channel
        self._described = pool.FindServiceByName(name)

    def request(self, method: str, **fields: object) -> Any:
        """A method's request."""
        return GetMessageClass(self._described.methods_by_name[method].input_type)(**fields)

    def call(self, method: str, request: Any) -> Any:
        """Calls a method."""
        described = self._described.methods_by_name[method]
        return self._channel.unary_unary(
            f"/{self._described.full_name}/{method}",
            request_serializer=type(request).SerializeToString,
            response_deserializer=GetMessageClass(described.output_type).FromString,
        )(request, timeout=DEADLINE_SECONDS)


def request_id() -> str:
    """A UUIDv7: 48 bits of milliseconds, the version, the variant, and chance."""
    number = int(time.time() * 1000) << 80 | int.from_bytes(os.urandom(10), "big")
    number = number & ~(0xF << 76) | 0x7 << 76
    number = number & ~(0x3 << 62) | 0x2 << 62
    text = f"{number:032x}"
    return "-".join((text[:8], text[8:12], text[12:16], text[16:20], text[20:]))


def patiently(attempt: Callable[[], Found]) -> Found:
    """What an attempt gives, once it gives something: the cluster is still being founded."""
    until = time.monotonic() + PATIENCE_SECONDS
    while True:
        try:
            found = attempt()
            if found:
                return found
            last = "nothing"
        except (OSError, grpc.RpcError, KeyError) as error:
            last = str(error)
        if time.monotonic() > until:
            sys.exit(f"within {PATIENCE_SECONDS} s: {last}")
        time.sleep(0.5)


def addresses(cluster_file: str) -> list[str]:
    """The members' addresses, in their order."""
    with open(cluster_file, encoding="utf-8") as file:
        return re.findall(r'^address = "(.+)"$', file.read(), re.MULTILINE)


def services(
    address: str,
    names: Iterable[str] = ("ClusterService", "BookingService", "PeopleService", "ConsentService"),
    login: grpc.ChannelCredentials | None = None,
) -> list[Service]:
    """Services at one node, by reflection."""
    channel = grpc.secure_channel(address, login) if login else grpc.insecure_channel(address)
    pool = DescriptorPool(ProtoReflectionDescriptorDatabase(channel))
    return [Service(channel, pool, f"cupo.v1.{name}") for name in names]


def admit(people: Service, consents: Service) -> bytes:
    """Enters a visitor in the register, who permits to be booked anywhere; answers their number."""
    register = people.request("RegisterPerson", author=DESK, request_id=request_id())
    register.person.temporary.kind = 3
    register.person.temporary.clues = "OCIMB900001"
    register.person.temporary.label = "PYTHON"
    number: bytes = people.call("RegisterPerson", register).number
    grant = consents.request("GrantConsent", author=DESK, request_id=request_id())
    grant.person.number = number
    grant.scope.purposes.append(2)
    grant.scope.until_time.seconds = int(time.time()) + 365 * 86_400
    grant.given.channel, grant.given.witness = 2, 2
    consents.call("GrantConsent", grant)
    return number


def book(bookings: Service, place: str, person: bytes) -> str:
    """Holds and confirms a place; answers the booking's name."""
    hold = bookings.request(
        "CreateHold", hold_seconds=60, person=person, author=DESK, request_id=request_id()
    )
    hold.legs.add().candidates.add().name = place
    held = bookings.call("CreateHold", hold)
    again = bookings.call("CreateHold", hold)
    assert held.grants[0].id == again.grants[0].id, "one request, one hold"
    name: str = held.grants[0].name
    confirm = bookings.request(
        "ConfirmHold", name=name, fencing=held.fencing, author=DESK, request_id=request_id()
    )
    bookings.call("ConfirmHold", confirm)
    return name.replace("holds/", "bookings/")


def book_signed_in(address: str, logins: Path, place: str, person: bytes) -> None:
    """Books under TLS as the desk of a token; a token with another's signature is refused."""
    tls = grpc.ssl_channel_credentials((logins / "authority.pem").read_bytes())

    def bearing(token: str) -> Service:
        login = grpc.composite_channel_credentials(tls, grpc.access_token_call_credentials(token))
        return services(address, ["BookingService"], login)[0]

    desk = patiently((logins / "desk.token").read_text)
    operator = patiently((logins / "operator.token").read_text)
    bookings = bearing(desk)
    asked = bookings.request("Book", person=person, another=True, request_id=request_id())
    asked.legs.add().candidates.add().name = place
    name = bookings.call("Book", asked).grants[0].name
    get = bookings.request("GetBooking", name=name, consistency={"linearizable": True})
    author = bookings.call("GetBooking", get).commitment.author
    assert (author.principal, author.role) == (1, 1), f"{author} is not the token's desk"
    forged = bearing(f"{operator.rpartition('.')[0]}.{desk.rpartition('.')[2]}")
    try:
        forged.call("GetBooking", get)
        sys.exit("a forged token is taken")
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.UNAUTHENTICATED, error
    print(f"{name}: booked under TLS, in the name that the token proves")


def main() -> None:
    first, second = patiently(lambda: addresses(sys.argv[1]))[:2]
    cluster, bookings, people, consents = patiently(lambda: services(first))
    patiently(lambda: cluster.call("GetStatus", cluster.request("GetStatus")).ready)

    search = bookings.request("SearchPlaces", limit=3)
    search.need.outpatient.specialty = 3  # Internal medicine: even a small nation has hospitals.
    search.need.near.latitude, search.need.near.longitude = 19.43, -99.13
    found = patiently(lambda: bookings.call("SearchPlaces", search).candidates)
    place = found[0].place
    person = patiently(lambda: admit(people, consents))
    booking = book(bookings, place, person)

    # Another node returns the same booking.
    others = services(second)[1]
    get = others.request("GetBooking", name=booking)
    get.consistency.linearizable = True
    seen = others.call("GetBooking", get).commitment
    assert seen.place == place, seen
    assert seen.status == 2, f"{seen} is not booked"
    print(f"{booking} at {place}: found, held, confirmed, and seen at another node")

    get.name = "bookings/999999999"
    try:
        others.call("GetBooking", get)
        sys.exit("what was never booked is there")
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.NOT_FOUND, error
    book_signed_in(first, Path(sys.argv[1]).with_name("logins"), found[1].place, person)
    print(f"grpcio {grpc.__version__}: done")


if __name__ == "__main__":
    main()
