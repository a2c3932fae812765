"""Registers a consenting person, then finds, holds and confirms a place for them, using only
reflection. Checks that a repeated request is idempotent. Then books over TLS with a token."""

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

RETRY_SECONDS = 90
DEADLINE_SECONDS = 10
DESK = {"principal": 2, "role": 1}

Result = TypeVar("Result")


class Service:
    """A gRPC service, discovered through server reflection."""

    def __init__(self, channel: grpc.Channel, pool: DescriptorPool, name: str) -> None:
        self._channel = channel
        self._descriptor = pool.FindServiceByName(name)

    def request(self, method: str, **fields: object) -> Any:
        """Builds a method's request message."""
        return GetMessageClass(self._descriptor.methods_by_name[method].input_type)(**fields)

    def call(self, method: str, request: Any) -> Any:
        """Calls a method."""
        descriptor = self._descriptor.methods_by_name[method]
        return self._channel.unary_unary(
            f"/{self._descriptor.full_name}/{method}",
            request_serializer=type(request).SerializeToString,
            response_deserializer=GetMessageClass(descriptor.output_type).FromString,
        )(request, timeout=DEADLINE_SECONDS)


def request_id() -> str:
    """A UUIDv7: 48 bits of milliseconds, the version, the variant, and random bits."""
    number = int(time.time() * 1000) << 80 | int.from_bytes(os.urandom(10), "big")
    number = number & ~(0xF << 76) | 0x7 << 76
    number = number & ~(0x3 << 62) | 0x2 << 62
    text = f"{number:032x}"
    return "-".join((text[:8], text[8:12], text[12:16], text[16:20], text[20:]))


def retry(attempt: Callable[[], Result]) -> Result:
    """Retries until the attempt returns a truthy value, because the cluster is still starting."""
    deadline = time.monotonic() + RETRY_SECONDS
    while True:
        try:
            found = attempt()
            if found:
                return found
            last = "empty result"
        except (OSError, grpc.RpcError, KeyError) as error:
            last = str(error)
        if time.monotonic() > deadline:
            sys.exit(f"timed out after {RETRY_SECONDS} s: {last}")
        time.sleep(0.5)


def addresses(cluster_file: str) -> list[str]:
    """Returns the members' addresses, in file order."""
    with open(cluster_file, encoding="utf-8") as file:
        return re.findall(r'^address = "(.+)"$', file.read(), re.MULTILINE)


def services(
    address: str,
    names: Iterable[str] = ("ClusterService", "BookingService", "PeopleService", "ConsentService"),
    credentials: grpc.ChannelCredentials | None = None,
) -> list[Service]:
    """Discovers one node's services through reflection."""
    channel = grpc.secure_channel(address, credentials) if credentials else grpc.insecure_channel(address)
    pool = DescriptorPool(ProtoReflectionDescriptorDatabase(channel))
    return [Service(channel, pool, f"cupo.v1.{name}") for name in names]


def register_person(people: Service, consents: Service) -> bytes:
    """Registers a visitor who consents to bookings anywhere, and returns their number."""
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
    """Holds and confirms a place, and returns the booking's name."""
    hold = bookings.request(
        "CreateHold", hold_seconds=60, person=person, author=DESK, request_id=request_id()
    )
    hold.legs.add().candidates.add().name = place
    held = bookings.call("CreateHold", hold)
    repeated = bookings.call("CreateHold", hold)
    assert held.grants[0].id == repeated.grants[0].id, "a retry must return the same hold"
    name: str = held.grants[0].name
    confirm = bookings.request(
        "ConfirmHold", name=name, fencing=held.fencing, author=DESK, request_id=request_id()
    )
    bookings.call("ConfirmHold", confirm)
    return name.replace("holds/", "bookings/")


def book_signed_in(address: str, logins: Path, place: str, person: bytes) -> None:
    """Books over TLS with a desk's token, and checks that a forged token is rejected."""
    tls = grpc.ssl_channel_credentials((logins / "authority.pem").read_bytes())

    def with_token(token: str) -> Service:
        credentials = grpc.composite_channel_credentials(tls, grpc.access_token_call_credentials(token))
        return services(address, ["BookingService"], credentials)[0]

    desk = retry((logins / "desk.token").read_text)
    operator = retry((logins / "operator.token").read_text)
    bookings = with_token(desk)
    request = bookings.request("Book", person=person, another=True, request_id=request_id())
    request.legs.add().candidates.add().name = place
    name = bookings.call("Book", request).grants[0].name
    get = bookings.request("GetBooking", name=name, consistency={"linearizable": True})
    author = bookings.call("GetBooking", get).commitment.author
    assert (author.principal, author.role) == (1, 1), f"{author} is not the token's desk"
    forged = with_token(f"{operator.rpartition('.')[0]}.{desk.rpartition('.')[2]}")
    try:
        forged.call("GetBooking", get)
        sys.exit("a forged token was accepted")
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.UNAUTHENTICATED, error
    print(f"{name}: booked over TLS, as the token's principal")


def main() -> None:
    first, second = retry(lambda: addresses(sys.argv[1]))[:2]
    cluster, bookings, people, consents = retry(lambda: services(first))
    retry(lambda: cluster.call("GetStatus", cluster.request("GetStatus")).ready)

    search = bookings.request("SearchPlaces", limit=3)
    search.need.outpatient.specialty = 3  # Internal medicine: even a small data set has hospitals.
    search.need.near.latitude, search.need.near.longitude = 19.43, -99.13
    found = retry(lambda: bookings.call("SearchPlaces", search).candidates)
    place = found[0].place
    person = retry(lambda: register_person(people, consents))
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
        sys.exit("a nonexistent booking was found")
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.NOT_FOUND, error
    book_signed_in(first, Path(sys.argv[1]).with_name("logins"), found[1].place, person)
    print(f"grpcio {grpc.__version__}: done")


if __name__ == "__main__":
    main()
