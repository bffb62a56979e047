// Overview: The checks that the option `checks` turns on. They need no user code. Once all other
// properties of a run are decided, check-phase.ts continues the simulation: it replays requests,
// waits for the workers and watches for leaks. What it finds is a suspicion, which this file
// compares with a run without faults.

import { because, renderViolation, type Fact } from '../../checker/index.ts';
import { MeasuredRun } from '../../scenario/run/run-metrics.ts';
import {
  getOutcome,
  isFailure,
  type PropertyResult,
  type RunResult,
} from '../../scenario/run/run-result.ts';
import type { World } from '../../scenario/run/world.ts';
import {
  combineViolations,
  createProperty,
  cutShort,
  skip,
  type CheckResult,
} from '../../scenario/checks/check-result.ts';
import { requireChecked } from '../../scenario/checks/check-run.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { applyLimits } from '../../scenario/checks/simulator-limits.ts';
import { CheckPhase, PhaseAborted } from './check-phase.ts';
import type { CheckOutcome, Comparison, Finding } from './finding.ts';
import { checkShutdowns } from './graceful-shutdown.ts';
import { findLeakedTransactions, mayHaveLeakedTransaction } from './leaked-transactions.ts';
import { findTimerLevels, recordCallSites } from './observations.ts';
import {
  GRACEFUL_SHUTDOWN,
  NO_RESOURCE_LEAKS,
  REQUESTS_RECOVER,
  WORKERS_RECOVER,
  WORKS_WITHOUT_FAULTS,
  type CheckName,
} from '../../scenario/model/resilience-checks.ts';
import { checkRequests } from './requests-recover.ts';
import { checkLeaks } from './resource-leaks.ts';
import { checkWorkers } from './workers-recover.ts';
import type { FollowUps } from '../../scenario/run/follow-up.ts';
import type { RunOptions } from '../../scenario/run/run-options.ts';
import { referToCall } from '../../scenario/run/evidence.ts';
import {
  LIVENESS,
  NO_EXCEPTIONS,
  NO_HUNG_REQUESTS,
  SERVICE_RECOVERS,
} from '../../scenario/model/property-names.ts';

type Check = (phase: CheckPhase, earlier: CheckOutcome) => CheckOutcome;

/** In the order in which they run: watching precedes probes, and probes precede further faults. */
const CHECKS: readonly (readonly [CheckName, Check])[] = [
  [GRACEFUL_SHUTDOWN, checkShutdowns],
  [WORKERS_RECOVER, checkWorkers],
  [REQUESTS_RECOVER, checkRequests],
  [WORKERS_RECOVER, retest],
  [NO_RESOURCE_LEAKS, checkLeaks],
];
/** After one of these has failed, the checks would mostly report the same outage again. */
const OUTAGES: readonly string[] = [NO_EXCEPTIONS, SERVICE_RECOVERS, NO_HUNG_REQUESTS, LIVENESS];
/** It applies to `simTest()`, which has no event limit of its own. */
const MAX_PHASE_EVENTS = 1_000_000;
const MAX_CACHED_MEASUREMENTS = 100;

/** The shrinker repeats a seed with many schedules, which all have the same run without faults. */
const measurements = new WeakMap<object, Map<string, number>>();

/** The resilience checks of one finished run. Creating them continues its simulation. */
export class ResilienceChecks {
  /** Copies of the parts of the result that the phase would otherwise change. */
  readonly #before: Pick<RunResult, 'operations' | 'failures' | 'notes' | 'unsupported'>;
  /** A check has no entry if the phase was aborted before it was decided. */
  readonly #outcomes = new Map<CheckName, CheckOutcome>();
  readonly #measured: Map<string, number>;
  readonly #keyPrefix: string;
  /** The length of the run without the checks. */
  readonly #events: number;
  readonly #needsCallSites: boolean;
  /** The nodes that are down, which another property has reported. */
  readonly #lostNodes: readonly string[];

  /** Returns null if the run has no checks. */
  static run(result: RunResult, untilEvent: number = Infinity): ResilienceChecks | null {
    const { simulation } = result.world;
    const isObserved = findTimerLevels(simulation) !== undefined;
    return isObserved ? new ResilienceChecks(result, untilEvent) : null;
  }

