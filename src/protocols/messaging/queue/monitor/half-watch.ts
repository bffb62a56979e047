import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact, type Fact } from '../../../../checker/verdict/fact.ts';
import type { Judge } from '../../../kit/judge.ts';
import type { BrokerState } from '../broker/broker-state.ts';
import type { MessagingConfig } from '../config.ts';
import type { BrokerRecord, HalfEnd } from '../records.ts';

/** Judges how half messages end, from the broker's log. */
export class HalfWatch {
  readonly #judge: Judge;
  readonly #broker: NodeId;
  readonly #checkMax: number;
  readonly #state: () => BrokerState;
  readonly #takesLateCommits: boolean;
  /** `CheckTx` that were sent, by half message. */
  readonly #checks = new Map<string, number>();
  checks = 0;
  openMax = 0;

  /** `state`: what the broker's log says, without the record that is judged. */
  constructor(
    judge: Judge,
    broker: NodeId,
    { checkMax, lateCommit }: Pick<MessagingConfig, 'checkMax' | 'lateCommit'>,
    state: () => BrokerState,
  ) {
    this.#takesLateCommits = lateCommit === 'delivered';
    this.#judge = judge;
    this.#broker = broker;
    this.#checkMax = checkMax;
    this.#state = state;
  }

  checking(half: string): void {
    this.checks += 1;
    this.#checks.set(half, (this.#checks.get(half) ?? 0) + 1);
  }

  did(record: BrokerRecord): void {
    if (record.kind === 'half')
      this.openMax = Math.max(this.openMax, this.#state().halves.size + 1);
    else if (record.kind === 'message') this.#became(record.half, record.content.key);
    else if (record.kind === 'ops') for (const { half, end } of record.ends) this.#ended(half, end);
  }

  #became(half: string | null, key: string): void {
    if (half !== null && this.#state().ended.get(half) === 'committed')
      this.#violated(
        'message-once',
        fact`the half message ${half} has ended, and becomes a message of ${key} once more.`,
      );
  }

  #ended(half: string, end: HalfEnd): void {
    const before = this.#state().ended.get(half);
    const isLateCommit = this.#takesLateCommits && end === 'committed';
    if (before !== undefined && before !== end && !isLateCommit)
      this.#violated(
        'half-ends-once',
        fact`the half message ${half} ended as ${before} and as ${end}.`,
      );
    if (end !== 'discarded') return;
    const checks = this.#checks.get(half) ?? 0;
    if (checks < this.#checkMax)
      this.#violated(
        'checked-in-full',
        fact`the half message ${half} is discarded after ${checks} checks; it is entitled to ${this.#checkMax}.`,
      );
  }

  #violated(invariant: string, sentence: Fact): void {
    this.#judge.violated(invariant, [this.#broker], sentence);
  }
}
