// The counts that services and user-defined nodes add to those of a campaign.

import type { Tallies, Aspect } from '../../search/campaign/campaign-subject.ts';
import { getRules } from '../checks/rule-monitor.ts';
import { listNotesForSum } from '../activity/service-notes.ts';
import type { World } from '../../scenario/run/world.ts';
import type { PropertyResult } from '../../scenario/run/run-result.ts';
import { REQUESTS_RECOVER } from '../../scenario/model/resilience-checks.ts';
import { listRestartedServices, ServiceActivity } from '../activity/service-activity.ts';
import { COVERAGE } from '../../scenario/model/property-names.ts';
import { checkServiceCoverage } from '../checks/service-coverage.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { runtime } from '../lifecycle/service-runtime.ts';
import type { HandlerCounts } from '../../search/campaign/handler-tally.ts';
import { omitSetupNodes } from '../../scenario/model/subject.ts';
import type { HandlerCoverage } from '../runtime/index.ts';

export const NODE_TALLIES: Tallies = {
  listGoals: ({ monitor }) => (monitor === null ? [] : [...(getRules(monitor).goals ?? [])]),
};

export const SERVICE_TALLIES: Tallies = {
  ...NODE_TALLIES,
  listAspects,
  listNotes: listNotesForSum,
  stopsAtStartupFailure: true,
  errorHandlers: { isOnByDefault: recordsHandlersByDefault, record: recordHandlers },
};

function listAspects(
  world: World,
  { name, notJudged }: PropertyResult,
  reasons: Aspect[1],
): Aspect[] | undefined {
  // The runs without a restart must not hide that nothing works after one.
  if (name === REQUESTS_RECOVER && notJudged === undefined)
    return listRestartedServices(ServiceActivity.find(world.simulation)!).map((service) => [
      `${name} after a restart of ${service}`,
      reasons,
    ]);
  if (name !== COVERAGE) return undefined;
  const checks = checkServiceCoverage(world) ?? [];
  const aspects = checks
    .filter((check) => check.name !== 'routes')
    .map(({ name: aspect, gap }): Aspect => [
      `${name}/${aspect}`,
      gap && [gap.reason, ...gap.advice],
    ]);
  // Each route is counted by itself, because another seed may succeed on it.
  const isForRoutes = checks.find(({ gap }) => gap !== null)?.name === 'routes';
  return isForRoutes ? aspects : [[name, reasons], ...aspects];
}

/** The probes would change the branches that the user's own coverage tool reports. */
function recordsHandlersByDefault({ nemesis }: Scenario): boolean {
  return nemesis?.isAuto === true && runtime.ifLoaded?.isCoverageEnabled() !== true;
}

/** Starts to record the error handlers of the services. Faults never reach a job, so jobs are left out. */
function recordHandlers({ scenario, simulation }: World): (() => HandlerCounts) | undefined {
  const nodes = omitSetupNodes(scenario.subject, scenario.subject.serviceNodes);
  if (nodes.length === 0) return undefined;
  const coverage = runtime.ifLoaded?.HandlerCoverage.attach(simulation, nodes);
  return coverage && (() => countHandlers(coverage));
}

/** Counts one run. A handler counts once, even if several services or bundles contain it. */
export function countHandlers({ handlers }: HandlerCoverage): HandlerCounts {
  const counts: HandlerCounts = {};
  for (const [{ file, line, column, kind }, hasRun] of handlers) {
    const inFile = (counts[file] ??= {});
    const key = `${line}:${column}:${kind}`;
    inFile[key] = hasRun ? 1 : (inFile[key] ?? 0);
  }
  return counts;
}
