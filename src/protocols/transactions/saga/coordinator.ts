import type { Message, NodeEnv, NodeId } from '../../../sim/index.ts';
import { type Change, groupByOwner } from '../common/bank.ts';
import { LoggedNode } from '../../kit/logged-node.ts';
import { RequestDeduplicator } from '../common/request-deduplicator.ts';
import type { SagaConfig } from './config.ts';
import type { ActionReply, Begin, SagaMessage, ToCoordinator } from './messages.ts';
import type { SagaObserver } from './observer.ts';
import type { CoordinatorRecord, SagaOutcome, Step } from './records.ts';

/** A saga in progress. */
export interface Saga {
  readonly gid: string;
  readonly request: string;
  readonly steps: readonly Step[];
  /**
   * Index of the current step: the one being executed, or after a failure the one being
   * compensated.
   */
  current: number;
  /** Index of the first step that needs no compensation, or null while the saga moves forward. */
  failed: number | null;
  /** Number of steps whose action may have been sent. */
  sent: number;
  /** The state of the global timeout. */
  deadline: 'none' | 'pending' | 'expired';
  /** True once the record for the current direction is durable. */
  settled: boolean;
  attempts: number;
  retryUs: number;
  readonly retryTimer: string;
}

/**
 * Saga coordinator (Garcia-Molina & Salem 1987). It runs local transactions one after another, and
 * each is visible immediately. If one fails, the earlier ones are compensated in reverse order.
 * Each step is retried until it gets a response, or until the global timeout rolls the saga back.
 */
export class SagaCoordinator extends LoggedNode<CoordinatorRecord> {
  protected readonly config: SagaConfig;
  protected readonly services: readonly NodeId[];
  protected readonly observer: SagaObserver | null;
  readonly sagas = new Map<string, Saga>();
  readonly #requests: RequestDeduplicator<SagaOutcome>;

  constructor(
    env: NodeEnv,
    config: SagaConfig,
    services: readonly NodeId[],
    observer: SagaObserver | null,
  ) {
    super(env, observer?.coordinatorLog(env.id) ?? null);
    this.config = config;
    this.services = services;
    this.observer = observer;
    this.#requests = new RequestDeduplicator(env);
  }

  protected override replay(records: readonly CoordinatorRecord[]): void {
    this.sagas.clear();
    this.#requests.clear();
    for (const record of records) {
      const { kind, gid } = record;
      const saga = this.sagas.get(gid);
      if (kind === 'began') {
        this.sagas.set(gid, this.#saga(gid, record.request, record.steps));
        this.#requests.reopen(record.request);
      } else if (saga === undefined) continue;
      else if (kind === 'locked') this.relock(saga, record.step);
      else if (kind === 'pivoted') saga.deadline = 'none';
      else if (kind === 'failed') {
        saga.deadline = record.timedOut === true ? 'expired' : 'none';
        saga.failed = record.failed;
        saga.current = record.failed - 1;
      } else {
        this.#requests.decided(saga.request, kind);
        this.sagas.delete(gid);
        this.released(gid);
      }
    }
    for (const saga of this.sagas.values()) {
      saga.settled = true;
      // Progress is not logged, so any action may be in flight.
      saga.sent = saga.steps.length;
    }
  }

  #saga(gid: string, request: string, steps: readonly Step[]): Saga {
    return {
      gid,
      request,
      steps,
      current: 0,
      failed: null,
      sent: 0,
      deadline: this.config.timeoutUs === null ? 'none' : 'pending',
      settled: false,
      attempts: 0,
      retryUs: this.config.retryUs,
      retryTimer: `retry:${gid}`,
    };
  }

  /** Progress is not logged, so the steps are repeated after a restart. They are idempotent. */
  protected override resume(): void {
    for (const saga of [...this.sagas.values()]) this.#start(saga);
  }

