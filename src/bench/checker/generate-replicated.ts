import type { HistoryEvent } from '../../history/index.ts';
import { createRandom } from './generate-history.ts';

export interface ReplicatedHistory {
  /**
   * The level that the store guarantees. With `sequential`, reads lag behind the log. With
   * `causal`, a client also sees its own writes before the earlier writes of others.
   */
  readonly store: 'linearizable' | 'sequential' | 'causal';
  readonly operations: number;
  /** The number of distinct values. By default each is written once. */
  readonly values?: number;
  /** Whether a client takes a new process number after a timeout, as in Jepsen. */
  readonly renumbers: boolean;
  readonly seed: number;
}

const CLIENTS = 10;
const KEYS = 10;
const MAX_LAG_WRITES = 20;
/** Half of the operations are writes, so 2% of all operations time out. */
const WRITE_TIMEOUT_PERCENT = 4;

/** Generates the events of ten clients that share one log. */
export function* generateReplicated(options: ReplicatedHistory): Generator<HistoryEvent> {
  const { store, operations, values, renumbers } = options;
  const randomBelow = createRandom(options.seed);
  const log: { key: number; value: number; client: number }[] = [];
  const clients = Array.from({ length: CLIENTS }, (_, process) => ({ process, seen: 0 }));
  const pending = new Map<number, HistoryEvent>();
  const complete = (client: number, invocation: HistoryEvent): HistoryEvent => {
    const session = clients[client]!;
    const key = invocation.key as number;
    if (invocation.f === 'write') {
      log.push({ key, value: invocation.value as number, client });
      if (store !== 'causal') session.seen = log.length;
      if (randomBelow(100) >= WRITE_TIMEOUT_PERCENT) return { ...invocation, type: 'ok' };
      if (renumbers) session.process += CLIENTS;
      return { ...invocation, type: 'info' };
    }
    const lag = store === 'linearizable' ? 0 : randomBelow(MAX_LAG_WRITES + 1);
    session.seen = Math.max(session.seen, log.length - lag);
    const write = log.findLast(
      (entry, at) => entry.key === key && (at < session.seen || entry.client === client),
    );
    return { ...invocation, type: 'ok', value: write?.value ?? null };
  };
  // An operation is invoked, takes effect and completes in three separate turns of its client.
  for (let started = 0; started < operations || pending.size > 0;) {
    const client = randomBelow(CLIENTS);
    const event = pending.get(client);
    if (event?.type === 'invoke') pending.set(client, complete(client, event));
    else if (event !== undefined) {
      pending.delete(client);
      yield event;
    } else if (started < operations) {
      started += 1;
      const value = values === undefined ? started : randomBelow(values);
      const request = randomBelow(2) === 0 ? { f: 'read' } : { f: 'write', value };
      const { process } = clients[client]!;
      pending.set(client, { process, type: 'invoke', key: randomBelow(KEYS), ...request });
      yield pending.get(client)!;
    }
  }
}
