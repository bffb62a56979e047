import { fact, type Fact } from '../../../checker/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { NeedlessWaits } from '../../kit/needless-waits.ts';
import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { TccCoordinator } from './coordinator.ts';
import type { TccMessage } from './messages.ts';

/** Checks that the coordinator leaves nothing to a timeout or a retry that it can do at once. */
export class TccWaits extends NeedlessWaits<TccMessage> {
  #coordinator: TccCoordinator | null = null;
  /** The transactions whose decision has become durable in this event. */
  readonly #settled: string[] = [];
  #isResuming = false;

  watch(coordinator: TccCoordinator): void {
    this.#coordinator = coordinator;
  }

  coordinatorRecovered(node: NodeId): void {
    this.#isResuming = this.isActive;
    this.acted(node);
  }

  decisionDurable(node: NodeId, gid: string): void {
    if (this.isActive) this.#settled.push(gid);
    this.acted(node);
  }

  override interrupted(node: NodeId): void {
    super.interrupted(node);
    if (node !== this.#coordinator?.env.id) return;
    this.#isResuming = false;
    this.#settled.length = 0;
  }

  protected override expect(
    from: NodeId,
    to: NodeId,
    message: TccMessage,
  ): (() => Fact | null) | null {
    if (message.type !== 'TryReply' || message.ok || this.#coordinator?.isServing !== true)
      return null;
    const { gid } = message;
    const global = this.#coordinator.globals.get(gid);
    if (global?.status !== 'trying' || !global.work.has(from)) return null;
    return () =>
      global.status !== 'trying'
        ? null
        : aboutTransaction(
            gid,
            fact`${this.name(to)} has not decided ${gid}, although its branch at ${this.name(from)} has failed.`,
          );
  }

  protected override findOpenStep(node: NodeId): Fact | null {
    if (this.#coordinator?.env.id !== node) return null;
    if (!this.#isResuming && this.#settled.length === 0) return null;
    const { globals } = this.#coordinator;
    const gids = this.#isResuming ? [...globals.keys()] : [...this.#settled];
    this.#isResuming = false;
    this.#settled.length = 0;
    for (const gid of gids) {
      const global = globals.get(gid);
      if (global?.settled !== true) continue;
      const isOutcome = (sent: TccMessage): boolean =>
        (sent.type === 'Confirm' || sent.type === 'Cancel') && sent.gid === gid;
      const missed = global.pending.find(
        (service) => this.findSent(service, isOutcome) === undefined,
      );
      if (missed !== undefined)
        return aboutTransaction(
          gid,
          fact`${this.name(node)} knows the outcome of ${gid}, but did not send it to ${this.name(missed)}.`,
        );
    }
    return null;
  }
}
