// Signs a citizen in and books an appointment. The arguments are the URLs of the nodes.

import { createInterface } from "node:readline/promises";
import { timestampDate, timestampFromMs } from "@bufbuild/protobuf/wkt";
import { Code, ConnectError } from "@connectrpc/connect";
import { v7 as uuid7 } from "uuid";
import { Cluster } from "./cluster.js";
import type { Candidate } from "./generated/cupo/v1/need_pb.js";
import { Specialty } from "./generated/cupo/v1/service_pb.js";

const OAXACA = { latitude: 17.06, longitude: -96.72 };
const MAX_SEARCHES = 5;
const DAY_MS = 86_400_000;

const terminal = createInterface({ input: process.stdin, output: process.stdout });

/** Returns the citizen's person ID. */
async function signIn(cluster: Cluster): Promise<Uint8Array> {
  const curp = await terminal.question("CURP: ");
  const person = { person: { case: "curp" as const, value: curp } };
  await cluster.call((node) => node.access.sendSignInCode, { person });
  const code = await terminal.question("Code: ");
  const session = await cluster.call((node) => node.access.signIn, {
    proof: { case: "oneTimeCode", value: { person, code } },
    requestId: uuid7(),
  });
  cluster.token = session.token;
  return session.person;
}

/** Returns free slots that the person may use, best first. */
async function search(cluster: Cluster, person: Uint8Array): Promise<Candidate[]> {
  const earliestTime = timestampFromMs(Date.now() + DAY_MS);
  const slot = { specialty: Specialty.FAMILY_MEDICINE, earliestTime };
  const found = await cluster.call((node) => node.bookings.searchPlaces, {
    need: { kind: { case: "outpatient", value: slot }, near: OAXACA },
    person,
    limit: 5,
  });
  return found.candidates;
}

/** Holds the first slot that is still free, and books it if the citizen agrees. */
async function book(cluster: Cluster, person: Uint8Array, slots: Candidate[]): Promise<void> {
  const candidates = slots.map((slot) => ({ place: { case: "name" as const, value: slot.place } }));
  const held = await cluster.call((node) => node.bookings.createHold, {
    legs: [{ candidates }],
    person,
    holdSeconds: 300,
    requestId: uuid7(),
  });
  const grant = held.grants[0];
  console.log(`Holding ${describe(slots[grant.choice])}`);

  const answer = await terminal.question("Book it? [y/n] ");
  const request = { name: grant.name, fencing: held.fencing, requestId: uuid7() };
  if (answer === "y") {
    await cluster.call((node) => node.bookings.confirmHold, request);
    console.log(`Booked bookings/${grant.id}`);
  } else {
    await cluster.call((node) => node.bookings.releaseHold, request);
    console.log("Released");
  }
}

/** Searches again if others took all the slots first. */
async function searchAndBook(cluster: Cluster, person: Uint8Array): Promise<void> {
  for (let searches = 0; searches < MAX_SEARCHES; searches++) {
    const slots = await search(cluster, person);
    if (slots.length === 0) break;
    try {
      return await book(cluster, person, slots);
    } catch (error) {
      if (ConnectError.from(error).code !== Code.Aborted) throw error;
    }
  }
  fail("No appointment is free");
}

/** Uses the facility's time zone, which may differ from the device's. */
function describe({ startTime, timeZone, facilityDisplayName }: Candidate): string {
  const start = startTime && timestampDate(startTime).toLocaleString("es-MX", { timeZone });
  return `${start} at ${facilityDisplayName}`;
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

const urls = process.argv.slice(2);
if (urls.length === 0) fail("usage: node dist/book.js URL...");
try {
  const cluster = new Cluster(urls);
  const person = await signIn(cluster);
  await searchAndBook(cluster, person);
} catch (error) {
  fail(ConnectError.from(error).message);
}
terminal.close();
