import type { NodeId } from '../../../../sim/index.ts';
import { ReplayWindow } from '../../common/index.ts';
import type { WatchEvent } from '../messages.ts';
import type { WatchNotification } from '../server/watches.ts';

/** A request that this many later ones of its session have overtaken counts as lost. */
export const MAX_RECENT_REQUESTS = 16;

/**
 * The server's end of a client connection, which models TCP. Outgoing messages are numbered and
 * buffered until they are acknowledged. A watch event therefore arrives before any response that
 * shows the change, and nothing is lost while the connection is open.
 */
export class Connection {
  readonly session: number;
  readonly client: NodeId;
  readonly number: number;
  /** Unique across restarts, unlike `number`, which a late copy of `Connect` brings back. */
  readonly socket: string;
  /**
   * The id of the call that opened the connection. Earlier calls belong to an earlier connection.
   */
  readonly #openedBy: number;
  readonly #taken = new ReplayWindow(MAX_RECENT_REQUESTS);
  #sent = 0;
  #unacknowledged: { readonly number: number; readonly send: () => void }[] = [];

  constructor(session: number, client: NodeId, number: number, openedBy: number, socket: string) {
    this.session = session;
    this.client = client;
    this.number = number;
    this.socket = socket;
    this.#openedBy = openedBy;
  }

  /**
   * Returns whether a call is new. TCP would not deliver duplicates or calls from an earlier
   * connection.
   */
  accept(call: number): boolean {
    return call > this.#openedBy && this.#taken.accept(call);
  }

  /** The number of remembered calls and unacknowledged messages. */
  get size(): number {
    return this.#taken.size + this.#unacknowledged.length;
  }

  /** The number of messages sent. */
  get sent(): number {
    return this.#sent;
  }

  send(send: (number: number) => void): void {
    this.#sent += 1;
    const number = this.#sent;
    const transmit = (): void => {
      send(number);
    };
    this.#unacknowledged.push({ number, send: transmit });
    transmit();
  }

  /** Sends a watch event for the transaction `zxid`. */
  sendEvent(
    { event, path }: WatchNotification,
    zxid: number,
    send: (event: WatchEvent) => void,
  ): void {
    this.send((number) => {
      send({ type: 'WatchEvent', event, path, zxid, connection: this.number, number });
    });
  }

  received(upTo: number): void {
    this.#unacknowledged = this.#unacknowledged.filter(({ number }) => number > upTo);
  }

  retransmit(): void {
    for (const { send } of this.#unacknowledged) send();
  }
}
