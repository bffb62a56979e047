import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { onTestFinished } from 'vitest';

import { ServiceProbe } from '../../../src/services/discovery/probe/service-probe.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import type { HttpClient } from '../../../src/services/runtime/index.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';

export interface ProbeClient {
  readonly http: HttpClient;
  readonly probe: ServiceProbe;
  readonly wait: (duration: string) => Promise<void>;
}

/**
 * Writes a temporary project that can import the packages of test/packages, and returns the path of
 * its first file. Tests that import packages belong in `*.long.test.ts`.
 */
export function writeService(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-probe-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  const packages = join(import.meta.dirname, '../../packages/node_modules');
  symlinkSync(packages, join(folder, 'node_modules'), 'junction');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return join(folder, Object.keys(files)[0]!);
}

/**
 * Runs `entry` as the service `api`, beside `servers`, and returns the result of `client`, which is
 * called once the service has had time to start. Throws if the client or a service fails.
 */
export async function runWithProbe<Result>(
  entry: string,
  client: (context: ProbeClient) => Result | Promise<Result>,
  servers: Record<string, unknown> = {},
): Promise<Result> {
  let probe: ServiceProbe;
  const results: Result[] = [];
  const { scenario, protocol } = simulation({
    name: 'probe',
    duration: '60s',
    services: { api: { entry }, ...servers },
    client: async ({ http, wait }) => {
      await wait('1s');
      results.push(await client({ http, wait, probe }));
    },
  });
  await waitForServices();
  const document = { ...scenario, liveness: 'none', faults: [] };
  const subject = { document, file: 'probe', protocols: { probe: protocol } };
  const { failures } = await onNextMacrotask(() =>
    runScenario(compileDocument(subject as never), {
      seed: '1',
      defersChecks: true,
      prepare: (world) => {
        probe = new ServiceProbe(world.simulation);
      },
    }),
  );
  if (failures.length > 0) throw failures[0]!.error;
  if (results.length === 0) throw new Error('the client did not finish');
  return results[0]!;
}
