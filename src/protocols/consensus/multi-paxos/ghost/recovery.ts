import { aboutEntry } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact, phrase, type Fact } from '../../../../checker/index.ts';
import { electionBoundUs } from '../../../kit/election-timeout.ts';
import { createViolation, type ViolationReporter } from '../../../kit/violations.ts';
import type { InjectedFaults, InvariantViolation } from '../../../kit/protocol.ts';
import type { PaxosConfig } from '../config.ts';
import type { PaxosView } from '../observer.ts';
import { findLeader } from '../view.ts';

/**
 * Liveness checks after all faults are healed: a leader is elected and every server learns all
 * chosen values.
 */
export class Recovery {
  readonly #reporter: ViolationReporter;
  readonly #config: PaxosConfig;
  readonly #servers: number;
  readonly #nowUs: () => number;
  /** Running servers, indexed by node id. */
  readonly #running: (PaxosView | undefined)[] = [];
  readonly #injected: InjectedFaults | undefined;
  #healedUs: number | null = null;

  constructor(
    reporter: ViolationReporter,
    config: PaxosConfig,
    servers: number,
    nowUs: () => number,
    injected?: InjectedFaults,
  ) {
    this.#injected = injected;
    this.#reporter = reporter;
    this.#config = config;
    this.#servers = servers;
    this.#nowUs = nowUs;
  }

  started(node: PaxosView): void {
    this.#running[node.id] = node;
  }

  crashed(id: NodeId): void {
    if (id < this.#servers) this.#running[id] = undefined;
  }

  healed(): void {
    this.#healedUs = this.#nowUs();
  }

  unfinished(): readonly InvariantViolation[] {
    if (this.#healedUs === null) return [];
    const absent = this.#running.findIndex(
      (node, id) =>
        node?.inert !== false && this.#injected?.hasHit(id, 'loses-synced-data') === false,
    );
    if (absent >= 0) {
      const message = fact`After the faults were healed, ${this.#reporter.name(absent)} does not take part, although no fault destroyed its data.`;
      return [createViolation('servers-catch-up', [absent], message, this.#states())];
    }
    const active = this.#running.filter((node) => node !== undefined).filter(({ inert }) => !inert);
    // Progress is not required unless a majority of the servers can participate.
    if (active.length <= this.#servers >> 1) return [];
    const leader = findLeader(active);
    const states = this.#states();
    if (leader === null) {
      const overdue = this.#nowUs() - this.#healedUs > electionBoundUs(this.#config);
      const name = overdue ? 'leader-within-bound' : 'servers-catch-up';
      return [
        createViolation(
          name,
          [],
          fact`No leader was elected after the faults were healed.`,
          states,
        ),
      ];
    }
    const name = this.#reporter.name(leader.id);
    if (leader.openSlots > 0)
      return [
        createViolation(
          'servers-catch-up',
          [leader.id],
          aboutEntry(
            leader.chosenUpTo + 1,
            fact`After the faults were healed, ${name} still has ${leader.openSlots} slots that are proposed but not executed.`,
          ),
          states,
        ),
      ];
    return active
      .filter(({ chosenUpTo }) => chosenUpTo < leader.chosenUpTo)
      .map(({ id, chosenUpTo }) =>
        createViolation(
          'servers-catch-up',
          [id],
          aboutEntry(
            chosenUpTo + 1,
            fact`After the faults were healed, ${this.#reporter.name(id)} has learned only up to slot ${chosenUpTo}, while the leader ${name} has reached slot ${leader.chosenUpTo}.`,
          ),
          states,
        ),
      );
  }

  /** Counts the slots that the servers have yet to learn. */
  countBacklog(): number {
    const running = this.#running.filter((node) => node !== undefined);
    const last = Math.max(...running.map(({ chosenUpTo }) => chosenUpTo));
    const open = findLeader(running)?.openSlots ?? 0;
    return running.reduce((sum, { chosenUpTo }) => sum + last + open - chosenUpTo, 0);
  }

  /** Describes the state of each running server. */
  #states(): Fact[] {
    return this.#running.flatMap((node) =>
      node === undefined
        ? []
        : [
            fact`${this.#reporter.name(node.id)}: ${node.inert ? fact`inert` : phrase(node.role)}, ballot ${node.currentBallot}, decided up to slot ${node.chosenUpTo}`,
          ],
    );
  }
}
