// Decides which call sites a changed file can affect. The unit is a file and a whole request,
// because a change between two calls, or in a service further down, matters to all of its calls.

import { getRoute } from '../wire/index.ts';
import type { Call } from '../../sim/index.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { getBaseline, includeLateCalls, type Baseline } from '../auto/baseline.ts';
import { findRoot } from './call-roles.ts';
import { createStartUpTest, type CallSite } from './call-sites.ts';
import { getPlan } from './plan.ts';
import type { AffectedRuns } from '../../scenario/model/planner.ts';

/** The part of the plans that a file can affect. */

/** Returns a function that finds what a file can affect, given its absolute path. */
export function attributeFiles(scenario: Scenario, seed: string): (file: string) => AffectedRuns {
  const baseline = includeLateCalls(getBaseline(scenario, seed, { files: true }));
  const { runSites } = getPlan(scenario, seed);
  const callsByFile = new Map<string, Call[]>();
  for (const call of baseline.calls)
    for (const file of call.files ?? []) {
      if (!callsByFile.has(file)) callsByFile.set(file, []);
      callsByFile.get(file)!.push(call);
    }
  return (file) => {
    const calls = callsByFile.get(file) ?? [];
    const isAffectedRuns = createSiteTest(baseline, calls);
    const sites = new Set([...new Set(runSites)].filter(isAffectedRuns));
    return {
      runs: runSites.flatMap((site, index) => (sites.has(site) ? [index + 1] : [])),
      routes: listAffectedRunsRoutes(baseline, calls),
    };
  };
}

/** Start-up code and background work belong to no request, so they can affect every one. */
function listAffectedRunsRoutes({ nodes, calls: all }: Baseline, calls: readonly Call[]): string[] {
  const isFromClient = ({ from }: Call): boolean => nodes[from]!.role === 'client';
  const roots = calls.map(findRoot);
  const requests = roots.every(isFromClient) ? roots : all.filter(isFromClient);
  return [...new Set(requests.map(getRoute))];
}

/** @param calls The calls that have the file in their stacks. */
function createSiteTest(baseline: Baseline, calls: readonly Call[]): (site: CallSite) => boolean {
  const { nodes, setupCallCount } = baseline;
  // The code of a client or a mock decides what every service does.
  if (calls.some(({ from }) => nodes[from]!.role !== 'service')) return () => false;
  const setupCalls = new Set(baseline.calls.slice(0, setupCallCount));
  const isStartUp = createStartUpTest(baseline);
  // Start-up code configures pools and clients, which all later calls of the service use.
  const configures = (call: Call): boolean =>
    call.parent === null && (call.kind === 'connect' || setupCalls.has(call) || isStartUp(call));
  const services = new Set(calls.filter(configures).map(({ from }) => nodes[from]!.service));
  const requests = new Set(calls.map(findRoot));
  return ({ caller, callee, allCalls }) =>
    services.has(caller.service) ||
    services.has(callee.service) ||
    allCalls.some((call) => requests.has(findRoot(call)));
}
