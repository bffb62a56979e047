import type { NodeEnv } from '../../sim/engine/env.ts';

/**
 * Size of the connection id range of one process incarnation. No process opens this many
 * connections.
 */
const CONNECTIONS_PER_INCARNATION = 1_000_000;

/**
 * Server side of the client connections. As with TCP, a duplicated message is delivered only once,
 * and a restarted process does not accept requests on its predecessor's connections.
 */
export class Connections {
  /** Sequence number of the last accepted request on each connection. */
  readonly #last = new Map<number, number>();
  readonly #first: number;

  constructor({ incarnation }: NodeEnv) {
    this.#first = incarnation * CONNECTIONS_PER_INCARNATION;
  }

  open(): number {
    const connection = this.#first + this.#last.size;
    this.#last.set(connection, 0);
    return connection;
  }

  /** Classifies a request. `closed` means that the connection belongs to an earlier process. */
  accept(connection: number, sequence: number): 'new' | 'repeated' | 'closed' {
    const last = this.#last.get(connection);
    if (last === undefined) return 'closed';
    if (sequence <= last) return 'repeated';
    this.#last.set(connection, sequence);
    return 'new';
  }
}
