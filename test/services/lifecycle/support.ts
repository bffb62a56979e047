import { fileURLToPath } from 'node:url';

import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import type { Service } from '../../../src/services/project/service.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument, type Subject } from '../../../src/search/documents/document.ts';
import type { Definition } from '../define/service-runs.ts';

export const PROGRAMS = fileURLToPath(new URL('programs/', import.meta.url));

type Variables = Record<string, string>;

export function app(options: Service = {}, env: Variables = {}): Service {
  return { entry: `${PROGRAMS}app.cjs`, env, ...options };
}

export function job(options: Service = {}, env: Variables = {}): Service {
  return { entry: `${PROGRAMS}job.cjs`, job: true, env, ...options };
}

/** Makes one request, which must succeed. */
export const callApi: NonNullable<Definition['client']> = async ({ http }) => {
  await http.get('api', '/');
};

export async function define(definition: Definition): Promise<Subject> {
  const { scenario, protocol } = simulation({ name: 'test', duration: '1s', ...definition });
  await waitForServices();
  return { document: scenario, file: 'test', protocols: { test: protocol } };
}

export async function runSeed(subject: Subject, seed: string): Promise<RunResult> {
  return (await runScenarioAsync(compileDocument(subject), { seed, trace: 'events' }, () => true))!;
}

export async function run(definition: Definition): Promise<RunResult> {
  return runSeed(await define(definition), '1');
}

/** Returns the properties that did not pass, with their messages. A test of a start needs no request. */
export function listProblems({ properties }: RunResult): Record<string, string> {
  const problems = properties.filter(
    ({ verdict, sentence }) => verdict !== 'holds' && !sentence.includes('received no request'),
  );
  return Object.fromEntries(problems.map(({ name, sentence }) => [name, sentence]));
}
