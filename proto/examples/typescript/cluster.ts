// A client that fails over between the nodes of a cluster.

import {
  type CallOptions,
  Code,
  ConnectError,
  createClient,
  type Interceptor,
} from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { AccessService } from "./generated/cupo/v1/access_service_pb.js";
import { BookingService } from "./generated/cupo/v1/booking_service_pb.js";

const MAX_ATTEMPTS = 20;
const TIMEOUT_MS = 10_000;

type Node = ReturnType<typeof connect>;

export type Method<Input, Output> = (
  node: Node,
) => (request: Input, options: CallOptions) => Promise<Output>;

/** Returns the headers of one attempt to call a URL. */
type Credentials = (url: string) => Promise<Record<string, string>>;

function connect(url: string, credentials?: Credentials) {
  const authenticate: Interceptor = (next) => async (request) => {
    const headers = credentials ? await credentials(request.url) : {};
    for (const [name, value] of Object.entries(headers)) request.header.set(name, value);
    return next(request);
  };
  const transport = createGrpcWebTransport({ baseUrl: url, interceptors: [authenticate] });
  return {
    access: createClient(AccessService, transport),
    bookings: createClient(BookingService, transport),
  };
}

function isRetryable(error: ConnectError): boolean {
  // fetch reports a network failure as a TypeError, which has no gRPC status.
  if (error.cause instanceof TypeError) return true;
  return error.code === Code.Unavailable || error.code === Code.DeadlineExceeded;
}

export class Cluster {
  private current = 0;

  constructor(private readonly urls: string[]) {}

  /** Tries the nodes in turn. All attempts share a request ID, so only one is applied. */
  async call<Input, Output>(
    method: Method<Input, Output>,
    request: NoInfer<Input>,
    credentials?: Credentials,
  ): Promise<Output> {
    for (let attempt = 1; ; attempt++) {
      const index = this.current;
      const url = this.urls[index];
      try {
        return await method(connect(url, credentials))(request, { timeoutMs: TIMEOUT_MS });
      } catch (error) {
        if (attempt === MAX_ATTEMPTS || !isRetryable(ConnectError.from(error))) throw error;
      }
      console.error(`${url} is unavailable; retrying`);
      this.current = (index + 1) % this.urls.length;
      // The jitter keeps apps from all retrying at once.
      await new Promise((resolve) => setTimeout(resolve, 500 + Math.random() * 1000));
    }
  }
}
