import type { InvariantViolation } from '../../protocols/index.ts';
import type { FaultEngine } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';

/** The parts of `World` that decide whether a violation is exempt. */
interface ExemptionContext {
  readonly scenario: Scenario;
  readonly monitor: unknown;
  readonly faults: Pick<FaultEngine, 'reports'>;
}

/**
 * Tracks the violations that correct code is allowed to have under this protocol, configuration and
 * faults. An exempt property is reported as not checked: it neither fails the run nor passes. A
 * property that the scenario declares `violated` is never exempt, nor is one of an edited scenario.
 * @internal
 */
export class Exemptions {
  /** The reason for each exemption, by property name. */
  readonly reasons = new Map<string, string>();
  /** The same for the properties that were not exempted, because the scenario is edited. */
  readonly withheld = new Map<string, string>();
  /** The first violation of each mechanism check that a changed rule caused, by property name. */
  readonly differences = new Map<string, string>();
  readonly #world: ExemptionContext;

  constructor(world: ExemptionContext) {
    this.#world = world;
  }

  /**
   * Call this when a property has just been violated. Returns true, and records why, if it is
   * exempt.
   */
  tryExempt(property: string): boolean {
    const { scenario, monitor, faults } = this.#world;
    if (this.tryExemptAfterRestore(property)) return true;
    if (scenario.declared[property] === 'violated' || monitor === null) return false;
    if (this.reasons.has(property)) return true;
    const kinds = new Set(
      faults.reports().flatMap(({ kind, effect }) => (effect > 0 ? [kind as string] : [])),
    );
    if (scenario.mayLose === true) kinds.add('messages');
    const { duplicatePpm = 0, reorderPpm = 0 } = scenario.network;
    const isUnreliable = scenario.mayLose === true || duplicatePpm > 0 || reorderPpm > 0;
    const reason = scenario.subject.excuse?.(monitor, property, [...kinds], isUnreliable) ?? null;
    return reason !== null && this.#grant(property, reason);
  }

  /**
   * Returns true, and records the violation, if it only shows that a changed rule differs from the
   * built-in mechanism. A declared property and a run with a planted bug keep the check.
   */
  tryAllowDifference(violation: InvariantViolation): boolean {
    const { subject, declared, bug } = this.#world.scenario;
    const { invariant } = violation;
    if (subject.mechanismChecks?.includes(invariant) !== true) return false;
    if (declared[invariant] !== undefined || bug !== null) return false;
    if (!this.differences.has(invariant)) this.differences.set(invariant, violation.sentence);
    return true;
  }

  /**
   * Exempts the property if a disk was restored from a backup. The node has then lost votes and
   * entries that it acknowledged, which no protocol tolerates.
   */
  tryExemptAfterRestore(property: string): boolean {
    const { scenario, faults } = this.#world;
    if (scenario.declared[property] === 'violated') return false;
    const restored = faults
      .reports()
      .find(({ kind, effect }) => kind === 'disk-restore' && effect > 0);
    if (restored === undefined) return false;
    return this.#grant(
      property,
      `the disk of ${restored.targets.join(', ')} was restored from a backup (${restored.id}), which lost acknowledged writes`,
    );
  }

  #grant(property: string, reason: string): boolean {
    const isGranted = this.#world.scenario.isEdited !== true;
    (isGranted ? this.reasons : this.withheld).set(property, reason);
    return isGranted;
  }
}
