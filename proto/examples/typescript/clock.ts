// The server's time. A phone's own clock can be minutes or years off.

const JUMP_MS = 5_000;

/** Returns a value that changes if the phone sleeps, or if its clock is set. */
function drift(): number {
  return Date.now() - performance.now();
}

export class ServerClock {
  private measured?: { offset: number; drift: number };

  constructor(private readonly fetchServerTime: () => Promise<number>) {}

  /** Returns the server's time in milliseconds. */
  async now(): Promise<number> {
    if (!this.measured || Math.abs(drift() - this.measured.drift) > JUMP_MS) {
      const serverTime = await this.fetchServerTime();
      this.measured = { offset: serverTime - Date.now(), drift: drift() };
    }
    return Date.now() + this.measured.offset;
  }

  /** Makes the next reading ask the server again. */
  reset(): void {
    this.measured = undefined;
  }
}
