import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { beforeAll, expect, it } from 'vitest';

import { compileDocument } from '../../src/search/documents/document.ts';
import { simulation } from '../../src/services/define/define-simulation.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { waitForServices } from '../../src/services/lifecycle/service-runtime.ts';
import { onNextMacrotask } from '../../src/sim/engine/promise-jobs.ts';
import { hashProject } from '../services/runtime/project-files.ts';
import { builtInRows, rows, type Row } from './rows.ts';

const folder = import.meta.dirname;

/** Sends a request. With `isKilled`, it sends another after a kill and a restart. */
async function request(
  { entry, argv = [], env = {}, servers: beside = {}, path = '/', body }: Row,
  isKilled: boolean,
) {
  const responses: unknown[] = [];
  const { scenario, protocol } = simulation({
    name: 'packages',
    duration: isKilled ? '8s' : '4s',
    services: { api: { entry: join(folder, entry), argv, env }, ...beside },
    client: async ({ http, wait }) => {
      for (const until of isKilled ? ['3s', '2s'] : ['1s']) {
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
    faults: isKilled ? [{ id: 'f1', at: '3s', kind: 'kill', target: 'api', for: '500ms' }] : [],
  };
  const subject = { document, file: 'packages', protocols: { packages: protocol } };
  const { hash, failures } = await onNextMacrotask(() =>
    runScenario(compileDocument(subject as never), { seed: '1' }),
  );
  return { answers: responses, hash, failures: failures.map(({ error }) => error.message) };
}

beforeAll(() => {
  const home = process.cwd();
  process.chdir(folder);
  const files = hashProject(folder);
  return () => {
    process.chdir(home);
    expect(hashProject(folder)).toEqual(files);
  };
});

const ALL = { ...rows, ...builtInRows };
/** A server, a client, a socket library, and a logger with a worker thread. */
const RESTARTED = ['express', 'undici', 'ws', 'pino'];

it.each(Object.keys(ALL).filter((name) => !RESTARTED.includes(name)))(
  '%s responds',
  async (name) => {
    const { answers, failures } = await request(ALL[name]!, false);
    expect({ answers, failures }).toEqual({ answers: [ALL[name]!.response], failures: [] });
  },
);

it.each(RESTARTED)('%s responds before and after a kill, deterministically', async (name) => {
  const row = ALL[name]!;
  const first = await request(row, true);
  expect(first).toMatchObject({ answers: [row.response, row.response], failures: [] });
  expect((await request(row, true)).hash).toBe(first.hash);
});

it('the docs list exactly the tested packages, and give no other version', () => {
  const docs = readFileSync(join(folder, '../../docs/reference/packages.md'), 'utf8');
  const documented = docs.matchAll(/([\w@./-]+) \d+\.\d+/g).map(([, name]) => name);
  expect(new Set(documented)).toEqual(new Set(Object.keys(rows)));
});
