import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { cloneProject, FUZZ, listFailures } from './project.ts';
import { useCliProcess } from '../e2e/cli-process.ts';

const cli = useCliProcess();

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** Each server applies a command at once, which is correct only for one server without faults. */
const ADAPTER = `
export function server({ apply, lead, name }) {
  if (process.env.MODE === 'incomplete') return {};
  if (process.env.MODE === 'closed') return { propose() { throw new Error('not open'); } };
  if (process.env.MODE === 'leads' && name === 'n1') lead(7);
  return { propose: apply };
}`;
const OPTIONS = `
const options = (own) => ({
  adapter: { contract: 'log', entry: 'adapter.mjs', timeout: '100ms', servers: 2, ...own },
  clients: 2,
});`;
const SIMULATIONS = `import { simulation } from 'splitbrain';${OPTIONS}
const define = (name, own) => simulation({ name, ...options({ env: { MODE: name }, ...own }) });
export const incomplete = define('incomplete');
export const closed = define('closed', { servers: 1 });
export const leads = define('leads', { assumes: ['messages arrive in order and once'] });
export const single = define('single', { servers: 1, assumes: ['clocks are accurate'] });`;
const shell = cloneProject(workshop, { 'adapter.mjs': ADAPTER, 'own.mjs': SIMULATIONS });

it.each([
  ['fuzz 2pc --protocol own.mjs', /"log".*raft/],
  ['fuzz raft --protocol adapter.mjs', /entry: 'adapter.mjs'/],
  ['fuzz raft --protocol own.mjs:incomplete -j 1', /adapter.mjs, on .*`propose`.*\n$/],
  ['explore own.mjs:single', /fuzz own.mjs:single/],
  ['run own.mjs:single --set adapter.servers=5', /topology.servers/],
])('%s names the fix', async (command, fix) => {
  expect(await cli.run(shell, command)).toMatchObject({
    code: 64,
    stderr: expect.stringMatching(fix),
  });
});

it('a passing campaign names its assumptions and the checks that no run exercised', async () => {
  const { code, stdout } = await cli.run(
    shell,
    `${FUZZ} -j 0 raft --protocol own.mjs:single --set 'faults=[]' -v`,
  );
  expect(stdout).toMatch(/ 0 faults[^]*clocks are accurate[^]*election-safety.*lead\(term\)/);
  expect(code).toBe(0);
});

it('a liveness failure has the last error of the clients', async () => {
  expect(
    (await cli.run(shell, "run own.mjs:closed --set 'faults=[]' --set duration=200ms")).stdout,
  ).toMatch(/c1, c2: not open/);
});

it('a failure shrinks within its assumptions, and opens in the debugging commands', async () => {
  const { stdout } = await cli.run(
    shell,
    'shrink raft --protocol own.mjs:leads --set topology.clients=5 --runs 25 --json',
  );
  const { before, after } = JSON.parse(stdout);
  expect(after.operations).toBeLessThan(before.operations);
  expect(shell('cat .splitbrain/shrunk/*').stdout).toContain('fifo: true');
  expect((await cli.run(shell, 'run .splitbrain/shrunk/*')).code).toBe(1);
  const steps = shell("printf 'violation\\ninspect n1\\n' | splitbrain replay last-failed --step");
  expect(steps).toMatchObject({ code: 0, stdout: expect.stringMatching(/inspect n1[^]*leader/) });
  expect((await cli.run(shell, 'likelihood last-failed --points 1 --runs 1')).code).toBe(0);
  await cli.run(shell, 'ui last-failed --export site');
  expect(shell('test -s site/index.html').code).toBe(0);
});

it('node --test and fuzz run the suite of a simTest', async () => {
  const run = cloneProject(workshop, {
    'adapter.mjs': ADAPTER,
    'a.test.mjs': `import { simTest } from 'splitbrain/node-test';${OPTIONS}
simTest('raft', { ...options(), seeds: 1, shrink: false });
simTest('single', { ...options({ servers: 1 }), seeds: 1, faults: [] });`,
  });
  const tested = run('node --test 2>&1');
  expect(listFailures(tested), tested.stdout).toEqual(['own-raft']);
  expect(tested.stdout).toMatch(/pass 1/);
  expect(
    listFailures(await cli.unload().run(run, `${FUZZ} --seeds 1 -j 0 raft --protocol a.test.mjs`)),
  ).toEqual(['own-raft']);
});
