// A patient's browser app that makes cross-origin gRPC-Web calls.

import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { BookingService } from "./made/cupo/v1/booking_service_pb";
import { CapacityService } from "./made/cupo/v1/capacity_service_pb";
import { Specialty } from "./made/cupo/v1/service_pb";

/** A UUIDv7: the time in milliseconds, then random bits. */
function requestId(): string {
  const time = Date.now().toString(16).padStart(12, "0");
  return `${time.slice(0, 8)}-${time.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}

/** Finds and books an appointment, reads a stream, and makes a call that citizens may not make. */
export async function visit(baseUrl: string, token: string) {
  const transport = createGrpcWebTransport({ baseUrl });
  const login = { headers: { authorization: `Bearer ${token}` } };
  const bookings = createClient(BookingService, transport);
  const found = await bookings.searchPlaces(
    {
      need: {
        kind: {
          case: "outpatient",
          value: {
            specialty: Specialty.INTERNAL_MEDICINE,
            earliestTime: { seconds: BigInt(Math.floor(Date.now() / 1000) + 86_400) },
          },
        },
        near: { latitude: 19.43, longitude: -99.13 },
      },
    },
    login,
  );
  const candidates = found.candidates.map(({ place }) => ({
    place: { case: "name" as const, value: place },
  }));
  const booked = await bookings.book(
    { requestId: requestId(), legs: [{ candidates }], another: true },
    login,
  );
  const { name, place } = booked.grants[0];
  const facility = place.split("/slots/")[0];
  const watch = createClient(CapacityService, transport).watchCapacity({ facility }, login);
  const first = await watch[Symbol.asyncIterator]().next();
  const rejection = ConnectError.from(
    await bookings.listBookings({ parent: facility }, login).catch((error: unknown) => error),
  );
  return {
    name,
    facility,
    streamed: first.value.message.case,
    rejected: Code[rejection.code],
    hasDetails: rejection.details.length > 0,
  };
}
