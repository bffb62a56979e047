// After a lost response, a request with another body is a retry with a new timestamp, or the next
// item of a loop. One run cannot tell, so the run is repeated with and without the rest of its faults.

import type { Fault } from '../../sim/index.ts';
import {
  combineViolations,
  createProperty,
  type CheckResult,
} from '../../scenario/checks/check-result.ts';
import { renderViolation } from '../../checker/index.ts';
import { NO_DUPLICATE_SIDE_EFFECTS } from '../../scenario/model/property-names.ts';
import type { FollowUps } from '../../scenario/run/follow-up.ts';
import { withProperties } from '../../scenario/run/run-metrics.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { World } from '../../scenario/run/world.ts';
import { isRecord } from '../../util/index.ts';
import { getRules } from '../checks/rule-monitor.ts';
import type { Repeat, ServiceMonitor } from '../checks/service-monitor.ts';
import { dropRepeats, type SideEffect } from '../servers/index.ts';

/** Longer than any run. */
const CLIENT_PAUSE_US = 86_400_000_000;

type Fields = ReadonlyMap<string, string>;

/** The requests that a mock executed in one repetition of the run, from the cut on. */
interface Rerun {
  readonly executions: readonly SideEffect[];
  /** The mock was still executing such requests in the second half of the remaining run. */
  readonly isPeriodic: boolean;
}

/** Fails `no-duplicate-side-effects` if the faults made a mock execute a request more often. */
export function* checkChangedRepeats(result: RunResult): FollowUps {
  const monitor = findMonitor(result.world);
  const old = result.properties.find(({ name }) => name === NO_DUPLICATE_SIDE_EFFECTS);
  if (monitor === undefined || old?.verdict !== 'holds') return result;
  const verdicts: CheckResult[] = [];
  const decided = new Set<SideEffect>();
  for (const repeat of monitor.changedRepeats) {
    const { first, second } = repeat;
    if (decided.has(first) || !hasWordsOf(first, second)) continue;
    decided.add(first);
    const isDuplicate = yield* decide(result, repeat);
    if (isDuplicate === null) verdicts.push(reportUndecided(repeat));
    if (isDuplicate !== true) continue;
    verdicts.push(reportDuplicate(monitor, repeat));
    if (result.scenario.runsToEnd !== true) break;
  }
  if (verdicts.length === 0) return result;
  const violations = verdicts.filter(({ verdict }) => verdict === 'violated');
  const verdict = violations.length > 0 ? combineViolations(violations) : verdicts[0]!;
  const own = createProperty(old.name, verdict, old.declared);
  return withProperties(
    result,
    result.properties.map((property) => (property === old ? own : property)),
  );
}

function findMonitor({ monitor }: World): ServiceMonitor | undefined {
  return (monitor === null ? null : getRules(monitor).services) ?? undefined;
}

/** Returns null if the response is lost without faults too. */
function* decide(result: RunResult, repeat: Repeat): FollowUps<boolean | null> {
  // A fault may have broken the connection before the request arrived.
  for (const cut of [repeat.first.event - 1, repeat.cause.event]) {
    const healthy = yield* rerun(result, repeat, cut, true);
    if (healthy === null || healthy.executions[0]?.isResponseLost !== false) continue;
    if (healthy.isPeriodic) return false;
    const faulty = yield* rerun(result, repeat, cut, false);
    return faulty && faulty.executions.length > healthy.executions.length;
  }
  return null;
}

/** Pauses the clients after the event `cut`, so that both repetitions have the same work to do. */
function* rerun(
  { seed, schedule }: RunResult,
  repeat: Repeat,
  cut: number,
  endsFaults: boolean,
): FollowUps<Rerun | null> {
  const times: { readonly event: number; readonly atUs: number }[] = [];
  const prepare = (world: World): void => {
    const { simulation } = world;
    const { observer } = simulation;
    world.ignoreViolations();
    const onEvent = (event: number): void => {
      observer?.onEvent?.(event);
      if (event < cut) return;
      if (times.push({ event, atUs: simulation.nowUs }) > 1) return;
      pauseClients(world);
      if (!endsFaults) return;
      simulation.hasReliableMocks = true;
      world.faults.heal();
    };
    simulation.observer = { ...observer, onEvent };
  };
  const world = yield { options: { seed, schedule, prepare } };
  if (world?.simulation.limits.rejectedAt !== null || times.length === 0) return null;
  const effects = findMonitor(world)!.listSideEffects(repeat.name);
  const executions = dropRepeats(
    effects.filter(createGroupTest(repeat)),
    ({ idempotencyKey }) => idempotencyKey,
  ).filter(({ event }) => event > cut);
  const middleUs = (times[0]!.atUs + world.simulation.nowUs) / 2;
  const middle = times.findLast(({ atUs }) => atUs <= middleUs)!.event;
  const isPeriodic = executions.length > 1 && executions.at(-1)!.event > middle;
  return { executions, isPeriodic };
}

function pauseClients(world: World): void {
  const { scenario, simulation } = world;
  const pause = (name: string): Fault => ({
    id: `pause-${name}`,
    action: { kind: 'pause', target: { kind: 'nodes', names: [name] } },
    start: { atUs: simulation.elapsedUs },
    end: { forUs: CLIENT_PAUSE_US },
  });
  world.createFaultEngine(scenario.clients.map(pause)).arm();
}

/** Selects the requests that have everything that the two executions have in common. */
function createGroupTest({ first, second }: Repeat): (effect: SideEffect) => boolean {
  const other = listFields(second.payload);
  const common = [...listFields(first.payload)].filter(([path, text]) => other.get(path) === text);
  return (effect) => {
    if (effect.target !== first.target || !hasWordsOf(first, effect)) return false;
    const fields = listFields(effect.payload);
    return common.every(([path, text]) => fields.get(path) === text);
  };
}

function listFields(value: unknown, path = ''): Fields {
  if (!isRecord(value) && !Array.isArray(value)) return new Map([[path, String(value)]]);
  return new Map(
    Object.entries(value).flatMap(([key, item]) => [...listFields(item, `${path}/${key}`)]),
  );
}

/**
 * Whether `later` has every field of `first`, apart from times, ids and amounts. Another word or
 * sign makes it another request, such as a refund or the report of a failure.
 */
function hasWordsOf(first: SideEffect, later: SideEffect): boolean {
  const fields = listFields(later.payload);
  const listWords = (text: string): string =>
    JSON.stringify([
      Number(text) < 0,
      (text.match(/[\p{L}\d-]+/gu) ?? []).filter((word) => !/\d/.test(word)),
    ]);
  return [...listFields(first.payload)].every(
    ([path, text]) => fields.has(path) && listWords(fields.get(path)!) === listWords(text),
  );
}

function reportDuplicate(monitor: ServiceMonitor, repeat: Repeat): CheckResult {
  const { anomaly, reasons, identity, evidence } = monitor.reportDuplicate(repeat);
  return {
    verdict: 'violated',
    ...renderViolation(anomaly!, reasons),
    identity: identity!,
    evidence,
    nodes: [repeat.client],
    procedure: 'run without faults',
  };
}

function reportUndecided({ name, first }: Repeat): CheckResult {
  return {
    verdict: 'inconclusive',
    sentence: `${name} executed ${first.text} and then a similar request, which may be a retry. The caller misses the response without faults too, so a comparison cannot tell.`,
    because: [
      `Send the ${first.keyHeader} header, or wait longer for the response. If a repeat is harmless, add this option to ${name}: ${first.safeOption}`,
    ],
    procedure: 'run without faults',
  };
}
