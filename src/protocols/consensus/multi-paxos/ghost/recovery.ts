import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact, type Fact } from '../../../../checker/verdict/fact.ts';
import { electionBoundUs } from '../../../kit/election-timeout.ts';
import { broken, type Judge } from '../../../kit/judge.ts';
import type { InvariantViolation } from '../../../kit/protocol.ts';
import type { PaxosConfig } from '../config.ts';
import type { PaxosView } from '../observer.ts';
import { leaderOf } from '../view.ts';

/** What must become true once all faults are healed: somebody leads, and every server comes to know what is decided. */
export class Recovery {
  readonly #judge: Judge;
  readonly #config: PaxosConfig;
  readonly #servers: number;
  readonly #nowUs: () => number;
  /** By id: those that run. */
  readonly #running: (PaxosView | undefined)[] = [];
  #healedUs: number | null = null;

  constructor(judge: Judge, config: PaxosConfig, servers: number, nowUs: () => number) {
    this.#judge = judge;
    this.#config = config;
    this.#servers = servers;
    this.#nowUs = nowUs;
  }

  started(node: PaxosView): void {
    this.#running[node.id] = node;
  }

  crashed(id: NodeId): void {
    this.#running[id] = undefined;
  }

  healed(): void {
    this.#healedUs = this.#nowUs();
  }

  unfinished(): readonly InvariantViolation[] {
    if (this.#healedUs === null) return [];
    const able = this.#running.filter((node) => node !== undefined).filter(({ inert }) => !inert);
    // Without a majority of servers that may take part nothing can be asked.
    if (able.length <= this.#servers >> 1) return [];
    const leader = leaderOf(able);
    const states = this.#states();
    if (leader === null) {
      const overdue = this.#nowUs() - this.#healedUs > electionBoundUs(this.#config);
      const name = overdue ? 'leader-within-bound' : 'servers-catch-up';
      return [broken(name, [], fact`After the heal no server leads.`, states)];
    }
    const name = this.#judge.name(leader.id);
    if (leader.openSlots > 0)
      return [
        broken(
          'servers-catch-up',
          [leader.id],
          fact`After the heal ${name} has ${leader.openSlots} slots that are begun and not executed.`,
          states,
        ),
      ];
    return able
      .filter(({ chosenUpTo }) => chosenUpTo < leader.chosenUpTo)
      .map(({ id, chosenUpTo }) =>
        broken(
          'servers-catch-up',
          [id],
          fact`After the heal ${this.#judge.name(id)} knows what is decided up to slot ${chosenUpTo} only, and ${name}, who leads, up to slot ${leader.chosenUpTo}.`,
          states,
        ),
      );
  }

  /** A line for each server. */
  #states(): Fact[] {
    return this.#running.flatMap((node) =>
      node === undefined
        ? []
        : [
            fact`${this.#judge.name(node.id)}: ${node.inert ? 'inert' : node.role}, ballot ${node.currentBallot}, decided up to slot ${node.chosenUpTo}`,
          ],
    );
  }
}
