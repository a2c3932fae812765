// Books an appointment for a citizen.

import { timestampFromMs } from "@bufbuild/protobuf/wkt";
import { Code, ConnectError } from "@connectrpc/connect";
import { fail, localTime, run, terminal } from "./app.js";
import type { Candidate } from "./generated/cupo/v1/need_pb.js";
import { Specialty } from "./generated/cupo/v1/service_pb.js";
import type { Session } from "./session.js";

const OAXACA = { latitude: 17.06, longitude: -96.72 };
const MAX_SEARCHES = 5;
const DAY_MS = 86_400_000;

/** Returns free slots that the person may use, best first. */
async function search(session: Session, person: Uint8Array): Promise<Candidate[]> {
  const earliestTime = timestampFromMs((await session.clock.now()) + DAY_MS);
  const slot = { specialty: Specialty.FAMILY_MEDICINE, earliestTime };
  const found = await session.call((node) => node.bookings.searchPlaces, {
    need: { kind: { case: "outpatient", value: slot }, near: OAXACA },
    person,
    limit: 5,
  });
  return found.candidates;
}

/** Holds the first slot that is still free, and books it if the citizen agrees. */
async function book(session: Session, person: Uint8Array, slots: Candidate[]): Promise<void> {
  const candidates = slots.map((slot) => ({ place: { case: "name" as const, value: slot.place } }));
  const held = await session.call((node) => node.bookings.createHold, {
    legs: [{ candidates }],
    person,
    holdSeconds: 300,
    requestId: await session.requestId(),
  });
  const grant = held.grants[0];
  const { startTime, timeZone, facilityDisplayName } = slots[grant.choice];
  console.log(`Holding ${localTime(startTime, timeZone)} at ${facilityDisplayName}`);

  const answer = await terminal.question("Book it? [y/n] ");
  const request = { name: grant.name, fencing: held.fencing, requestId: await session.requestId() };
  if (answer === "y") {
    const { bookings } = await session.call((node) => node.bookings.confirmHold, request);
    console.log("Booked", ...bookings.map((booking) => booking.name));
  } else {
    await session.call((node) => node.bookings.releaseHold, request);
    console.log("Released");
  }
}

/** Searches again if others took all the slots first. */
async function searchAndBook(session: Session): Promise<void> {
  const { person } = await session.call((node) => node.access.getCaller, {});
  for (let searches = 0; searches < MAX_SEARCHES; searches++) {
    const slots = await search(session, person);
    if (slots.length === 0) break;
    try {
      return await book(session, person, slots);
    } catch (error) {
      if (ConnectError.from(error).code !== Code.Aborted) throw error;
    }
  }
  fail("No appointment is free");
}

await run(searchAndBook);