  private constructor(result: RunResult, untilEvent: number) {
    const { world, scenario, failures, notes, unsupported } = result;
    this.#before = {
      operations: structuredClone(result.operations),
      failures: [...failures],
      notes: [...notes],
      unsupported: [...unsupported],
    };
    this.#measured = measurements.get(scenario.subject) ?? new Map<string, number>();
    if (this.#measured.size > MAX_CACHED_MEASUREMENTS) this.#measured.clear();
    measurements.set(scenario.subject, this.#measured);
    this.#keyPrefix = JSON.stringify([
      world.simulation.streams.seed,
      { ...scenario, subject: null, protocol: null, faults: null, nemesis: null },
    ]);
    const obstacle = findObstacle(result, untilEvent);
    const phase = ServiceActivity.find(world.simulation) && createPhase(world, untilEvent);
    this.#events = result.events;
    this.#lostNodes = listLostNodes(result);
    this.#needsCallSites =
      phase !== null &&
      obstacle === null &&
      scenario.checks!.includes(NO_RESOURCE_LEAKS) &&
      mayHaveLeakedTransaction(world.simulation);
    whileNotAborted(() => {
      for (const [name, check] of CHECKS) {
        if (!scenario.checks!.includes(name)) continue;
        const isPossible = phase !== null && (obstacle === null || name === GRACEFUL_SHUTDOWN);
        const earlier = this.#outcomes.get(name) ?? [];
        this.#outcomes.delete(name);
        this.#outcomes.set(
          name,
          isPossible ? check(phase, earlier) : (obstacle ?? { skipped: 'no service started' }),
        );
      }
    });
  }

  /** Returns the run's result with the checks as further properties. */
  *followUp(
    result: RunResult,
    options: RunOptions,
    runWithoutFaults: () => FollowUps<World | null>,
  ): FollowUps {
    if (this.#listUnmeasured().length > 0) {
      const faultFree = yield* runWithoutFaults();
      if (faultFree === null) return result;
      this.#compareWith(faultFree);
    }
    if (this.#needsCallSites) {
      const repeated = yield { options: { ...options, trace: 'off', prepare: recordCallSites } };
      if (repeated !== null) this.#attributeCalls(repeated);
    }
    return this.#addTo(result);
  }

  /** @param faultFree The same scenario and seed without faults, at the end of its run. */
  #compareWith(faultFree: World): void {
    const phase = createPhase(faultFree, Infinity);
    whileNotAborted(() => {
      phase.awaitResponses();
      for (const comparison of this.#listUnmeasured()) {
        const key = this.#keyPrefix + comparison.key;
        if (!this.#measured.has(key)) this.#measured.set(key, comparison.measure(phase));
      }
    });
  }

  /** @param repeated The same run with {@link recordCallSites}, at its end. */
  #attributeCalls({ simulation }: World): void {
    // The findings of a run that went differently would not be about this one.
    const leaks =
      simulation.trace.events === this.#events ? findLeakedTransactions(simulation) : [];
    const others = this.#outcomes.get(NO_RESOURCE_LEAKS) ?? [];
    if (leaks.length > 0)
      this.#outcomes.set(NO_RESOURCE_LEAKS, [...leaks, ...('skipped' in others ? [] : others)]);
  }

  #addTo(finished: RunResult): RunResult {
    const result = { ...finished, ...this.#before };
    // A measured run computes its metrics itself.
    Reflect.deleteProperty(result, 'figures');
    const { world, scenario, history } = result;
    const { trace, elapsedUs, limits } = world.simulation;
    const names = scenario.checks!.filter((name) => name !== WORKS_WITHOUT_FAULTS);
    const own = names.map((name): PropertyResult => {
      const declared = scenario.declared[name];
      return createProperty(
        name,
        requireChecked(this.#decide(name), declared !== undefined),
        declared,
      );
    });
    const properties = [...result.properties, ...own];
    const isInDoubt =
      result.unsupported.length > 0 || own.some(({ verdict }) => verdict !== 'holds');
    return Object.assign(new MeasuredRun(world, history), result, {
      hash: trace.hash(),
      checkpoints: trace.checkpoints(),
      events: trace.events,
      virtualUs: elapsedUs,
      properties,
      ...(isInDoubt &&
        result.unsupported.length === 0 &&
        getOutcome(result.properties) !== 'failed' &&
        applyLimits(limits, result, properties)),
    });
  }

  #listUnmeasured(): Comparison[] {
    return [...this.#outcomes.values()]
      .flatMap((outcome) => ('skipped' in outcome ? [] : outcome))
      .flatMap(({ comparison }) => comparison ?? [])
      .filter(({ key }) => !this.#measured.has(this.#keyPrefix + key));
  }

  #decide(name: CheckName): CheckResult {
    const outcome = this.#outcomes.get(name);
    if (outcome === undefined) return UNDECIDED;
    if ('isCutShort' in outcome) return cutShort(outcome.skipped);
    if ('skipped' in outcome)
      return outcome.isUnexercised === true
        ? { verdict: 'vacuous', sentence: outcome.skipped, procedure: PROCEDURE }
        : skip(outcome.skipped);
    const results = outcome.flatMap((finding) => this.#confirm(name, finding) ?? []);
    const violations = results.filter(({ verdict }) => verdict === 'violated');
    if (violations.length > 0) return combineViolations(violations);
    if (results.length > 0) return results.find((one) => one.cutShort !== true) ?? results[0]!;
    return outcome.length === 0
      ? { verdict: 'holds', procedure: PROCEDURE }
      : skip(outcome[0]!.comparison!.exemption ?? 'a run without faults ends in the same way');
  }

  /** Returns null if the faults did not cause the finding. */
  #confirm(name: CheckName, finding: Finding): CheckResult | null {
    const { comparison, doubt, nodes } = finding;
    if (name !== GRACEFUL_SHUTDOWN && this.#lostNodes.includes(nodes[0]!))
      return cutShort(`${nodes[0]!} is down after another failure.`);
    if (comparison === undefined) return toViolation(finding, []);
    const measured = this.#measured.get(this.#keyPrefix + comparison.key);
    if (measured === undefined) return UNDECIDED;
    const proof = comparison.confirm(measured);
    if (proof === null) return null;
    return doubt === undefined
      ? toViolation(finding, [because('without faults', proof)])
      : { verdict: 'inconclusive', sentence: doubt, procedure: PROCEDURE };
  }
}

const PROCEDURE = 'resilience check';
const UNDECIDED: CheckResult = {
  verdict: 'inconclusive',
  sentence: 'the run reached its event limit before this check was decided. Increase `maxEvents`.',
  procedure: PROCEDURE,
};

function retest(_: CheckPhase, outcome: CheckOutcome): CheckOutcome {
  return 'skipped' in outcome ? outcome : outcome.filter((finding) => finding.retest?.() ?? true);
}

function toViolation(
  { anomaly, identity, reasons, nodes, event, calls = [] }: Finding,
  proof: readonly Fact[],
): CheckResult {
  const violation = renderViolation(anomaly, [...reasons, ...proof]);
  const evidence = { calls: calls.map(referToCall) };
  return {
    verdict: 'violated',
    ...violation,
    identity,
    nodes,
    event,
    procedure: PROCEDURE,
    evidence,
  };
}

/** Returns the reason why the run cannot continue, or null if it can. */
function findObstacle(result: RunResult, untilEvent: number): CheckOutcome | null {
  const { world, scenario, properties, events, unsupported } = result;
  const isWanted =
    scenario.runsToEnd === true || scenario.checks!.some((name) => name in scenario.declared);
  const hasEndedEarly =
    world.isStoppedByViolation ||
    !world.faults.healed ||
    unsupported.length > 0 ||
    events >= Math.min(scenario.maxEvents, untilEvent);
  if (!hasEndedEarly && (isWanted || !properties.some(isOutage))) return null;
  return properties.some(({ verdict }) => verdict === 'violated')
    ? { skipped: 'another property failed first.', isCutShort: true }
    : { skipped: 'the run ended early' };
}

/** Lists the checks for which a run continues after its violations so far. */
export function listAwaitedChecks({ scenario, violations }: World): readonly string[] {
  return violations.some(({ invariant }) => OUTAGES.includes(invariant))
    ? []
    : (scenario.checks ?? []);
}

function isOutage(property: PropertyResult): boolean {
  return OUTAGES.includes(property.name) && property.verdict === 'violated' && isFailure(property);
}

function listLostNodes({
  properties,
  failures,
  world: { simulation, violations },
}: RunResult): string[] {
  const hasFailed = (name: string): boolean =>
    properties.some((one) => one.name === name && isOutage(one));
  const reported = [
    ...(hasFailed(NO_EXCEPTIONS) ? failures.map(({ node }) => node) : []),
    ...violations.flatMap(({ invariant, nodes }) => (invariant === SERVICE_RECOVERS ? nodes : [])),
  ];
  return reported
    .filter((node) => simulation.hosts[node]!.isDown)
    .map((node) => simulation.nameOf(node));
}

function createPhase(world: World, untilEvent: number): CheckPhase {
  const { scenario, simulation } = world;
  world.ignoreViolations();
  const limit = simulation.trace.events + MAX_PHASE_EVENTS;
  return new CheckPhase(
    world,
    Math.min(Number.isFinite(scenario.maxEvents) ? scenario.maxEvents : limit, untilEvent),
  );
}

function whileNotAborted(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof PhaseAborted)) throw error;
  }
}
