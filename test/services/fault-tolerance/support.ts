import { redis } from '../../../src/api/services.ts';
import type { CheckName } from '../../../src/scenario/model/resilience-checks.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import type { Service } from '../../../src/services/project/service.ts';
import type { ScheduledFault } from '../../../src/scenario/spec/spec-schema.ts';
import { listFailures } from '../../../src/search/campaign/signature.ts';
import { runServices } from '../define/run-services.ts';
import { sendAll, type Definition } from '../define/service-runs.ts';

export type Env = Record<string, string>;

export function program(name: string, env: Env = {}): Service {
  return { entry: new URL(`programs/${name}.mjs`, import.meta.url), env };
}

export function resetAt(at: string): ScheduledFault {
  return { at, kind: 'reset-connections', target: 'cache' };
}

/** An API with a Redis, and a client that has finished before the connections are reset. */
export function createApi(env: Env, ...requests: string[]): Definition {
  return {
    services: { cache: redis(), api: program('api', env) },
    client: sendAll(...requests),
    faults: [resetAt('1s')],
  };
}

export function run(definition: Definition): Promise<RunResult> {
  return runServices({ duration: '3s', checks: true, ...definition });
}

/** Returns the run's failure signatures, or else `passed` or why the check was skipped. */
export function summarize(result: RunResult, name: CheckName): string {
  const failures = listFailures(result).map(({ signature }) => signature);
  const { verdict, notJudged } = result.properties.find((one) => one.name === name)!;
  if (failures.length > 0) return failures.join(', ');
  return notJudged === undefined ? verdict.replace('holds', 'passed') : `skipped: ${notJudged}`;
}

export function explain({ properties }: RunResult, name: CheckName): string {
  const { sentence, because } = properties.find((one) => one.name === name)!;
  return [sentence, ...because].join('\n');
}
