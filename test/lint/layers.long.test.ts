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
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  const { status, stderr } = spawnSync(process.execPath, [SCRIPT, folder], { encoding: 'utf8' });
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

const HALVES = {
  'scenario/index.ts':
    "export { run } from './run/a.ts';\nexport {\n  plan as getPlan,\n  type Plan,\n} from './define/b.ts';",
  'scenario/run/a.ts': '',
  'scenario/define/b.ts': '',
};

it('lets the core reach the code for services through types, import() and a seam', () => {
  const files = {
    ...HALVES,
    'cli/a.ts': "import { run, type Plan } from '../scenario/index.ts';",
    'cli/b.ts': "await import('../scenario/define/b.ts');",
    'scenario/seam/load-services.ts': "import * as services from '../define/b.ts';",
  };
  expect(checkLayers(files)).toEqual([]);
});

it.each([
  ['cli/a.ts', "import { run, getPlan as get } from '../scenario/index.ts';"],
  ['cli/a.ts', "export * from '../scenario/index.ts';"],
  ['scenario/seam/load-services.ts', "import { plan } from '../define/b.ts';"],
])('rejects code for services in %s: %s', (file, text) => {
  expect(checkLayers({ ...HALVES, [file]: text })).toEqual([
    expect.stringContaining(`src/${file} imports src/services/define/b.ts`),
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
    'a run that imports a check of services',
    {
      'scenario/runner/a.ts': "import type { B } from '../services/checks/b.ts';",
      'scenario/services/checks/b.ts': '',
    },
    'scenario/runner may not import scenario/services/checks',
  ],
  [
    'a folder of scenario without a place in its order',
    { 'scenario/services/misc/a.ts': '' },
    'src/scenario/services/misc/a.ts is in no layer',
  ],
  ['a file outside all layers', { 'misc/a.ts': '' }, 'src/misc/a.ts is in no layer'],
])('rejects %s', (_, files, problem) => {
  expect(checkLayers(files)).toEqual([expect.stringContaining(problem)]);
});
