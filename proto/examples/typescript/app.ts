// What both programs share. Their arguments are the URLs of the nodes.

import { createInterface } from "node:readline/promises";
import { type Timestamp, timestampDate } from "@bufbuild/protobuf/wkt";
import { ConnectError } from "@connectrpc/connect";
import { Cluster } from "./cluster.js";
import { Device } from "./device.js";
import { Session, SignedOut } from "./session.js";

export const terminal = createInterface({ input: process.stdin, output: process.stdout });

/** Uses the visit's time zone, which may differ from the device's. */
export function localTime(time: Timestamp | undefined, timeZone: string): string {
  return time ? timestampDate(time).toLocaleString("es-MX", { timeZone }) : "A bed";
}

export function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

/** Runs a task, after signing the citizen in if the device has no session. */
export async function run(task: (session: Session) => Promise<void>): Promise<void> {
  const urls = process.argv.slice(2);
  if (urls.length === 0) fail(`usage: node ${process.argv[1]} URL...`);

  try {
    const session = new Session(new Cluster(urls), await Device.open());
    if (!session.isSignedIn) {
      await session.signIn(await terminal.question("CURP: "), () => terminal.question("Code: "));
    }
    await task(session);
  } catch (error) {
    if (error instanceof SignedOut) fail("Signed out; start the app again to sign in");
    fail(ConnectError.from(error).message);
  }
  terminal.close();
}
