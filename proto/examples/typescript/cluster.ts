// A client that fails over between the nodes of a cluster.

import { type CallOptions, Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { AccessService } from "./generated/cupo/v1/access_service_pb.js";
import { BookingService } from "./generated/cupo/v1/booking_service_pb.js";

const MAX_ATTEMPTS = 20;
const TIMEOUT_MS = 10_000;

type Node = ReturnType<typeof connect>;

function connect(url: string) {
  const transport = createGrpcWebTransport({ baseUrl: url });
  return {
    url,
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
  token = "";
  private readonly nodes: Node[];
  private current = 0;

  constructor(urls: string[]) {
    this.nodes = urls.map(connect);
  }

  /** Tries the nodes in turn. All attempts share a request ID, so only one is applied. */
  async call<Input, Output>(
    method: (node: Node) => (request: Input, options: CallOptions) => Promise<Output>,
    request: NoInfer<Input>,
  ): Promise<Output> {
    const headers = this.token ? { authorization: `Bearer ${this.token}` } : undefined;
    for (let attempt = 1; ; attempt++) {
      const node = this.nodes[this.current];
      try {
        return await method(node)(request, { headers, timeoutMs: TIMEOUT_MS });
      } catch (error) {
        if (attempt === MAX_ATTEMPTS || !isRetryable(ConnectError.from(error))) throw error;
      }
      console.error(`${node.url} is unavailable; retrying`);
      this.current = (this.current + 1) % this.nodes.length;
      // The jitter keeps apps from all retrying at once.
      await new Promise((resolve) => setTimeout(resolve, 500 + Math.random() * 1000));
    }
  }
}
