// Overview: Systematic fault injection. call-sites.ts groups the calls of the baseline run, and
// fault-table.ts and second-faults.ts list the faults for each site. This file combines them into
// a plan, which ranking.ts orders. A name such as `1.p12` (run-name.ts) selects one of its runs.

import type { Call } from '../../sim/index.ts';
import { getFaultWindow } from '../auto/auto-schedule.ts';
import { getBaseline, includeLateCalls, type Baseline } from '../auto/baseline.ts';
import { findFreeId } from '../auto/extend-duration.ts';
import type { FaultWindow } from '../auto/system-model.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { FaultAimer, type AimedFault } from './aim-faults.ts';
import { listCallSites, type CallSite } from './call-sites.ts';
import { SITE_FAULTS } from './fault-table.ts';
import { extendPast, getLateWindow, insertLateRuns, listLateSites } from './late-sites.ts';
import type { Plan, PlannedRun } from '../../scenario/model/planned-run.ts';
import { rankRuns, type Group, type Ranked } from './ranking.ts';
import { listFaultPairs, type FaultPair, type SecondFault } from './second-faults.ts';

interface Candidate extends Ranked {
  readonly site: CallSite;
  readonly aimer: FaultAimer;
  readonly first: AimedFault;
  readonly second: SecondFault | null;
  /** Only the best of the candidates with the same key is planned. */
  readonly onceKey: string | null;
}

interface PlanWithSites extends Plan {
  /** The call site of each run, in the order of the plan. */
  readonly runSites: readonly CallSite[];
}

const plans = new WeakMap<Baseline, PlanWithSites>();

/** Returns the plan for a seed of a scenario with services. The first call runs the baseline. */
export function getPlan(scenario: Scenario, seed: string): PlanWithSites {
  const baseline = getBaseline(scenario, seed);
  if (!plans.has(baseline)) plans.set(baseline, createPlan(scenario, baseline));
  return plans.get(baseline)!;
}

function createPlan(scenario: Scenario, baseline: Baseline): PlanWithSites {
  const window = getFaultWindow(scenario);
  const aimer = new FaultAimer(baseline, window);
  const connections = groupByConnection(baseline.calls);
  const windowSites = listCallSites(baseline, window);
  const candidates = windowSites.flatMap((site, index) => {
    const pairs = listFaultPairs(site, connections.get(site.calls[0]!.connection)!);
    return listCandidates(site, index, aimer, pairs);
  });
  const lateRuns = planLateRuns(includeLateCalls(baseline), window, windowSites);
  const runs = insertLateRuns(rankRuns(keepBestOnce(candidates)), lateRuns);
  const runSites = runs.map(({ site }) => site);
  const sites = [...new Set(runSites)];
  const [firstId, secondId] = [findFreeId(scenario, 'planned'), findFreeId(scenario, 'second')];
  return {
    runCount: runs.length,
    siteCount: sites.length,
    runSites,
    getRun(number): PlannedRun {
      const run = runs[number - 1]!;
      const { site, first, second } = run;
      const parts = [run.aimer.createFirst(firstId, first)];
      if (second !== null) parts.push(run.aimer.createSecond(secondId, second, firstId, first));
      const extension = lateRuns.includes(run) ? extendPast(scenario, window, first) : null;
      return {
        number,
        site: sites.indexOf(site),
        faults: parts.map(({ fault }) => fault),
        descriptions: parts.map(({ description }) => description),
        ...(extension !== null && { extension }),
      };
    },
  };
}

function planLateRuns(
  baseline: Baseline,
  window: FaultWindow,
  windowSites: readonly CallSite[],
): Candidate[] {
  const lateWindow = getLateWindow(baseline, window);
  const aimer = new FaultAimer(baseline, lateWindow);
  const candidates = listLateSites(baseline, lateWindow, windowSites).flatMap((site, index) =>
    listCandidates(site, index, aimer, []).map((candidate) => ({
      ...candidate,
      // The clients have finished, so none of their requests can overtake a delayed call.
      weight: candidate.weight * (candidate.first.fault.family === 'delay' ? 0.25 : 1),
      // A campaign makes few late runs, so each site gets one before any gets a second.
      groups: [...candidate.groups, { key: site.key, penalty: 10 }],
    })),
  );
  return rankRuns(keepBestOnce(candidates));
}

function listCandidates(
  site: CallSite,
  siteIndex: number,
  aimer: FaultAimer,
  pairs: readonly FaultPair[],
): Candidate[] {
  const singles = SITE_FAULTS.map((first, index) => ({
    name: `fault ${index}`,
    first,
    second: null,
    weight: first.weigh(site),
    isPerChannel: first.isPerChannel === true,
  }));
  return [...singles, ...pairs].flatMap((entry, index) => {
    const { name, second, weight, isPerChannel } = entry;
    // A second fault must also start within the window, so the first one comes early.
    const variant = second === null ? siteIndex + index : 0;
    const first = weight === 0 ? null : aimer.aim(site, entry.first, variant);
    if (first === null) return [];
    const { scope } = first.fault;
    const family = second === null ? first.fault.family : 'recovery';
    const target = scope === 'connection' ? site.callee : site[scope];
    const groups: Group[] = [
      { key: `${name} on ${site.channel}`, penalty: 2 },
      { key: `${name} against ${target.service}`, penalty: scope === 'connection' ? 0.1 : 0.7 },
      { key: name, penalty: 0.1 },
      { key: `${family} at ${siteIndex}`, penalty: 0.3 },
      { key: `site ${siteIndex}`, penalty: 0.1 },
    ];
    const step = second?.trigger?.call.pattern ?? '';
    const onceKey = isPerChannel ? `${name} ${site.channel} ${step}` : null;
    return [{ site, aimer, first, second, weight: weight * site.weight, groups, onceKey }];
  });
}

function keepBestOnce(candidates: readonly Candidate[]): Candidate[] {
  const best = new Map<string | null, Candidate>();
  for (const candidate of candidates)
    if (candidate.weight > (best.get(candidate.onceKey)?.weight ?? 0))
      best.set(candidate.onceKey, candidate);
  return candidates.filter((one) => one.onceKey === null || best.get(one.onceKey) === one);
}

function groupByConnection(calls: readonly Call[]): Map<number, Call[]> {
  const groups = new Map<number, Call[]>();
  for (const call of calls) {
    if (!groups.has(call.connection)) groups.set(call.connection, []);
    groups.get(call.connection)!.push(call);
  }
  return groups;
}
