// Reads the details of an error.

import { BinaryReader } from "@bufbuild/protobuf/wire";
import { ConnectError } from "@connectrpc/connect";

/** Returns the values of a message's fields with this number. All must be length-delimited. */
function fields(message: Uint8Array, number: number): Uint8Array[] {
  const values = [];
  for (const reader = new BinaryReader(message); reader.pos < reader.len;) {
    const [found] = reader.tag();
    const value = reader.bytes();
    if (found === number) values.push(value);
  }
  return values;
}

/** Returns a value from the metadata of the error's google.rpc.ErrorInfo. */
export function errorMetadata(error: unknown, key: string): string | undefined {
  const text = (entry: Uint8Array, number: number) =>
    new TextDecoder().decode(fields(entry, number)[0]);

  for (const detail of ConnectError.from(error).details) {
    if (!("type" in detail) || detail.type !== "google.rpc.ErrorInfo") continue;
    const entry = fields(detail.value, 3).find((entry) => text(entry, 1) === key);
    if (entry) return text(entry, 2);
  }
  return undefined;
}
