import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import { writeFiles } from '../services/project/inspect/project-folder.ts';
import { createLocalProject } from './local-project.ts';

const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');
const [FRAME, ...CLIENTS] = [
  ...read('../../docs/guides/clients.md').matchAll(/```js\n([^]*?)```/g),
].map(([, block]) => block!);
const SEEDS = String(3);

test.each([
  ['webhook', 0, '401'],
  ['event stream', 1, 'event: error'],
  ['WebSocket', 2, 'garbled'],
])(
  'the %s client passes under faults, and fails if the service is broken',
  (_, index, evidence) => {
    const project = createLocalProject({
      'package.json': { type: 'module', scripts: { start: 'node server.js' } },
      'server.js': read('programs/live-shop.js'),
      'splitbrain.sim.js': FRAME!.replace('async client() {},', () => CLIENTS[index]!),
    });
    const fuzzed = project.run('fuzz', '--seeds', SEEDS, '--workers', '0', '--no-shrink');
    expect(fuzzed.code, fuzzed.output).toBe(0);
    writeFiles(project.folder, {
      'package.json': { type: 'module', scripts: { start: 'BROKEN=1 node server.js' } },
    });
    const broken = project.run('run', '--set', 'faults=none');
    expect(broken.code, broken.output).toBe(1);
    expect(broken.output).toContain(evidence);
  },
);
