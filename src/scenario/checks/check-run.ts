// Overview: This folder turns a finished run into one verdict for each property. check-run.ts
// combines the protocol's invariants, the history checkers, the liveness bound and the scenario's
// `require` section. The coverage checks detect vacuous passes: a run whose faults had no effect,
// or in which no request succeeded, is inconclusive. service-checks.ts leads to services/.

import type { History } from '../../history/index.ts';
import { because, fact, renderViolation, factText } from '../../checker/index.ts';
import type { InvariantViolation } from '../../protocols/index.ts';
import { checkAgreement } from './checker-agreement.ts';
import { checkCoverage } from './coverage.ts';
import { checkHistoryLevels } from './history-checks.ts';
import {
  combineViolations,
  reportExempt,
  createProperty,
  cutShort,
  NOT_HEALED,
  skip,
  skipUnasked,
  type Findings,
  type CheckResult,
} from './check-result.ts';
import { checkExceptions } from './exceptions.ts';
import { checkLiveness, reportEventLimit } from './liveness-verdict.ts';
import type { LivenessPhase } from './liveness.ts';
import {
  EXPECTATIONS_MET,
  BUG_ACTS,
  CHECKERS_AGREE,
  COVERAGE,
  ENDS,
  FAULTS_TOOK_EFFECT,
  LINEARIZABLE,
  LIVENESS,
  nameAdminProperty,
  NO_EXCEPTIONS,
  QUORUM_COMMITS,
  SETTINGS_TRIED,
  STATE_BOUNDED,
  TRAFFIC_BOUNDED,
} from '../model/property-names.ts';
import { listUnmeasured } from '../monitors/requirement-monitor.ts';
import { checkSettingsTried, nameCauses } from './risk-checks.ts';
import { withServerStates } from './server-states.ts';
import { measureRun } from '../run/run-metrics.ts';
import type { PropertyResult } from '../run/run-result.ts';
import { formatDuration } from '../spec/units.ts';
import type { LocatedViolation, World } from '../run/world.ts';
import { listMetricDefinitions } from '../metrics/metric-definitions.ts';
import { findServiceChecks } from './service-checks.ts';
import { hasUnexpectedViolation, markUnfinished } from './unfinished-checks.ts';
import { checkFaultEffects } from './scheduled-faults.ts';

const NOT_APPLICABLE: CheckResult = {
  verdict: 'vacuous',
  sentence: 'the scenario declares this property, but the run had nothing to check it on.',
  procedure: 'none',
};

/**
 * Checks every property of a finished run: invariants, the client history, liveness and coverage.
 */
export function checkRun(
  world: World,
  history: History,
  liveness: LivenessPhase | null,
  truncated: boolean,
  onlyLevels?: readonly string[],
): PropertyResult[] {
  const { scenario } = world;
  const services = findServiceChecks(scenario);
  const levels = checkHistoryLevels(world, history, onlyLevels);
  const linearizable = levels.find(([name]) => name === LINEARIZABLE)?.[1] ?? null;
  const progress = checkLiveness(world, history, liveness, truncated);
  const findings: Findings = [
    ...(services?.checkInvariants(world) ?? []),
    ...checkInvariants(world),
    ...levels,
    [CHECKERS_AGREE, checkAgreement(world.witness(), linearizable)],
    [LIVENESS, progress],
    [STATE_BOUNDED, checkIdleState(world, liveness)],
    [TRAFFIC_BOUNDED, checkTraffic(world)],
    [QUORUM_COMMITS, checkQuorum(world)],
    [ENDS, truncated && progress?.verdict !== 'inconclusive' ? reportEventLimit(world) : null],
    [
      NO_EXCEPTIONS,
      checkExceptions(
        world.simulation.failures,
        (node) => world.simulation.nameOf(node),
        (node) => node >= scenario.servers.length,
        services?.nameService && ((node) => services.nameService!(world.simulation, node)),
        (node) => services?.findEntry?.(world.simulation, node),
        scenario.subject.isBuiltIn,
      ),
    ],
    [FAULTS_TOOK_EFFECT, checkFaultEffects(scenario, world.faults)],
    // With a planted bug, `bug-acts` is added later, after the control run.
    ...(scenario.bug === null ? [[BUG_ACTS, null] as const] : []),
  ];
  const requirements = checkRequirements(world, history, truncated);
  const hasRequirements = requirements?.notJudged === undefined;
  const violation = hasUnexpectedViolation(world, findings)
    ? 'unexpected'
    : hasViolation(findings)
      ? 'expected'
      : null;
  const all: Findings = [
    ...nameCauses(world, nameBrokenAssumptions(world, findings)),
    [SETTINGS_TRIED, violation === null ? checkSettingsTried(scenario) : null],
    [COVERAGE, checkCoverage(world, history, violation, hasRequirements)],
    [EXPECTATIONS_MET, requirements],
  ];
  const properties = toProperties(world, markUnfinished(world, all, liveness, truncated));
  for (const note of services?.listNotes(world, properties) ?? [])
    world.simulation.limits.note(note);
  if (violation === 'unexpected') noteTornSectors(world);
  return properties;
}

