import { afterAll, expect, it } from 'vitest';

import { useCliProcess } from '../e2e/cli-process.ts';
import { Workshop } from '../e2e/cli.ts';
import { cloneProject, FUZZ } from './project.ts';

const cli = useCliProcess();
const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const shell = cloneProject(workshop, {
  'chatty.sim.mjs': `import { simulation } from 'splitbrain';
    const { log } = console;
    log('loading');
    export const node = (env) => ({
      async onStart() {
        await env.sleepAsync(150_000);
        if (process.env.QUIET) return;
        console.log('%s says log', env.name);
        log(env.name, 'says captured');
        process.stdout.write(env.name + ' says stdout\\n');
        process.stderr.write(Buffer.from(env.name + ' says stderr'));
      },
    });
    export default simulation({ name: 'chatty', nodes: { n: [node, 2] },
      always: { checked: () => { console.log('checking'); return true; } } });`,
  'library.mjs': `import { simulateAsync } from 'splitbrain';
    import { node } from './chatty.sim.mjs';
    await simulateAsync({ seed: '1', nodes: { n: [node, 2] } });
    console.log('after');`,
});

it('keeps the output of modules, rules and nodes in a worker out of --json', () => {
  const { code, stdout, stderr } = shell(`${FUZZ} -j 1 chatty.sim.mjs --json`);
  expect(JSON.parse(stdout)).toMatchObject({ passed: 2 });
  expect(stderr).toMatch(/loading[^]*checking/);
  expect(code).toBe(0);
});

it('shows the lines of a node in the timeline, with its name and the time', async () => {
  const { stdout } = await cli.run(shell, 'show chatty.sim.mjs --timeline');
  expect(stdout.match(/150.*(n\d) .*\1 says/g), stdout).toHaveLength(8);
  expect(stdout).not.toMatch(/loading|checking/);
});

it('gives the same run with and without the lines', async () => {
  const readHash = async (QUIET: string) =>
    JSON.parse((await cli.run(shell, 'run chatty.sim.mjs --json', { env: { QUIET } })).stdout)
      .runs[0].hash;
  const [loud, quiet] = [await readHash(''), await readHash('1')];
  expect(loud).toHaveLength(16);
  expect(loud).toBe(quiet);
});

it('prints the lines with the name and the time outside the command line', () => {
  const { stdout, stderr } = shell('node library.mjs');
  expect((stdout + stderr).match(/^\[(n\d) 0\.150000s\] \1 says/gm)).toHaveLength(8);
  expect(stdout).toMatch(/^after$/m);
});
