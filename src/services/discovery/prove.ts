import { type World } from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { runGenerated, withGenerated } from './generated-run.ts';
import { getOperationName, toHttp, type Template } from './learn/template.ts';
import { listExperiments } from '../experiments/plan-experiments.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { isServed } from '../activity/request-kinds.ts';

/** The results of one operation when several clients replayed the plan on a fresh system. */
export interface ReplayCount {
  succeeded: number;
  /** Null stands for a request without a response. */
  readonly failures: (number | null)[];
}

export interface Proof {
  /** By operation. It has the requests of the set-up only if that failed. */
  readonly counts: ReadonlyMap<string, ReplayCount>;
  /** The error that ended the set-up. */
  readonly setupError: string | null;
}

/** Runs the generated simulation without faults. */
export async function proveClient(
  file: string,
  text: string,
  requests: readonly { readonly template: Template }[],
): Promise<Proof> {
  const worlds: World[] = [];
  const run = await runGenerated({ file, text, prepare: (world) => worlds.push(world) });
  const activity = worlds[0] === undefined ? null : ServiceActivity.find(worlds[0].simulation);
  const setupError = 'problem' in run ? run.problem : null;
  const counts = new Map<string, ReplayCount>();
  if (activity === null) return { counts, setupError };
  const templates = requests.map(({ template }) => template);
  // `/users/me` is a better match than `/users/{id}`.
  templates.sort((one, other) => one.route.split('{').length - other.route.split('{').length);
  for (const request of activity.collectServiceTraffic().requests) {
    const service = activity.getServiceName(request.peer);
    const similar = templates.filter(
      (one) =>
        matches(toHttp(one), request.method, request.path) &&
        (one.rpc === undefined || one.rpc.name === request.operation),
    );
    const template =
      similar.find((one) => one.service?.split(':')[0] === service) ??
      similar.find((one) => one.service === undefined);
    if (template === undefined) continue;
    const name = getOperationName(template);
    const count = counts.get(name) ?? { succeeded: 0, failures: [] };
    counts.set(name, count);
    if (isServed(request, [])) count.succeeded += 1;
    else count.failures.push(request.status);
  }
  return { counts, setupError };
}

/** Lists the checks of the generated simulation that have no experiment. */
export async function listIdleChecks(file: string, text: string): Promise<string[]> {
  const idle = await withGenerated(file, text, async (scenario) => {
    const plan = await onNextMacrotask(() => listExperiments(scenario));
    const { experimentChecks = [] } = scenario;
    return experimentChecks.filter((name) => plan.every(({ check }) => check !== name));
  });
  // The first run reports the error, and the checks stay on.
  return 'problem' in idle ? [] : idle;
}

function matches(template: Template, method: string, path: string): boolean {
  const [wanted, actual] = [template.route, path.split('?')[0]!].map((one) => one.split('/'));
  return (
    template.method.toUpperCase() === method &&
    wanted!.length === actual!.length &&
    wanted!.every(
      (segment, at) =>
        segment.includes('{') || [segment, encodeURI(segment)].includes(actual![at]!),
    )
  );
}
