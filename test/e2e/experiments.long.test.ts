import { readFileSync } from 'node:fs';
import { afterAll, beforeEach, expect, it } from 'vitest';

import { withoutThreads, Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const read = (name: string): string =>
  readFileSync(new URL(`../services/campaign/lobby/${name}`, import.meta.url), 'utf8');

beforeEach(async () => {
  await workshop.reload();
  workshop.write('server.mjs', read('server.js'));
  workshop.write('client.mjs', read('client.js'));
  workshop.write(
    'lobby.yaml',
    `name: lobby
services: { api: { entry: ./server.mjs, env: { BUG: '1' }, restart: always } }
clients: { entry: ./client.mjs }
duration: 2s
faults: auto
checks: { requests-linearizable: true, requests-atomic: true, graceful-shutdown: false }
`,
  );
});

const run = (line: string) => workshop.cli(line);
const fuzz = async (flags: string): Promise<string> =>
  (await run(`fuzz lobby.yaml --json ${flags}`)).stdout;

it('replays a failure, and keeps its meaning in the corpus', async () => {
  const { buckets, shrunk } = JSON.parse(await fuzz('--strategy experiments --seeds 1 -j 0'));
  const { hash } = buckets[0];
  expect(shrunk).toMatchObject([{ hash, runs: 1, experiment: { check: 'requests-linearizable' } }]);
  for (const target of ['lobby.yaml --seed 1.e1', shrunk[0].file])
    expect((await run(`replay ${target} --expect ${hash}`)).code, target).toBe(1);

  expect(JSON.parse((await run('corpus add last-failed --json')).stdout)).toMatchObject({
    hash,
    seed: '1',
  });
  const verify = async () => {
    const { code, stdout } = await workshop.fresh('corpus verify --json --effort 0.1', {
      run: withoutThreads,
    });
    return [JSON.parse(stdout).entries[0].status, code];
  };
  expect(await verify()).toEqual(['still failing', 1]);
  workshop.write('server.mjs', read('server.js').replace("process.env.BUG !== '1' && ", ''));
  expect(await verify()).toEqual(['fixed', 0]);
  workshop.write('client.mjs', read('client.js').replaceAll('/members', '/players'));
  expect(await verify()).toEqual(['stale', 2]);
});

it('announces a failure once while the campaign continues', async () => {
  const { stderr } = await run(
    'fuzz lobby.yaml --strategy experiments --seeds 3 -j 0 --no-shrink --progress line',
  );
  expect(stderr.match(/^found: lobby seed 1\.e1: /gm)).toHaveLength(1);
  expect(stderr).toContain('replay lobby.yaml --seed 1.e1');
});

it('runs more clients of a simulation with --set', async () => {
  workshop.write(
    `counted.sim.mjs`,
    `import assert from 'node:assert';
    import { simulation } from 'splitbrain';
    export default simulation({
      name: 'counted',
      services: { api: { entry: './server.mjs' } },
      clients: 2,
      learned: [{ setup() {}, client: ({ http }) => http.get('api', '/members') }],
      invariants: { sent: ({ responses }) => assert.equal(responses('GET /members').length, 3) },
    });`,
  );
  expect(await run(`run counted.sim.mjs --set clients=3`)).toMatchObject({
    code: 0,
  });
});

it('names the module when --set would change its services', async () => {
  workshop.write(
    'hello.sim.mjs',
    `import { simulation } from 'splitbrain';
    export default simulation({ name: 'hello', services: { api: { entry: './server.mjs' } }, client() {} });`,
  );
  const { code, stderr } = await run('run hello.sim.mjs --set services.api.replicas=2');
  expect(code).toBe(64);
  expect(stderr).toContain('hello.sim.mjs');
  expect(stderr).not.toContain('.splitbrain');
});
