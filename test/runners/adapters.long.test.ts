import { afterAll, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { cloneProject, FUZZ } from './project.ts';
import { useCliProcess } from '../e2e/cli-process.ts';

const cli = useCliProcess();

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** Each server applies a command at once, which is correct only for one server without faults. */
const ADAPTER = `
export function server({ apply }) {
  return { propose: apply };
}`;
const OPTIONS = `
const options = (own) => ({
  adapter: { contract: 'log', entry: 'adapter.mjs', timeout: '100ms', servers: 2, ...own },
  clients: 2,
});`;
const SIMULATIONS = `import { simulation } from 'splitbrain';${OPTIONS}
const define = (name, own) => simulation({ name, ...options(own) });
export const single = define('single', { servers: 1, assumes: ['clocks are accurate'] });`;
const shell = cloneProject(workshop, { 'adapter.mjs': ADAPTER, 'own.mjs': SIMULATIONS });

it.each([
  ['fuzz 2pc --protocol own.mjs', /"log".*raft/],
  ['fuzz raft --protocol adapter.mjs', /entry: 'adapter.mjs'/],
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
