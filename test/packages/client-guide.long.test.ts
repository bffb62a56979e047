import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import { unloadUserCode } from '../e2e/cli.ts';
import { createLocalProject } from './local-project.ts';

const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');
const [FRAME, WEBHOOK] = [
  ...read('../../docs/guides/clients.md').matchAll(/```js\n([^]*?)```/g),
].map(([, block]) => block!);

test('the webhook client passes under faults, and fails if the service is broken', async () => {
  const runWith = (start: string, ...args: string[]) =>
    createLocalProject({
      'package.json': { type: 'module', scripts: { start } },
      'server.js': read('programs/live-shop.js'),
      'splitbrain.sim.js': FRAME!.replace('async client() {},', () => WEBHOOK!),
    }).cli('run', '--no-files', ...args);
  const correct = await runWith('node server.js');
  expect(correct.code, correct.output).toBe(0);
  await unloadUserCode();
  const broken = await runWith('BROKEN=1 node server.js', '--set', 'faults=none');
  expect(broken.code, broken.output).toBe(1);
  expect(broken.output).toContain('401');
});
