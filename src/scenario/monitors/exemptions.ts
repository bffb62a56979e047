import { because, fact, type Fact } from '../../checker/index.ts';
import {
  describeExemption,
  type Exemption,
  type InvariantViolation,
  type Risk,
  type ViolationEvidence,
} from '../../protocols/index.ts';
import {
  NEMESIS_GENERATORS,
  type FaultEngine,
  type FaultReport,
  type NodeId,
  type Simulation,
} from '../../sim/index.ts';
import { addToGroup } from '../../util/index.ts';
import { isBasedOnBuiltIn } from '../model/registry.ts';
import { findAcceptedRisk, listTriggers } from '../model/risks.ts';
import type { Scenario } from '../model/scenario.ts';
import { BROKEN_ASSUMPTION, type DelayMonitor } from './delay-monitor.ts';

/** The parts of `World` that decide whether a violation is exempt. */
interface ExemptionContext {
  readonly scenario: Scenario;
  readonly monitor: unknown;
  readonly delays: Pick<DelayMonitor, 'listBrokenBounds'> | null;
  readonly simulation: Pick<Simulation, 'nameOf' | 'hosts' | 'trace'>;
  readonly faults: Pick<FaultEngine, 'reports' | 'listEffectiveKinds'>;
}

/**
 * Decides for each violation whether the user has accepted it. That takes a cause, and for a
 * built-in protocol the declaration `may-fail`. A property whose violations were all excused neither
 * fails the run nor passes. One that is declared `violated` is never excused, nor is one of an edited
 * scenario.
 * @internal
 */
export class Exemptions {
  /** The reason for the first excused violation, by property name. */
  readonly reasons = new Map<string, string>();
  /** The causes of the excused violations. A protocol that only returns text does not say. */
  readonly causes = new Set<'setting' | 'fault' | 'unknown'>();
  /** The cause of the first violation that has one but is not accepted, by property name. */
  readonly withheld = new Map<string, string>();
  /** The first violation of each mechanism check that a changed rule caused, by property name. */
  readonly differences = new Map<string, string>();
  readonly #world: ExemptionContext;
  readonly #restartEvents = new Map<NodeId, number[]>();

  constructor(world: ExemptionContext) {
    this.#world = world;
  }

  /** Returns true, and records why, if this one violation is excused. */
  tryExempt(property: string, evidence: ViolationEvidence = {}): boolean {
    return this.apply(property, evidence) !== null;
  }

  /** Like {@link tryExempt}, but returns the excuse. */
  apply(property: string, evidence: ViolationEvidence): Exemption | null {
    const { scenario } = this.#world;
    const { declared, mayFail, isEdited, subject } = scenario;
    if (declared[property] === 'violated') return null;
    const restore = this.#blameRestore(evidence);
    const exemption = restore ?? this.#askProtocol(property, evidence) ?? this.#blameRisk(property);
    if (exemption === null) return null;
    // The user has written the fault that restores a disk, and the excuses of their own protocol.
    const isWritten = mayFail.includes(property) || restore !== null || !isBasedOnBuiltIn(subject);
    const isAccepted = isWritten && isEdited !== true;
    const reasons = isAccepted ? this.reasons : this.withheld;
    if (!reasons.has(property)) reasons.set(property, describeExemption(exemption));
    if (!isAccepted) return null;
    const { setting, faults = [] } = exemption;
    this.causes.add(setting !== undefined ? 'setting' : faults.length > 0 ? 'fault' : 'unknown');
    return exemption;
  }

  /** Whether the run has had what a risk needs: one of its faults, or a delay beyond its bound. */
  hasOccurred(risk: Risk): boolean {
    const { faults, delays } = this.#world;
    if (risk.faults === undefined) return true;
    const isLate = delays?.listBrokenBounds().some(({ types }) => types !== undefined) === true;
    const effective: readonly string[] = faults.listEffectiveKinds();
    return (
      (isLate && risk.assumption === 'messages arrive in time') ||
      listTriggers(risk).some((kind) => effective.includes(NEMESIS_GENERATORS.get(kind)!.faultKind))
    );
  }

  /** Such a risk cannot say which operations it explains, so it explains all. */
  #blameRisk(property: string): Exemption | null {
    const risk = findAcceptedRisk(this.#world.scenario, property, (one) => this.hasOccurred(one));
    if (risk === undefined) return null;
    return { reason: risk.reason, setting: risk.settings[0] ?? '', revise: () => 'void' };
  }

  #askProtocol(property: string, evidence: ViolationEvidence): Exemption | null {
    const { scenario, monitor, faults } = this.#world;
    if (monitor === null) return null;
    const kinds = new Set<string>(faults.listEffectiveKinds());
    if (scenario.mayLose === true) kinds.add('messages');
    const { duplicatePpm = 0, reorderPpm = 0 } = scenario.network;
    const isUnreliable = scenario.mayLose === true || duplicatePpm > 0 || reorderPpm > 0;
    const found: Exemption[] = [];
    const reason = scenario.subject.findExemption?.(monitor, property, [...kinds], isUnreliable, {
      ...evidence,
      onExemption: (exemption) => found.push(exemption),
    });
    if (reason == null) return null;
    return found.find((exemption) => describeExemption(exemption) === reason) ?? { reason };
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

  /** Names the restored disks, which may or may not have caused a violation. */
  listBroken(): Fact[] {
    return this.#listRestores().map((restore) =>
      because(
        BROKEN_ASSUMPTION,
        fact`Broken assumption: A disk keeps what was synced. Here ${describeRestore(restore)}.`,
      ),
    );
  }

  /** Call this before a node's program is created. */
  onNodeStart(node: NodeId): void {
    const { hosts, trace } = this.#world.simulation;
    if (hosts[node]!.incarnation > 1) addToGroup(this.#restartEvents, node, trace.events);
  }

  /**
   * A restore explains what its node lacks while it recovers from the backup. No later violation can
   * be traced to it, so those fail the run.
   */
  #blameRestore({ violation }: ViolationEvidence): Exemption | null {
    if (violation === undefined) return null;
    const { simulation } = this.#world;
    const isRecovering = (node: NodeId, { startEvent }: FaultReport): boolean =>
      this.#restartEvents.get(node)?.find((event) => event >= startEvent!) ===
      simulation.trace.events;
    const restore = this.#listRestores().find((one) =>
      violation.nodes.some(
        (node) => one.targets.includes(simulation.nameOf(node)) && isRecovering(node, one),
      ),
    );
    if (restore === undefined) return null;
    const { id, kind, targets } = restore;
    const lacks = violation.sentence.replace(/\.$/, '');
    return {
      reason: `${targets.join(', ')} restarted from a backup: ${lacks}`,
      faults: [{ id, kind }],
    };
  }

  #listRestores(): FaultReport[] {
    return this.#world.faults
      .reports()
      .filter(({ kind, effect }) => kind === 'disk-restore' && effect > 0);
  }
}

function describeRestore({ targets, id }: FaultReport): string {
  return `the disk of ${targets.join(', ')} was restored from a backup (${id}), which lost acknowledged writes`;
}
