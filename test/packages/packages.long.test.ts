import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, it, onTestFinished } from 'vitest';

import { compileDocument } from '../../src/search/documents/document.ts';
import { simulation } from '../../src/services/define/define-simulation.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { waitForServices } from '../../src/services/lifecycle/service-runtime.ts';
import { onNextMacrotask } from '../../src/sim/engine/promise-jobs.ts';
import { expectUnchangedAfterTest } from '../services/runtime/project-files.ts';
import { builtInRows, rows, type Row } from './rows.ts';

const folder = import.meta.dirname;

/** Sends a request, kills the service, and sends another request after its restart. */
async function requestAroundKill({
  entry,
  argv = [],
  env = {},
  servers: beside = {},
  path = '/',
  body,
}: Row) {
  const responses: unknown[] = [];
  const { scenario, protocol } = simulation({
    name: 'packages',
    duration: '8s',
    services: { api: { entry: join(folder, entry), argv, env }, ...beside },
    client: async ({ http, wait }) => {
      for (const until of ['3s', '2s']) {
        await wait('1s');
        const response = await (body === undefined
          ? http.get('api:3000', path)
          : http.post('api:3000', path, body));
        responses.push(response.body);
        await wait(until);
      }
    },
  });
  await waitForServices();
  const document = {
    ...scenario,
    liveness: 'none',
    faults: [{ id: 'f1', at: '3s', kind: 'kill', target: 'api', for: '500ms' }],
  };
  const subject = { document, file: 'packages', protocols: { packages: protocol } };
  const { hash, failures } = await onNextMacrotask(() =>
    runScenario(compileDocument(subject as never), { seed: '1' }),
  );
  return { answers: responses, hash, failures: failures.map(({ error }) => error.message) };
}

it.each(Object.entries({ ...rows, ...builtInRows }))(
  '%s responds before and after a kill, deterministically',
  async (_, row) => {
    const home = process.cwd();
    process.chdir(folder);
    onTestFinished(() => {
      process.chdir(home);
    });
    expectUnchangedAfterTest(folder);
    const first = await requestAroundKill(row);
    expect(first).toEqual({
      answers: [row.response, row.response],
      hash: expect.any(String) as string,
      failures: [],
    });
    expect((await requestAroundKill(row)).hash).toBe(first.hash);
  },
);

it('the docs list exactly the tested packages and versions', () => {
  const { dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    dependencies: Record<string, string>;
  };
  const docs = readFileSync(join(folder, '../../docs/reference/packages.md'), 'utf8');
  const documented = [...docs.matchAll(/`(@?[\w./-]+) (\d+\.\d+\.\d+)`/g)].map(
    ([, name, version]) => `${name} ${version}`,
  );
  const run = Object.keys(rows).map((name) => `${name} ${dependencies[name]?.replace('^', '')}`);
  expect(new Set(documented)).toEqual(new Set(run));
});
