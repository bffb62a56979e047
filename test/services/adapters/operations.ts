import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { onTestFinished } from 'vitest';

import type { AdapterOptions } from '../../../src/services/adapters/options.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { omit } from '../../../src/util/index.ts';

export type Options = Partial<SimulationDefinition>;

export const findProgram = (name: string): string => join(import.meta.dirname, 'programs', name);

/** Two services that need a set-up phase. */
export const SLOW_SERVICES = {
  api: { entry: findProgram('slow-api.mjs'), ready: { http: '/health' } },
  seed: { entry: findProgram('open-accounts.mjs'), job: true, dependsOn: ['api'] },
};

export function writeAdapter(source: string, name = 'adapter.mjs'): string {
  const directory = mkdtempSync(join(tmpdir(), 'splitbrain-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, name), source);
  return join(directory, name);
}

/** Makes one short run, with scheduled faults only. A script replaces the workload. */
export async function runOperations(
  adapter: Omit<AdapterOptions, 'timeout'>,
  { script, ...options }: Options & { script?: unknown[] } = {},
): Promise<RunResult> {
  const { scenario, protocol } = simulation({
    name: 'own',
    adapter: { timeout: '100ms', ...adapter },
    duration: '1s',
    faults: [],
    ...options,
  });
  await waitForServices();
  const document = script === undefined ? scenario : { ...omit(scenario, 'workload'), script };
  const subject = { document, file: 'own.mjs', protocols: { own: protocol } };
  return (await runScenarioAsync(
    compileDocument(subject),
    { seed: scenario.seed ?? '1' },
    () => true,
  ))!;
}

export const listViolated = ({ properties }: RunResult): string[] =>
  properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);

/** Lists the properties that were checked and hold. */
export const listPassed = ({ properties }: RunResult): string[] =>
  properties
    .filter(({ verdict, notJudged }) => verdict === 'holds' && !notJudged)
    .map(({ name }) => name);
