// Overview: Tells bad luck from a system that makes no progress. Two causes of a missed bound are not
// the system's fault: background loss, and final reads that overload a server. A miss is bad luck
// only if both of these hold once those causes are removed:
//
// 1. The same run recovers. A system that never retries a lost message fails here.
// 2. A second run, relieved from the heal onward, meets every bound. A system that is merely too
//    slow fails here, such as one that needs a fallback because its notifications do not work.

import { because, fact, renderViolation, type Fact } from '../../checker/index.ts';
import type { FollowUps } from '../run/follow-up.ts';
import { withProperties } from '../run/run-metrics.ts';
import type { Relief, RunOptions } from '../run/run-options.ts';
import type { PropertyResult, RunResult } from '../run/run-result.ts';
import type { World } from '../run/world.ts';
import type { FinalOperations } from './final-operations.ts';

/** The first half of the confirmation, which is a part of the liveness phase. */
export class BoundConfirmation {
  readonly #world: World;
  readonly #operations: FinalOperations;
  /** Set in the second run, which gets no further chance. */
  readonly #givenRelief: Relief | undefined;
  /** If a server can serve one reader, each reader has left it less than one bound of work. */
  #backlogBounds = 0;
  /** Whether a server had a queue when the current bound began. */
  #wasBusy = false;

  constructor(world: World, operations: FinalOperations, relief: Relief | undefined) {
    this.#world = world;
    this.#operations = operations;
    this.#givenRelief = relief;
  }

  onHeal(): void {
    if (this.#givenRelief !== undefined) this.#apply(this.#givenRelief);
  }

  /**
   * Call it when a bound expires. Removes the causes of bad luck that are left, and returns whether
   * the step gets another bound.
   * @param mayOverload Whether the load of the final reads can be the cause.
   * @param listViolations Returns the verdicts that the run would get if it ended now.
   */
  relieve(mayOverload: boolean, listViolations: () => readonly PropertyResult[]): boolean {
    const world = this.#world;
    const before = world.missedBound?.relief ?? { stopsLoss: false, limitsReaders: false };
    const relief = {
      stopsLoss: world.scenario.mayLose === true,
      limitsReaders: before.limitsReaders || mayOverload,
    };
    const isNewOverload = relief.limitsReaders && !before.limitsReaders;
    const isSecondRun = this.#givenRelief !== undefined;
    if (!isSecondRun && !isNewOverload && relief.stopsLoss === before.stopsLoss)
      return this.#isWorkingOffReads();
    const violations = listViolations();
    if (violations.length === 0) return false;
    world.missedBound = { violations: world.missedBound?.violations ?? violations, relief };
    if (isSecondRun) return false;
    if (isNewOverload) this.#backlogBounds = world.readers.length;
    this.#wasBusy = this.#operations.isServerBusy;
    this.#apply(relief);
    return true;
  }

  #isWorkingOffReads(): boolean {
    this.#backlogBounds -= 1;
    // Only the backlog from before the groups earns another bound. Their own load does not.
    const mayGoOn = this.#operations.isDraining && this.#wasBusy && this.#backlogBounds >= 0;
    this.#wasBusy = this.#operations.isServerBusy;
    return mayGoOn;
  }

  #apply({ stopsLoss, limitsReaders }: Relief): void {
    if (stopsLoss) this.#world.network.stopBackgroundLoss();
    if (limitsReaders) this.#operations.limitReaders();
  }
}

/** The second half: makes the second run, and restores the violations if that misses a bound too. */
export function* confirmMissedBound(result: RunResult, options: RunOptions): FollowUps {
  const { world, scenario, schedule, properties, events } = result;
  if (world.missedBound === null || events === options.untilEvent) return result;
  const { violations, relief } = world.missedBound;
  const isMissed = (name: string): boolean => violations.some((one) => one.name === name);
  const isStuck = properties.some(({ name, verdict }) => verdict === 'violated' && isMissed(name));
  if (isStuck || world.isStoppedByViolation) return result;
  const { seed, invariants = true, freeze = false } = options;
  const second = yield {
    options: { seed, invariants, freeze, schedule, relief },
    isDecided: ({ missedBound }) => missedBound !== null,
  };
  const isBadLuck =
    second !== null &&
    second.missedBound === null &&
    !second.isStoppedByViolation &&
    second.simulation.trace.events < scenario.maxEvents;
  if (isBadLuck) return result;
  const reason = because('confirmed', explainConfirmation(relief));
  return withProperties(result, [
    ...violations.map((one) => ({
      ...one,
      ...renderViolation(one.anomaly!, [...(one.reasons ?? []), reason]),
    })),
    ...properties.filter(({ name }) => !isMissed(name)),
  ]);
}

function explainConfirmation({ limitsReaders }: Relief): Fact {
  return limitsReaders
    ? fact`A second run missed a bound too, without message loss after the heal and with fewer readers at a time.`
    : fact`A second run missed a bound too, without message loss after the heal.`;
}