/** A real disk writes a sector whole. Such a tear stands for a record that crosses into the next one. */
function noteTornSectors({ simulation, disks }: World): void {
  if (disks.tornNodes.size === 0) return;
  simulation.limits.note({
    kind: 'torn-sector',
    message:
      "A power loss tore an append inside a sector, as if it had crossed a boundary of 512 bytes. If your records never do, set `assumes: ['writes whole sectors']` in an adapter, or else `disk: { tornAt: 'sector' }`.",
  });
}

/**
 * Returns the violated properties of a run that would end now, at an expired bound.
 * @param overdue The work that has outlasted the bound.
 */
export function checkExpiredBound(
  world: World,
  liveness: LivenessPhase,
  overdue: readonly InvariantViolation[],
): PropertyResult[] {
  const { exemptions, scenario } = world;
  const unexcused = overdue.filter(
    (violation) =>
      !exemptions.tryExempt(violation.invariant, { violation }) &&
      !exemptions.tryAllowDifference(violation),
  );
  const findings: Findings = [
    ...[...Map.groupBy(unexcused, ({ invariant }) => invariant)].map(([name, violations]) => {
      const results = violations.map((one) => reportViolation(world, world.locate(one, true)));
      return [name, combineViolations(results)] as const;
    }),
    [LIVENESS, checkLiveness(world, world.buildHistory(), liveness, false)],
  ];
  return nameBrokenAssumptions(world, findings).flatMap(([name, result]) =>
    result?.verdict === 'violated'
      ? createProperty(name, withServerStates(world, name, result), scenario.declared[name])
      : [],
  );
}

function checkInvariants(world: World): Findings {
  const invariants = world.scenario.subject.invariants.filter(({ isAsync }) => isAsync !== true);
  return invariants.map(({ name }) => [name, checkInvariant(world, name)] as const);
}

/** Adds to each violation the assumptions about delays and disks that the run broke. */
function nameBrokenAssumptions({ delays, exemptions, exits }: World, findings: Findings): Findings {
  const broken = [
    ...(delays?.listBroken() ?? []),
    ...exemptions.listBroken(),
    ...(exits?.listHints() ?? []),
  ];
  if (broken.length === 0) return findings;
  return findings.map(([name, result]) => {
    if (result?.anomaly === undefined) return [name, result];
    const reasons = [...broken, ...(result.reasons ?? [])];
    return [name, { ...result, ...renderViolation(result.anomaly, reasons) }];
  });
}

function hasViolation(findings: Findings): boolean {
  return findings.some((finding) => finding[1]?.verdict === 'violated');
}

function toProperties(world: World, findings: Findings): PropertyResult[] {
  const { scenario } = world;
  const properties: PropertyResult[] = [];
  for (const [name, result] of findings) {
    const declared = scenario.declared[name];
    // A property that does not apply to this run is omitted, unless the scenario declares it.
    if (result === null && declared === undefined) continue;
    const checked = requireChecked(result ?? NOT_APPLICABLE, declared !== undefined);
    properties.push(createProperty(name, withServerStates(world, name, checked), declared));
  }
  return properties;
}

/**
 * A property that the scenario declares must be checked. If it was skipped, it is not exercised.
 */
export function requireChecked(result: CheckResult, declared: boolean): CheckResult {
  const { notJudged } = result;
  if (!declared || notJudged === undefined) return result;
  return {
    verdict: 'vacuous',
    sentence: `the scenario declares this property, but ${result.excused === true ? 'it has a violation that is excused' : 'it was not checked'}: ${notJudged}.`,
    procedure: 'none',
  };
}

function checkInvariant(world: World, name: string): CheckResult {
  const { subject } = world.scenario;
  if (subject.isCutShort?.(world.monitor, name) === true)
    return cutShort('another property failed first.');
  const violations = world.violations.filter(({ invariant }) => invariant === name);
  if (violations.length === 0)
    return (
      reportDifference(world, name) ??
      reportExempt(world, name) ??
      skipIfInapplicable(world, name) ?? { verdict: 'holds' }
    );
  return combineViolations(violations.map((violation) => reportViolation(world, violation)));
}

/** The `kind` of the reason that says when a monitor noticed a violation. */
export const DETECTION_TIME = 'seen at';

