import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

/** Kills its worker process, as the operating system does at a limit on CPU time or memory. */
const SIMULATION = `
import { isMainThread } from 'node:worker_threads';
import { simulation } from 'splitbrain';

if (!isMainThread) setTimeout(process.kill.bind(process, process.pid, 'SIGKILL'), 500);
export default simulation({ name: 'idle', nodes: { server: class {} }, duration: '1s' });
`;

it('keeps the summary and exits with code 2 if a worker is killed', () => {
  const shop = new Workshop();
  onTestFinished(() => shop.remove());
  shop.write('idle.mjs', SIMULATION);
  const { code, stdout, stderr } = shop.spawned('fuzz idle.mjs --seeds 100000000 -j 1'.split(' '));
  expect([code, stderr]).toEqual([2, '']);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('CPU time or memory');
  expect(stdout).toMatch(/ 0 failed, .* not run\n$/);
});
