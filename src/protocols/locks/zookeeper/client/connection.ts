import type { NodeId } from '../../../../sim/engine/env.ts';
import type { WatchEvent } from '../messages.ts';
import type { Notice } from '../server/watches.ts';

/**
 * The server's end of a client connection, which models TCP. Outgoing messages are numbered and
 * buffered until they are acknowledged. A watch event therefore arrives before any response that
 * shows the change, and nothing is lost while the connection is open.
 */
export class Connection {
  readonly session: number;
  readonly client: NodeId;
  readonly number: number;
  /**
   * The id of the call that opened the connection. Earlier calls belong to an earlier connection.
   */
  readonly #openedBy: number;
  readonly #taken = new Set<number>();
  #sent = 0;
  #kept: { readonly number: number; readonly send: () => void }[] = [];

  constructor(session: number, client: NodeId, number: number, openedBy: number) {
    this.session = session;
    this.client = client;
    this.number = number;
    this.#openedBy = openedBy;
  }

  /**
   * Returns whether a call is new. TCP would not deliver duplicates or calls from an earlier
   * connection.
   */
  takes(call: number): boolean {
    if (call <= this.#openedBy || this.#taken.has(call)) return false;
    this.#taken.add(call);
    return true;
  }

  /** The number of messages sent. */
  get sent(): number {
    return this.#sent;
  }

  say(send: (number: number) => void): void {
    this.#sent += 1;
    const number = this.#sent;
    const again = (): void => {
      send(number);
    };
    this.#kept.push({ number, send: again });
    again();
  }

  /** Sends a watch event for the transaction `zxid`. */
  tell({ event, path }: Notice, zxid: number, send: (told: WatchEvent) => void): void {
    this.say((number) => {
      send({ type: 'WatchEvent', event, path, zxid, connection: this.number, number });
    });
  }

  received(upTo: number): void {
    this.#kept = this.#kept.filter(({ number }) => number > upTo);
  }

  sayAgain(): void {
    for (const { send } of this.#kept) send();
  }
}
