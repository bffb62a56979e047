/** What one connection is told. */
export interface Told {
  readonly connection: number;
  readonly bytes: Buffer;
  /** Simulated time that it took, beyond what any answer takes. */
  readonly tookUs: number;
}

/** A database behind a server's connections. Its calls take no simulated time by themselves. */
export interface DatabaseEngine {
  readonly version: string;
  /** A run begins: the database is as the schema made it. */
  begin(seed: number, nowUs: number): void;
  /** The server's process has ended: what was not committed is gone, and so are all connections. */
  crash(nowUs: number): void;
  open(connection: number, nowUs: number): void;
  /**
   * Messages of a client up to one that asks for an answer. Returns what came of it, also for others who waited for this; nothing for
   * `connection` itself: it waits.
   */
  run(connection: number, messages: readonly Buffer[], nowUs: number): readonly Told[];
  close(connection: number, nowUs: number): readonly Told[];
  /** Who has what this connection waits for; null: it does not wait. */
  holderFor(connection: number): number | null;
  /** A connection that waits gets an error in place of what it has asked for. `code`, `reason`: why, if nobody else can say. */
  cancel(connection: number, code: string, reason: string): readonly Told[];
  /** Why a connection that waits is there, as the end of "waits for n2, ...". */
  readonly whyWaiting: string;
  /** After this time it waits no more, since it might for ever; null: the server itself sees to that. */
  readonly longestWaitUs: number | null;
}
