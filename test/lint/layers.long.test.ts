import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const SCRIPT = join(import.meta.dirname, '../../tools/lint/layers.mjs');

/** Checks a source tree with these files, and returns the reported problems. */
function checkLayers(files: Readonly<Record<string, string>>): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-layers-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const source = join(folder, 'src');
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(source, file)), { recursive: true });
    writeFileSync(join(source, file), text);
  }
  const { status, stderr } = spawnSync(process.execPath, [SCRIPT, source], { encoding: 'utf8' });
  expect(status).toBe(stderr === '' ? 0 : 1);
  return stderr.split('\n').filter((line) => line !== '');
}

it('accepts imports of lower layers, of shared protocol code, and cycles of types in a folder', () => {
  const files = {
    'sim/a.ts': "import { b } from './b.ts';",
    'sim/b.ts': "import type { A } from './a.ts';",
    'sim/index.ts': "export { a } from './a.ts';",
    'cli/main.ts': "await import('../sim/b.ts');",
    'protocols/kit/timer.ts': "import { a } from '../../sim/index.ts';",
    'protocols/one/index.ts': "import { timer } from '../kit/timer.ts';",
    'protocols/two/index.ts': "import { one } from '../one/index.ts';",
  };
  expect(checkLayers(files)).toEqual([]);
});

const SERVICES = { 'services/index.ts': '', 'services/define/b.ts': '' };

it('lets a command reach the code for services through types and import()', () => {
  const files = {
    ...SERVICES,
    'api/a.ts': "export { simulate } from '../services/index.ts';",
    'cli/a.ts': "import type { Plan } from '../services/index.ts';",
    'cli/b.ts': "await import('../services/define/b.ts');",
  };
  expect(checkLayers(files)).toEqual([]);
});

it.each([
  ['cli/a.ts', "import { simulate } from '../services/index.ts';", 'use import()'],
  ['report/a.ts', "import type { Plan } from '../services/index.ts';", 'may not import services'],
  ['search/a.ts', "await import('../services/define/b.ts');", 'may not import services'],
  ['page/a.ts', "import '../services/index.ts';", 'may not import services'],
])('rejects code for services in %s: %s', (file, text, problem) => {
  expect(checkLayers({ ...SERVICES, [file]: text })).toEqual([expect.stringContaining(problem)]);
});

it('rejects a test of the core that needs services, however indirectly', () => {
  const files = {
    ...SERVICES,
    'cli/b.ts': "await import('../services/define/b.ts');",
    '../test/sim/a.test.ts': "import '../support/cli.ts';",
    '../test/support/cli.ts': "import '../../src/cli/b.ts';",
  };
  expect(checkLayers(files)).toEqual([
    expect.stringContaining('test/sim/a.test.ts needs src/services/define/b.ts'),
  ]);
});

it.each([
  "import { main } from '../cli/main.ts';",
  "import type { Main } from '../cli/main.ts';",
  "export * from '../cli/main.ts';",
  "await import('../cli/main.ts');",
])('rejects an import of a higher layer: %s', (text) => {
  expect(checkLayers({ 'sim/a.ts': text, 'cli/main.ts': '' })).toEqual([
    expect.stringContaining('sim may not import cli'),
  ]);
});

it.each([
  [
    'a checker that depends on the simulator',
    { 'checker/a.ts': "import '../sim/b.ts';", 'sim/b.ts': '' },
    'checker may not import sim',
  ],
  [
    'a deep import of another protocol',
    {
      'protocols/one/index.ts': '',
      'protocols/one/node.ts': '',
      'protocols/two/index.ts': "import '../one/node.ts';",
    },
    'through its index.ts',
  ],
  [
    'a run-time cycle',
    { 'sim/a.ts': "import './b.ts';", 'sim/b.ts': "import './a.ts';" },
    'at run time: sim/a.ts, sim/b.ts',
  ],
  [
    'a cycle of types between folders',
    {
      'sim/one/a.ts': "import { b } from '../two/b.ts';",
      'sim/two/b.ts': "import type { A } from '../one/a.ts';",
    },
    'different folders import each other: sim/one/a.ts, sim/two/b.ts',
  ],
  [
    'an import past the index of a layer',
    { 'cli/main.ts': "import type { A } from '../sim/a.ts';", 'sim/a.ts': '' },
    'export it from src/sim/index.ts',
  ],
  [
    'a run that imports its checks',
    { 'scenario/run/a.ts': "import type { B } from '../checks/b.ts';", 'scenario/checks/b.ts': '' },
    'scenario/run may not import scenario/checks',
  ],
  [
    'a folder of scenario without a place in its order',
    { 'scenario/misc/a.ts': '' },
    'src/scenario/misc/a.ts is in no layer',
  ],
  ['a file outside all layers', { 'misc/a.ts': '' }, 'src/misc/a.ts is in no layer'],
])('rejects %s', (_, files, problem) => {
  expect(checkLayers(files)).toEqual([expect.stringContaining(problem)]);
});
