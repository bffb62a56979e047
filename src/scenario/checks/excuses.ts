import type { FaultEngine } from '../../sim/faults/fault-engine.ts';
import type { Scenario } from '../scenario.ts';

/** What this run needs of its world to ask for an excuse. */
interface Excusable {
  readonly scenario: Scenario;
  readonly monitor: unknown;
  readonly faults: Pick<FaultEngine, 'reports'>;
}

/**
 * What correct code broke in this run because a rule of its protocol, or its configuration, lets it: no alarm, and no proof
 * either. Whatever a scenario declares violated needs no excuse.
 * @internal
 */
export class Excuses {
  /** By property: the reason. */
  readonly given = new Map<string, string>();
  readonly #world: Excusable;

  constructor(world: Excusable) {
    this.#world = world;
  }

  /** To be asked when this property has just been broken. */
  cover(property: string): boolean {
    const { scenario, monitor, faults } = this.#world;
    if (this.coverForgotten(property)) return true;
    if (scenario.declared[property] === 'violated' || monitor === null) return false;
    if (this.given.has(property)) return true;
    const kinds = new Set(
      faults.reports().flatMap(({ kind, effect }) => (effect > 0 ? [kind as string] : [])),
    );
    if (scenario.mayLose === true) kinds.add('messages');
    const reason = scenario.protocol.excuse?.(monitor, property, [...kinds]) ?? null;
    if (reason !== null) this.given.set(property, reason);
    return reason !== null;
  }

  /** Votes, entries and answers that a backup does not know were promised all the same: no protocol holds on such a disk. */
  coverForgotten(property: string): boolean {
    const { scenario, faults } = this.#world;
    if (scenario.declared[property] === 'violated') return false;
    const restored = faults
      .reports()
      .find(({ kind, effect }) => kind === 'disk-restore' && effect > 0);
    if (restored === undefined) return false;
    this.given.set(
      property,
      `an older disk was put back on ${restored.targets.join(', ')} (${restored.id}), and what it had promised since is forgotten`,
    );
    return true;
  }
}
