import { aboutTransaction } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact, phrase, type Fact } from '../../../../checker/index.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import type { BrokerState } from '../broker/broker-state.ts';
import type { MessagingConfig } from '../config.ts';
import type { BrokerRecord, HalfEnd } from '../records.ts';

/** Checks the outcomes of half messages, using the broker's log. */
export class HalfMessageChecker {
  readonly #reporter: ViolationReporter;
  readonly #broker: NodeId;
  readonly #checkMax: number;
  readonly #state: () => BrokerState;
  readonly #takesLateCommits: boolean;
  /** The number of `CheckTx` messages sent for each half message. */
  readonly #checks = new Map<string, number>();
  checks = 0;
  openMax = 0;

  /** `state` returns the broker's state before the record that is being checked. */
  constructor(
    reporter: ViolationReporter,
    broker: NodeId,
    { checkMax, lateCommit }: Pick<MessagingConfig, 'checkMax' | 'lateCommit'>,
    state: () => BrokerState,
  ) {
    this.#takesLateCommits = lateCommit === 'delivered';
    this.#reporter = reporter;
    this.#broker = broker;
    this.#checkMax = checkMax;
    this.#state = state;
  }

  checking(half: string): void {
    this.checks += 1;
    this.#checks.set(half, (this.#checks.get(half) ?? 0) + 1);
  }

  appended(record: BrokerRecord): void {
    if (record.kind === 'half')
      this.openMax = Math.max(this.openMax, this.#state().halves.size + 1);
    else if (record.kind === 'message') this.#checkQueued(record.half, record.content.key);
    else if (record.kind === 'ops') for (const { half, end } of record.ends) this.#ended(half, end);
  }

  #checkQueued(half: string | null, key: string): void {
    if (half !== null && this.#state().ended.get(half) === 'committed')
      this.#violated(
        'message-once',
        aboutTransaction(
          key,
          fact`half message ${half} was already committed, but ${key} was queued again.`,
        ),
      );
  }

  #ended(half: string, end: HalfEnd): void {
    const before = this.#state().ended.get(half);
    const isLateCommit = this.#takesLateCommits && end === 'committed';
    if (before !== undefined && before !== end && !isLateCommit)
      this.#violated(
        'half-ends-once',
        fact`half message ${half} was resolved as ${phrase(before)} and then as ${phrase(end)}.`,
      );
    if (end !== 'discarded') return;
    const checks = this.#checks.get(half) ?? 0;
    if (checks < this.#checkMax)
      this.#violated(
        'checked-in-full',
        fact`half message ${half} was discarded after ${checks} checks; checkMax is ${this.#checkMax}.`,
      );
  }

  #violated(invariant: string, message: Fact): void {
    this.#reporter.violated(invariant, [this.#broker], message);
  }
}
