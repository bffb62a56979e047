import { join } from 'node:path';

import { expect, test } from 'vitest';

import { runProject } from './run-project.ts';

const packages = join(import.meta.dirname, '../../../packages/node_modules');

async function expectRejection(feature: string, advice: string, source: string): Promise<void> {
  const { rejected, messages } = await runProject(
    { app: `(async () => { ${source} })().catch(() => {});` },
    { packages, files: { 'app.db': '' } },
  );
  expect(rejected).toEqual([feature]);
  expect(messages[0]).toContain(advice);
}

test.each([
  [
    'classic-level',
    'memory-level',
    `await new (require('classic-level').ClassicLevel)('store').put('a', 'b')`,
  ],
  ['lmdb', 'redis()', `require('lmdb').open({ path: '.' }).putSync('a', 'b')`],
])('%s is rejected before it opens a real file', expectRejection);

test('a driver is rejected by name even if its add-on does not load', async () => {
  const { rejected } = await runProject(
    { app: `require('./node_modules/@journeyapps/sqlcipher/node_sqlite3.node');` },
    { files: { 'node_modules/@journeyapps/sqlcipher/node_sqlite3.node': '' } },
  );
  expect(rejected).toEqual(['a native SQLite add-on']);
});

test('process.dlopen is rejected in the same way', async () => {
  const { rejected } = await runProject({ app: `process.dlopen({}, 'lmdb.node');` });
  expect(rejected).toEqual(['lmdb']);
});

test('any other add-on is reported as running outside the simulation', async () => {
  const { notes, rejected } = await runProject(
    { app: `require('msgpackr-extract');` },
    { packages },
  );
  expect(rejected).toEqual([]);
  expect(notes).toEqual([expect.stringMatching(/add-on \S*msgpackr-extract.* runs outside/)]);
});
