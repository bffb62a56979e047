import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact } from '../../../../checker/verdict/fact.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import type { Content, Entry } from '../records.ts';

/** Checks that the messages of an account reach the broker in A's commit order. */
export class OutboxChecker {
  readonly #reporter: ViolationReporter;
  readonly #broker: NodeId;
  #commits = 0;
  /** The position of each key in A's commit order. */
  readonly #order = new Map<string, number>();
  /** For each account, the latest commit whose message has reached the broker. */
  #latest = new Map<string, number>();
  #seen = new Set<string>();

  constructor(reporter: ViolationReporter, broker: NodeId) {
    this.#reporter = reporter;
    this.#broker = broker;
  }

  committed(key: string): void {
    this.#commits += 1;
    this.#order.set(key, this.#commits);
  }

  /** Called when the broker has recovered. Messages that are no longer in its log do not count. */
  recovered(entries: readonly Entry[]): void {
    this.#latest = new Map();
    this.#seen = new Set();
    for (const { record } of entries) if (record.kind === 'message') this.arrived(record.content);
  }

  arrived({ key, producer, shardKey }: Content): void {
    const order = this.#order.get(key);
    if (order === undefined || this.#seen.has(key)) return;
    this.#seen.add(key);
    const account = `${producer} ${shardKey}`;
    const latest = this.#latest.get(account) ?? 0;
    if (order < latest)
      this.#reporter.violated(
        'outbox-order',
        [producer, this.#broker],
        fact`${key} reached the broker after a message of account ${shardKey} that A had committed later.`,
      );
    this.#latest.set(account, Math.max(order, latest));
  }
}
