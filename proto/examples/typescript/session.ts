// A citizen's session, which the app renews until it ends.

import { timestampMs } from "@bufbuild/protobuf/wkt";
import { Code, ConnectError } from "@connectrpc/connect";
import { v7 as uuid7 } from "uuid";
import { ServerClock } from "./clock.js";
import type { Cluster, Method } from "./cluster.js";
import type { Device } from "./device.js";
import { errorMetadata } from "./errors.js";

const DEVICE_NAME = "App de muestra";

/** The session has ended, so the citizen must sign in again. */
export class SignedOut extends Error {}

/** A refresh token is `forged` once the operator has removed the key that signed it. */
function hasEnded(error: unknown): boolean {
  const why = errorMetadata(error, "why");
  return why === "ended" || why === "forged";
}

export class Session {
  readonly clock = new ServerClock(async () => {
    const { serverTime } = await this.cluster.call((node) => node.access.getCaller, {});
    if (!serverTime) throw new Error("the server did not send its time");
    return timestampMs(serverTime);
  });
  private accessToken = "";

  constructor(
    private readonly cluster: Cluster,
    private readonly device: Device,
  ) {}

  get isSignedIn(): boolean {
    return this.device.refreshToken !== "";
  }

  /** The server rejects an ID whose time is far from its own. */
  async requestId(): Promise<string> {
    return uuid7({ msecs: await this.clock.now() });
  }

  async signIn(curp: string, askForCode: () => Promise<string>): Promise<void> {
    const person = { person: { case: "curp" as const, value: curp } };
    await this.cluster.call((node) => node.access.sendSignInCode, { person });

    const response = await this.cluster.call((node) => node.access.signIn, {
      proof: { case: "oneTimeCode", value: { person, code: await askForCode() } },
      dpopJkt: await this.device.thumbprint(),
      deviceDisplayName: DEVICE_NAME,
      requestId: await this.requestId(),
    });
    this.accessToken = response.token;
    this.device.saveRefreshToken(response.refreshToken);
  }

  /** Calls a method as the citizen. If the access token is rejected, renews it and tries again. */
  async call<Input, Output>(
    method: Method<Input, Output>,
    request: NoInfer<Input>,
  ): Promise<Output> {
    const send = () =>
      this.cluster.call(method, request, async (url) => ({
        authorization: `DPoP ${this.accessToken}`,
        dpop: await this.device.prove(url, await this.clock.now(), this.accessToken),
      }));

    try {
      if (this.accessToken) return await send();
    } catch (error) {
      if (ConnectError.from(error).code !== Code.Unauthenticated) throw error;
    }
    await this.renew();
    return send();
  }

  /** After any failure but the end of the session, the same refresh token still works. */
  private async renew(): Promise<void> {
    const { refreshToken } = this.device;
    if (!refreshToken) throw new SignedOut();

    // A wrong time may be why the access token was rejected.
    this.clock.reset();
    try {
      const renewed = await this.cluster.call(
        (node) => node.access.renewSession,
        { refreshToken },
        async (url) => ({ dpop: await this.device.prove(url, await this.clock.now()) }),
      );
      this.accessToken = renewed.token;
    } catch (error) {
      if (!hasEnded(error)) throw error;
      this.device.saveRefreshToken("");
      throw new SignedOut();
    }
  }
}
