import { fact, markText, phrase } from '../../../../util/index.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { BrokerState, type Half } from './broker-state.ts';
import type { EndTx, SendHalf, SendHalfReply } from '../messages.ts';
import { MirroredNode } from './mirrored-node.ts';
import type { BrokerRecord, Content, HalfEnd } from '../records.ts';

/**
 * Stores half messages, commits or rolls them back, and checks back with the producer until their
 * outcome is known.
 */
export abstract class HalfStore extends MirroredNode {
  state = this.#empty();
  #stored = 0;
  /** The responses that are waiting for the replica. */
  readonly #pendingReplies = new Map<
    string,
    { readonly to: NodeId; readonly stored: SendHalfReply }
  >();
  /** Half messages whose committed message is not durable yet. */
  protected readonly committing = new Set<string>();
  /** The outcomes that are waiting for the next batch of the op queue. */
  readonly #ops = new Map<string, HalfEnd>();

  #empty(): BrokerState {
    return new BrokerState(this.config.queues, this.config.groups);
  }

  protected override forget(): void {
    this.state = this.#empty();
    this.committing.clear();
    this.#ops.clear();
    this.#pendingReplies.clear();
  }

  protected override apply(record: BrokerRecord): void {
    this.state.apply(record, this.env.monotonicUs());
  }

  protected override serve(): void {
    this.env.setTimer('check', this.config.checkIntervalUs);
    if (this.config.flush === 'async') this.env.setTimer('flush', this.config.flushEveryUs);
  }

  protected override timeout(purpose: string, subject: string): void {
    if (purpose === 'check') {
      this.checkBack();
      this.env.setTimer('check', this.config.checkIntervalUs);
    } else if (purpose === 'flush') {
      this.log.force(() => undefined);
      this.env.setTimer('flush', this.config.flushEveryUs);
    } else if (purpose === 'ops') this.#writeOps();
    else if (purpose === 'replica') this.#onReplicaTimeout(subject);
    else this.mirrorTimeout(purpose);
  }

  /**
   * Every `SendHalf` creates a half message, even a retry. Each duplicate is resolved separately.
   */
  protected storeHalf(from: NodeId, { run, content }: SendHalf): void {
    this.#stored += 1;
    const half = `${this.epoch}-${this.#stored}`;
    const { key } = content;
    this.write({ kind: 'half', half, content });
    this.env.mark('half-stored', { key });
    const stored: SendHalfReply = { type: 'SendHalfReply', key, run, half, status: 'stored' };
    if (this.awaitsReplica()) this.#replyWithinTimeout(from, stored);
    else
      this.whenDurable(() => {
        this.transmit(from, stored);
      });
  }

  /** Responds within `replicaTimeout`, whether or not the replica has confirmed the message. */
  #replyWithinTimeout(to: NodeId, stored: SendHalfReply): void {
    const { half } = stored;
    const timer = `replica:${half}`;
    this.#pendingReplies.set(half, { to, stored });
    this.env.setTimer(timer, this.config.replicaTimeoutUs);
    this.whenDurable(() => {
      if (!this.#pendingReplies.delete(half)) return;
      this.env.cancelTimer(timer);
      this.transmit(to, stored);
    });
  }

  /**
   * Responds with `SLAVE_NOT_AVAILABLE`. A decides whether to continue. The half message remains
   * and is checked later.
   */
  #onReplicaTimeout(half: string): void {
    const pending = this.#pendingReplies.get(half);
    if (pending === undefined || !this.state.halves.has(half)) return;
    this.#pendingReplies.delete(half);
    this.transmit(pending.to, { ...pending.stored, status: 'replica-away' });
  }

  protected endTx({ half, verdict }: EndTx): void {
    const open = this.state.halves.get(half);
    if (open === undefined || this.isEnding(half) || verdict === 'unknown') {
      const withheld = verdict === 'commit' ? this.#withheld(half) : undefined;
      if (withheld === undefined) this.lateEnd(half, verdict);
      else this.end(withheld, true);
      return;
    }
    this.end(open, verdict === 'commit');
  }

  /**
   * Returns a rolled-back half message that a late commit revives. RocketMQ 4 reads it from the log
   * by offset and ignores any earlier outcome (EndTransactionProcessor). A duplicate commit creates
   * two messages in RocketMQ, but only one here.
   */
  #withheld(half: string): Half | undefined {
    if (this.config.lateCommit === 'refused' || this.committing.has(half)) return undefined;
    const isPending = ![undefined, 'committed'].includes(this.#ops.get(half));
    return isPending ? this.state.halves.get(half) : this.state.withheld.get(half);
  }

  /** Returns whether the outcome is known but not yet in the log. */
  protected isEnding(half: string): boolean {
    return this.committing.has(half) || this.#ops.has(half);
  }

  /** The outcome of a half message is final, so a duplicate `EndTx` queues no second message. */
  protected lateEnd(half: string, verdict: EndTx['verdict']): void {
    this.env.log(() => `ignores ${verdict} of ${half}`);
  }

  /**
   * Makes the message durable before recording the outcome. A crash in between causes a duplicate,
   * not a loss.
   */
  protected end({ half, content }: Half, commit: boolean): void {
    this.env.mark(commit ? 'half-committed' : 'half-rolled-back', { key: content.key });
    if (!commit) {
      this.op(half, 'rolledBack');
      return;
    }
    this.committing.add(half);
    this.put(content, half, () => {
      this.committing.delete(half);
      this.op(half, 'committed');
    });
  }

  /** Appends a message, which becomes readable once it is durable. */
  protected abstract put(content: Content, half: string | null, safe: () => void): void;

  /**
   * Writes outcomes to the op queue in batches. If a crash loses one, a later check recovers it.
   */
  protected op(half: string, end: HalfEnd): void {
    const { opBatchUs, opBatchMax } = this.config;
    if (opBatchUs === 0) {
      this.write({ kind: 'ops', ends: [{ half, end }] });
      return;
    }
    this.#ops.set(half, end);
    if (this.#ops.size >= opBatchMax) this.#writeOps();
    else if (this.#ops.size === 1) this.env.setTimer('ops', opBatchUs);
  }

  #writeOps(): void {
    const ends = [...this.#ops].map(([half, end]) => ({ half, end }));
    this.#ops.clear();
    if (ends.length > 0) this.write({ kind: 'ops', ends });
  }

  /** Step 4: checks every half message that is old enough with its producer. */
  protected checkBack(): void {
    for (const half of this.state.halves.values()) {
      if (this.isEnding(half.half) || this.immune(half)) continue;
      if (half.checks >= this.config.checkMax) this.discard(half);
      else this.check(half);
    }
  }

  protected check({ half, content }: Half): void {
    this.write({ kind: 'checked', half });
    this.transmit(this.checkTarget(content), { type: 'CheckTx', key: content.key, half });
  }

  /**
   * Returns the process to check with. Only the sending service (RocketMQ's producer group) knows
   * the outcome, so its processes are tried in turn.
   */
  protected abstract checkTarget(content: Content): NodeId;

  /** Returns whether a half message is too young to be checked. This does not use up a check. */
  protected immune({ createdUs }: Half): boolean {
    return this.env.monotonicUs() - createdUs < this.config.immunityUs;
  }

  protected discard({ half, content }: Half): void {
    this.op(half, 'discarded');
    this.alarm(content.key, 'no check-back resolved the half message');
  }

  /** Raises an alert for an operator. Scenarios see it as the mark `alert`. */
  protected alarm(key: string, reason: string): void {
    this.observer?.alarmed(key);
    this.env.mark(
      'alert',
      markText({ key, reason }, fact`raises an alert for ${key}: ${phrase(reason)}`),
    );
  }
}
