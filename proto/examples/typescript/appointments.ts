// Lists the appointments of a citizen and their family.

import { localTime, run, terminal } from "./app.js";
import type { MyBooking } from "./generated/cupo/v1/my_booking_pb.js";
import type { Session } from "./session.js";

async function list(session: Session): Promise<MyBooking[]> {
  const all = [];
  let pageToken = "";
  do {
    const page = await session.call((node) => node.bookings.listMyBookings, { pageToken });
    all.push(...page.bookings);
    pageToken = page.nextPageToken;
  } while (pageToken);
  return all;
}

function describe({ booking, startTime, timeZone, facility, relativeDisplayName }: MyBooking) {
  const patient = relativeDisplayName && `, for ${relativeDisplayName}`;
  return `${booking?.name}: ${localTime(startTime, timeZone)} at ${facility?.displayName}${patient}`;
}

await run(async (session) => {
  do {
    const all = await list(session);
    console.log(all.length === 0 ? "No appointments" : all.map(describe).join("\n"));
  } while ((await terminal.question("Refresh? [y/n] ")) === "y");
});