  /** A monotonic clock does not survive a restart, so a recovered saga gets a full timeout. */
  #start(saga: Saga): void {
    if (saga.deadline === 'pending')
      this.env.setTimer(`deadline:${saga.gid}`, this.config.timeoutUs!);
    this.proceed(saga);
  }

  protected override receive(from: NodeId, received: Message, replyTo: number): void {
    const message = received as ToCoordinator;
    switch (message.type) {
      case 'Begin':
        this.#begin(from, message, replyTo);
        break;
      case 'ActionReply':
        this.#onActionReply(message);
        break;
      case 'CompensateReply':
        this.#onCompensateReply(message.gid, message.step);
        break;
    }
  }

  protected override timeout(purpose: string, gid: string): void {
    const saga = this.sagas.get(gid);
    if (saga?.settled !== true) return;
    if (purpose === 'retry') this.onStepTimeout(saga);
    else if (purpose === 'deadline' && saga.deadline === 'pending') this.#timeOut(saga);
  }

  #begin(from: NodeId, { request, changes }: Begin, replyTo: number): void {
    const gid = this.#requests.register(from, request, replyTo);
    if (gid === null) return;
    const steps = this.order(changes);
    const saga = this.#saga(gid, request, steps);
    this.sagas.set(gid, saga);
    this.observer?.began(gid, request, steps);
    this.log.append({ kind: 'began', gid, request, steps });
    this.afterBegin(() => {
      saga.settled = true;
      this.env.mark('acting', { gid });
      this.#start(saga);
    });
  }

  /** The saga must be durable before its first action, or a crash would leave it half done. */
  protected afterBegin(then: () => void): void {
    this.log.force(then);
  }

  /**
   * Orders compensatable steps (debits, which can be rejected) before retriable ones (credits).
   * Compensations then only refund, so they always succeed.
   */
  protected order(changes: readonly Change[]): readonly Step[] {
    const debits: Change[] = [];
    const credits: Change[] = [];
    for (const change of changes) (change.delta < 0 ? debits : credits).push(change);
    return [...this.toSteps(debits), ...this.toSteps(credits)];
  }

  /** Creates one step per service. */
  protected toSteps(changes: readonly Change[]): readonly Step[] {
    return groupByOwner(changes, this.services);
  }

  /** Sends the current step, or ends the saga if none is left. */
  protected proceed(saga: Saga): void {
    const { gid, steps, current, failed } = saga;
    if (failed === null && current === steps.length) {
      this.#end(saga, 'committed', '');
      return;
    }
    if (failed !== null && current < 0) {
      const reason = saga.deadline === 'expired' ? 'timed out' : `step ${failed + 1} failed`;
      this.#end(saga, 'compensated', reason);
      return;
    }
    if (saga.deadline === 'pending' && !this.isCompensatable(steps[current]!)) {
      this.#pivot(saga);
      return;
    }
    if (failed === null && !this.mayAct(saga)) return;
    const step = this.stepAt(saga);
    const { node, changes } = steps[step]!;
    saga.sent = Math.max(saga.sent, step + 1);
    if (failed === null) this.transmit(node, { type: 'Action', gid, step, changes });
    else this.transmit(node, { type: 'Compensate', gid, step });
    this.env.setTimer(saga.retryTimer, saga.retryUs);
  }

  /** Returns the index of the step to send. Compensations run in reverse order. */
  protected stepAt({ current }: Saga): number {
    return current;
  }

  /** A plain saga takes no locks, so a step may always run. */
  protected mayAct({ failed }: Saga): boolean {
    return failed === null;
  }

  /** Restores a step's locks from the log. Only AT mode has locks. */
  protected relock(saga: Saga, step: number): void {
    throw new TypeError(
      `${saga.gid} has a lock record for step ${step}, but this coordinator does not use locks`,
    );
  }

  /** Called when the saga has ended. */
  protected released(gid: string): void {
    this.env.log(() => `${gid} holds nothing any more`);
  }

  /**
   * A missing response does not reveal the step's outcome, so the step is retried with backoff and
   * never treated as rejected.
   */
  protected onStepTimeout(saga: Saga): void {
    saga.attempts += 1;
    saga.retryUs = Math.min(2 * saga.retryUs, this.config.retryMaxUs);
    if (saga.attempts === this.config.alertAfter)
      this.env.mark('alert', { gid: saga.gid, reason: 'no response to a step' });
    this.proceed(saga);
  }

  #timeOut(saga: Saga): void {
    saga.deadline = 'expired';
    this.env.mark('timed-out', { gid: saga.gid });
    saga.current = this.countStepsToUndo(saga);
    this.fail(saga);
  }

  /**
   * After the global timeout, a step without a response is compensated too, because it may have run
   * or may still run (dtm-labs/dtm#272).
   */
  protected countStepsToUndo({ sent }: Saga): number {
    return sent;
  }

  /** A credit can be spent at once, so taking it back could overdraw the account. */
  protected isCompensatable({ changes }: Step): boolean {
    return changes.every(({ delta }) => delta < 0);
  }

  /** Ends the global timeout durably, so that a restarted coordinator does not roll back either. */
  #pivot(saga: Saga): void {
    this.#cancelTimers(saga);
    this.#logAndProceed(saga, { kind: 'pivoted', gid: saga.gid });
  }

  #cancelTimers(saga: Saga): void {
    this.env.cancelTimer(saga.retryTimer);
    if (saga.deadline !== 'pending') return;
    saga.deadline = 'none';
    this.env.cancelTimer(`deadline:${saga.gid}`);
  }

  #onActionReply({ gid, step, ok }: ActionReply): void {
    const saga = this.sagas.get(gid);
    if (saga?.settled !== true || saga.failed !== null || step !== saga.current) return;
    saga.attempts = 0;
    saga.retryUs = this.config.retryUs;
    if (!ok) {
      this.fail(saga);
      return;
    }
    saga.current += 1;
    this.proceed(saga);
  }

  /** Logs the failure and starts compensating. */
  protected fail(saga: Saga): void {
    const { gid, current } = saga;
    saga.failed = current;
    saga.current = current - 1;
    this.#cancelTimers(saga);
    this.env.mark('compensating', { gid, failed: current });
    const record = { kind: 'failed', gid, failed: current } as const;
    this.#logAndProceed(saga, saga.deadline === 'expired' ? { ...record, timedOut: true } : record);
  }

  #logAndProceed(saga: Saga, record: CoordinatorRecord): void {
    saga.settled = false;
    this.log.append(record);
    this.log.force(() => {
      saga.settled = true;
      this.proceed(saga);
    });
  }

  #onCompensateReply(gid: string, step: number): void {
    const saga = this.sagas.get(gid);
    if (saga?.settled !== true || saga.failed === null || step !== this.stepAt(saga)) return;
    saga.current -= 1;
    this.proceed(saga);
  }

  #end(saga: Saga, outcome: SagaOutcome, reason: string): void {
    const { gid, request } = saga;
    saga.settled = false;
    this.#cancelTimers(saga);
    this.log.append({ kind: outcome, gid });
    this.log.force(() => {
      this.sagas.delete(gid);
      this.released(gid);
      this.#requests.decided(request, outcome);
      this.env.mark('ended', { gid, outcome });
      this.#requests.replyToAll(gid, request, outcome, reason);
    });
  }

  protected transmit(to: NodeId, message: SagaMessage): void {
    this.observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }
}