function reportViolation(world: World, violation: LocatedViolation): CheckResult {
  const { invariant: name, event, timeUs, evidence, subject, identity, assertionSite } = violation;
  const {
    anomaly = { kind: name, ...fact`${violation.sentence}` },
    reasons = violation.because.map((line) => fact`${line}`),
  } = violation;
  const seen = because(
    DETECTION_TIME,
    fact`Detected at event ${event}, ${formatDuration(timeUs)} into the run.`,
  );
  return {
    verdict: 'violated',
    ...renderViolation(anomaly, [...reasons, seen]),
    nodes: violation.nodes.map((node) => world.simulation.nameOf(node)),
    event,
    ...(violation.occurredUs !== undefined && { occurredUs: violation.occurredUs }),
    ...(assertionSite !== undefined && { assertionSite }),
    ...(identity !== undefined && { identity }),
    ...(subject !== undefined && { subject }),
    ...(evidence !== undefined && { evidence }),
  };
}

/** A mechanism check that differs neither passes nor fails. The note shows it in a campaign too. */
function reportDifference({ exemptions, simulation }: World, name: string): CheckResult | null {
  const difference = exemptions.differences.get(name);
  if (difference === undefined) return null;
  simulation.limits.note({
    kind: 'mechanism-differs',
    message: `${name} differs: it checks the built-in mechanism, so the safety checks decide. To enforce it, set \`properties: { ${name}: holds }\``,
  });
  return { verdict: 'holds', notJudged: difference, procedure: 'mechanism' };
}

function skipIfInapplicable(world: World, invariant: string): CheckResult | null {
  const reason = findSkipReason(world, invariant);
  return reason === null ? null : skipUnasked(reason);
}

/** Returns null unless the scenario sets `liveness.duringFaults`. */
function checkQuorum(world: World): CheckResult | null {
  if (world.quorumWatch === null) return null;
  const result = checkInvariant(world, QUORUM_COMMITS);
  return {
    sentence: world.quorumWatch.describe(),
    ...result,
    procedure: 'bound during faults',
  };
}

function checkTraffic(world: World): CheckResult | null {
  return world.traffic === null ? null : checkInvariant(world, TRAFFIC_BOUNDED);
}

function checkIdleState(world: World, liveness: LivenessPhase | null): CheckResult | null {
  if (liveness === null || world.scenario.checksProgress !== true) return null;
  if (liveness.idleState === null)
    return skipUnasked('the protocol declares no liveness.idleState');
  const result = checkInvariant(world, STATE_BOUNDED);
  if (result.verdict !== 'holds' || result.notJudged !== undefined) return result;
  return (
    liveness.idleState.result ??
    skipUnasked(world.core === null ? 'the run ended before the system was idle' : NOT_HEALED)
  );
}

/** Checks the `require` section. Returns null if it is empty. */
function checkRequirements(world: World, history: History, truncated: boolean): CheckResult | null {
  if (world.required.idle) return null;
  if (world.isStoppedByViolation || truncated) return cutShort('the run stopped before its end.');
  const { required, subject, servers, workload } = world.scenario;
  const isMeasured = Object.keys(required.figures).length > 0;
  const metrics = isMeasured ? measureRun(world, history) : [];
  const unmet = world.required.listUnmet(metrics);
  const [first, ...rest] = [
    ...unmet,
    ...listUnmeasured(
      required,
      metrics,
      listMetricDefinitions(subject, servers, workload?.keyNames),
    ),
  ];
  if (first === undefined) return { verdict: 'holds' };
  // If it is declared, `require` states correct behaviour instead of describing the original run.
  if (world.scenario.isEdited === true && world.scenario.declared[EXPECTATIONS_MET] === undefined)
    return skip(`the edited run differs from the original: ${factText(first).replace(/\.$/, '')}`);

  // With a kind of its own, shrinking cannot turn an exceeded bound into a metric that is missing.
  const kind = unmet.length === 0 ? 'not measured' : EXPECTATIONS_MET;
  return { verdict: 'violated', ...renderViolation({ kind, ...first }, rest) };
}

/** Returns the reason why an invariant was skipped in this run, or null if it was checked. */
export function findSkipReason(
  { monitor, scenario, core, operator }: Pick<World, 'monitor' | 'scenario' | 'core' | 'operator'>,
  invariant: string,
): string | null {
  const { subject, livenessUs, idleUs, config } = scenario;
  if (monitor === null) return 'invariant checks were turned off';
  const from = subject.invariants.find(({ name }) => name === invariant)?.from;
  if (from !== undefined) {
    if (livenessUs === null) return 'it needs a liveness phase (liveness is none)';
    if (core !== null) return NOT_HEALED;
    if (from === 'idle' && idleUs === 0) return 'it needs an idle period (set idle: 5s)';
  }
  for (const kind of operator?.counts.keys() ?? [])
    if (nameAdminProperty(kind) === invariant && !operator!.checked.has(kind))
      return 'the run did not show an effect of the operation';
  const all = subject.listSkipped?.(config, monitor) ?? [];
  return all.find(({ property }) => property === invariant)?.reason ?? null;
}
