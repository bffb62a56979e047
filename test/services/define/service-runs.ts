import { stringify } from 'yaml';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { summarizeServices } from '../../../src/services/checks/service-summary.ts';
import type { Service } from '../../../src/services/project/service.ts';
import type { ServiceClient } from '../../../src/services/spec/service-options.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';

export type Client = (client: ServiceClient) => Promise<void>;
export type Definition = Omit<SimulationDefinition, 'name'>;

export const locate = (file: string): URL => new URL(`programs/verdicts/${file}`, import.meta.url);

export function createService(file: string, env: Record<string, string | number> = {}): Service {
  const texts = Object.entries(env).map(([name, value]) => [name, String(value)] as const);
  return { entry: locate(file), env: Object.fromEntries(texts) };
}

export const withApi = (
  env: Record<string, string | number> = {},
): Pick<Definition, 'services'> => ({
  services: { api: createService('api.mjs', env) },
});

/** Creates a client that sends requests such as `GET /items`, and ignores their outcomes. */
export function sendAll(...requests: string[]): Client {
  return async ({ http, wait }) => {
    await wait('100ms');
    for (const request of requests) {
      const [method, path] = request.split(' ') as [string, string];
      await http[method.toLowerCase() as 'get']('api', path).catch(() => null);
    }
  };
}

/** A client that records three requests for an id under this operation name. */
export function recordIds(name: string): Client {
  return async ({ http, record, wait }) => {
    for (let turn = 0; turn < 3; turn += 1) {
      await wait('300ms');
      const operation = record(name);
      const response = await http.post('api', '/id').catch(() => null);
      if (response === null) operation.info();
      else operation.ok(response.body);
    }
  };
}

/** Runs one seed. `problems` has every property that does not hold, with its advice. */
export async function runServices(definition: Definition, seed = '1') {
  const { protocol, scenario } = simulation({ name: 'test', duration: '2s', ...definition });
  await waitForServices();
  const compiled = compileScenario(stringify(scenario), 'test.yaml', { test: protocol });
  const result = await onNextMacrotask(() => runScenario(compiled, { seed }));
  return {
    outcome: getOutcome(result.properties),
    problems: result.properties
      .filter(({ verdict }) => verdict !== 'holds')
      .map(({ name, verdict, sentence, because }) =>
        [`${name} ${verdict}:`, sentence, ...because].join(' '),
      )
      .join('\n'),
    notes: result.notes.map(({ message }) => message),
    summary: summarizeServices(result.world.simulation),
  };
}

/** An API with these responses by route, and with others once it has restarted: see routes.mjs. */
export function withRoutes(routes: object, restarted: object = {}): Pick<Definition, 'services'> {
  const env = { ROUTES: JSON.stringify(routes), RESTARTED: JSON.stringify(restarted) };
  return { services: { api: createService('routes.mjs', env) } };
}
