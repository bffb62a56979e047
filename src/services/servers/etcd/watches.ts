import type { KeyEvent } from '../../../protocols/locks/etcd/index.ts';
import type { Call, Callee } from '../grpc/grpc-server.ts';
import { isIn, type KeyHistory } from './key-history.ts';
import { watchRequest, watchResponse } from './messages.ts';
import { endOf, messageOf } from './ranges.ts';

const DELETED = 1;
/** The watch ID of a progress notification. */
const PROGRESS = -1;

interface Watch {
  readonly id: number;
  readonly key: string;
  readonly end: string | null;
  readonly filters: readonly number[];
  readonly hasBefore: boolean;
  readonly call: Call;
}

/** The watches registered on one member. */
export class Watches {
  readonly #history: KeyHistory;
  readonly #header: () => object;
  readonly #watches = new Set<Watch>();
  /** Number of history events that have been dispatched. */
  #told = 0;

  constructor(history: KeyHistory, header: () => object) {
    this.#history = history;
    this.#header = header;
  }

  /** Sends the events since the previous call to the matching watches. */
  tell(): void {
    const events = this.#history.from(this.#told);
    this.#told = this.#history.length;
    if (events.length > 0) for (const watch of this.#watches) this.#show(watch, events);
  }

  /** Serves a Watch stream, which can carry any number of watches. */
  readonly serve = (call: Call): Callee => {
    const own = new Map<number, Watch>();
    const forget = (): void => {
      for (const watch of own.values()) this.#watches.delete(watch);
    };
    return {
      message: (bytes) => {
        const request = watchRequest.decode(bytes);
        const { create_request: create, cancel_request: cancel } = request;
        if (create !== null) {
          const watch: Watch = {
            id: create.watch_id || own.size,
            key: create.key ?? '',
            end: endOf(create.range_end ?? ''),
            filters: create.filters ?? [],
            hasBefore: create.prev_kv ?? false,
            call,
          };
          own.set(watch.id, watch);
          this.#watches.add(watch);
          this.#say(call, { watch_id: watch.id, created: true });
          const from = create.start_revision ?? 0;
          if (from > 0) this.#show(watch, this.#history.since(from));
        } else if (cancel !== null) {
          const id = cancel.watch_id ?? 0;
          const watch = own.get(id);
          if (watch !== undefined) this.#watches.delete(watch);
          this.#say(call, { watch_id: id, canceled: true });
        } else this.#say(call, { watch_id: PROGRESS });
      },
      ended: () => {
        forget();
        call.end();
      },
      closed: forget,
    };
  };

  #say(call: Call, response: Parameters<typeof watchResponse.encode>[0]): void {
    call.send(watchResponse.encode({ header: this.#header(), ...response }));
  }

  #show({ id, key, end, filters, hasBefore, call }: Watch, events: readonly KeyEvent[]): void {
    const wanted = events.filter(
      (event) => isIn(event.key, key, end) && !filters.includes(event.after === null ? DELETED : 0),
    );
    if (wanted.length === 0) return;
    this.#say(call, {
      watch_id: id,
      events: wanted.map(({ key: of, revision, before, after }) => ({
        type: after === null ? DELETED : 0,
        kv: after === null ? { key: of, mod_revision: revision } : messageOf(after),
        prev_kv: hasBefore && before !== null ? messageOf(before) : null,
      })),
    });
  }
}
