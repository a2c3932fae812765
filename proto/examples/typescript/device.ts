// What the app keeps between launches: its key, and the refresh token that is bound to the key.

import { createHash, randomUUID } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { calculateJwkThumbprint, exportJWK, generateKeyPair, type JWK, SignJWT } from "jose";

const FILE = "device.json";
const ALGORITHM = "ES256";

type Stored = { privateKey: JWK; publicKey: JWK; refreshToken: string };

export class Device {
  private constructor(private readonly stored: Stored) {}

  static async open(): Promise<Device> {
    if (existsSync(FILE)) return new Device(JSON.parse(readFileSync(FILE, "utf8")));

    const pair = await generateKeyPair(ALGORITHM, { extractable: true });
    return new Device({
      privateKey: await exportJWK(pair.privateKey),
      publicKey: await exportJWK(pair.publicKey),
      refreshToken: "",
    });
  }

  /** Empty while the citizen is signed out. */
  get refreshToken(): string {
    return this.stored.refreshToken;
  }

  saveRefreshToken(token: string): void {
    this.stored.refreshToken = token;
    writeFileSync(`${FILE}.new`, JSON.stringify(this.stored), { mode: 0o600 });
    renameSync(`${FILE}.new`, FILE);
  }

  thumbprint(): Promise<string> {
    return calculateJwkThumbprint(this.stored.publicKey);
  }

  /** Signs a DPoP proof (RFC 9449) for one attempt of a call. A renewal has no access token. */
  prove(url: string, timeMs: number, accessToken?: string): Promise<string> {
    const ath = accessToken && createHash("sha256").update(accessToken).digest("base64url");
    return new SignJWT({ jti: randomUUID(), htm: "POST", htu: url, ath })
      .setProtectedHeader({ typ: "dpop+jwt", alg: ALGORITHM, jwk: this.stored.publicKey })
      .setIssuedAt(Math.floor(timeMs / 1000))
      .sign(this.stored.privateKey);
  }
}
