/**
 * `MAX_SEND_PING_INTERVAL` in ClientCnxn: a client that wakes after sending nothing for this long
 * pings.
 */
const MAX_SEND_PING_INTERVAL_US = 10_000_000;
/** A client that wakes after sending nothing for longer than this pings this much earlier. */
const EARLY_US = 1_000_000;

/** The delay before a rejected client tries the next server. */
export const RETRY_US = 20_000;
/** The number of times per session timeout that the client's TCP stack retransmits a ping. */
const RETRANSMITS_PER_TIMEOUT = 12;

export function retransmitIntervalUs(sessionTimeoutUs: number): number {
  return Math.floor(sessionTimeoutUs / RETRANSMITS_PER_TIMEOUT);
}

/**
 * Returns how long a client waits for its server before it disconnects (ClientCnxn.onConnected).
 */
export function readTimeoutUs(sessionTimeoutUs: number): number {
  return Math.floor((sessionTimeoutUs * 2) / 3);
}

/** Returns the timeout for connecting to one server (ClientCnxn.onConnected). */
export function connectTimeoutUs(sessionTimeoutUs: number, servers: number): number {
  return Math.floor(sessionTimeoutUs / servers);
}

/**
 * The timing of ClientCnxn.SendThread.run (ZooKeeper 3.8): when to disconnect, ping and wake up.
 * The loop runs when a message arrives or is sent, and when its sleep ends. An idle client
 * therefore pings every half read timeout, which is a third of the session timeout. That may exceed
 * the 10 s maximum, which is checked only when the loop wakes.
 */
export class ClientLoop {
  readonly readTimeoutUs: number;
  readonly #nowUs: () => number;
  #heardUs = 0;
  #sentUs = 0;

  /** `nowUs` reads the client's monotonic clock. */
  constructor(sessionTimeoutUs: number, nowUs: () => number) {
    this.readTimeoutUs = readTimeoutUs(sessionTimeoutUs);
    this.#nowUs = nowUs;
  }

  /** Records that any message arrived from the server. */
  heard(): void {
    this.#heardUs = this.#nowUs();
  }

  /** Records that the client sent any message. */
  sent(): void {
    this.#sentUs = this.#nowUs();
  }

  isLost(): boolean {
    return this.#untilLostUs() <= 0;
  }

  isPingDue(): boolean {
    return this.#untilPingUs() <= 0 || this.#idleSendUs() > MAX_SEND_PING_INTERVAL_US;
  }

  /** Returns how long to sleep if no message wakes the loop. */
  sleepUs(): number {
    return Math.max(0, Math.min(this.#untilLostUs(), this.#untilPingUs()));
  }

  #untilLostUs(): number {
    return this.readTimeoutUs - (this.#nowUs() - this.#heardUs);
  }

  #untilPingUs(): number {
    const idleUs = this.#idleSendUs();
    return Math.floor(this.readTimeoutUs / 2) - idleUs - (idleUs > EARLY_US ? EARLY_US : 0);
  }

  #idleSendUs(): number {
    return this.#nowUs() - this.#sentUs;
  }
}
