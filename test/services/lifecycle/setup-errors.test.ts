import { describe, expect, it } from 'vitest';

import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import { SetupError } from '../../../src/scenario/run/setup-error.ts';
import { findSetupLine } from '../../../src/services/lifecycle/setup-hook.ts';
import { createServiceNodes } from '../../../src/services/define/services.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { DEFAULT_PLAN } from '../../../src/search/campaign/seed-runner.ts';
import { createPool } from '../../../src/search/pool/pool.ts';
import type { Definition } from '../define/service-runs.ts';
import { app, define, job, PROGRAMS, run, runSeed } from './support.ts';

/** Runs a scenario file with these services, and returns the message of its error. */
async function fail(services: string, rest = ''): Promise<string> {
  try {
    const text = `name: test\nservices:\n${services.replaceAll(/^/gm, '  ')}\nduration: 1s\n${rest}`;
    const { scenario, protocol } = compileServicesFile(text, `${PROGRAMS}test.yaml`);
    await waitForServices();
    await runSeed({ document: scenario, file: 'test', protocols: { test: protocol } }, '1');
  } catch (error) {
    return (error as Error).message.replaceAll(PROGRAMS, '').replaceAll(/[^\s(]*programs\//g, '');
  }
  return 'no error';
}

const API = 'api:\n  entry: app.cjs\n  ';

describe('the message', () => {
  it.each([
    ['a cycle', `${API}dependsOn: [web]\nweb:\n  entry: app.cjs\n  dependsOn: [api]`],
    ['an unknown dependency', `cache: redis\n${API}dependsOn: [cach]`],
    ['a server that should complete', `cache: redis\n${API}dependsOn: { cache: completed }`],
    ['two checks', `${API}ready: { http: /health, log: up }`],
    ['an unknown policy', `${API}restart: sometimes`],
    ['a job that always restarts', `${API}job: true\n  restart: always`],
    ['a failing HTTP check', `${API}ready: { http: /missing, timeout: 1s }`],
    ['a wrong port', `${API}ready: { port: 80, timeout: 1s }`],
    ['a missing log line', `${API}ready: { log: listening, timeout: 1s }`],
    [
      'a failing command',
      `${API}ready: { command: node check.cjs, timeout: 1s }\n  env: { HEALTHY_MS: 5000 }`,
    ],
    [
      'a connection to a wrong port',
      `cache: redis\n${API}dependsOn: [cache]\n  env: { NEEDS: 'cache:1' }`,
    ],
    ['a failing job', 'migrate: { entry: job.cjs, job: true, env: { EXIT: 2 } }'],
    ['a job that throws', 'migrate: { entry: job.cjs, job: true, env: { EXIT: throw } }'],
    ['an endless job', 'migrate: { entry: job.cjs, job: true, env: { EXIT: never } }'],
    [
      'a missing dependency',
      `${API}env: { NEEDS: 'web:3000' }\nweb: { entry: app.cjs, ready: {}, env: { LISTEN_MS: 500 } }`,
    ],
    [
      'a crash loop',
      'api: { entry: job.cjs, restart: always, ready: { timeout: 1s }, env: { EXIT: 2 } }',
    ],
  ])('for %s', async (_, services) => {
    // Node.js releases differ in their own stack frames.
    expect((await fail(services)).replaceAll(/\n.*node:.*/g, '')).toMatchSnapshot();
  });

  it('includes a logged error that has a long stack trace', async () => {
    const message = await fail('migrate: { entry: long-stack.cjs, job: true }');
    expect(message).toContain('Error: unknown dialect');
  });

  it('for a fault on a job', async () => {
    const faults = 'faults: [{ at: 0s, kind: kill, target: migrate }]';
    expect(
      await fail('migrate: { entry: job.cjs, job: true }\ncache: redis', faults),
    ).toMatchSnapshot();
  });
});

describe('a failing setup', () => {
  it.each<[string, NonNullable<Definition['setup']>]>([
    ['login failed', () => Promise.reject(new Error('login failed'))],
    ['did not finish', () => new Promise(() => undefined)],
    ['data.api', ({ http }) => ({ api: http })],
  ])('throws an error with %s', async (text, setup) => {
    const result = run({ services: { api: app() }, setup });
    await expect(result).rejects.toThrow(SetupError);
    await expect(result).rejects.toThrow(text);
  });

  it('stops a campaign at its first seed', async () => {
    let calls = 0;
    const subject = await define({
      services: { api: app() },
      setup: () => Promise.reject(new Error(`call ${(calls += 1)}`)),
    });
    const pool = createPool({ subjects: [subject], plan: DEFAULT_PLAN }, 0);
    const task = pool.perform({ kind: 'seeds', from: 0, seeds: ['1', '2'] }, () => undefined);
    await expect(task).rejects.toThrow(SetupError);
    expect(calls).toBe(1);
  });
});

it('names the origin of a service, or else its line in the calling module', () => {
  const origin = { file: 'compose.yaml', line: 7, lines: { dependsOn: 9 } };
  expect(() => createServiceNodes({ services: { a: job({ dependsOn: ['b'], origin }) } })).toThrow(
    /^compose\.yaml:9:/,
  );
  expect(() => createServiceNodes({ services: { a: job({ dependsOn: ['b'] }) } })).toThrow(
    /setup-errors\.test\.ts:\d+:/,
  );
});

it.each([
  ['\uFEFFexport const setup = () => 1;', 1],
  ["const route = '/v1/*';\r\nexport { client, login as setup };\r\n/* end */", 2],
  ['module.exports = { client, setup };', 1],
  ['module.exports = {\n\tasync client() {\n\t},\n\tasync setup() {},\n};', 4],
  ['// export function setup() {}', undefined],
  ['export { setup as prepare };', undefined],
  ['module.exports = { client };\nfunction setup() {}', undefined],
  ['module.exports = {\n  client() {\n    setup();\n  },\n};', undefined],
])('finds the export in %j', (text, line) => {
  expect(findSetupLine(text)).toBe(line);
});

it('limits services and clients in every entry point', () => {
  const services = { a: app({ replicas: 40 }), b: app({ replicas: 25 }) };
  expect(() => createServiceNodes({ services })).toThrow('at most 64');
  const client = (): Promise<void> => Promise.resolve();
  expect(() => createServiceNodes({ client, clients: 513 })).toThrow('at most 512');
});
