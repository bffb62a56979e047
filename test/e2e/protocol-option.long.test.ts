import { afterAll, beforeAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const IMPORT = "import { defineProtocol } from 'splitbrain';";
const define = (name: string): string => `
export const ${name} = defineProtocol({
  name: '${name}',
  nodes: {
    createServer: () => { throw new Error('unwritten'); },
    createClient: () => ({ perform() {} }),
  },
  workload: { operations: ['read', 'write', 'cas', 'append', 'delete'] },
  checks: { model: 'kv' },
});`;

const shop = new Workshop();

beforeAll(async () => {
  shop.write('mine.mjs', IMPORT + define('mine'));
  shop.write('two.mjs', IMPORT + define('first') + define('second'));
  await shop.cli(['corpus', 'add', 'showcase']);
});
afterAll(() => {
  shop.remove();
});

it.each(['run raft', 'explore raft'])('`%s` runs the only protocol of the file', async (line) => {
  const { code, stdout } = await shop.cli(`${line} --protocol mine.mjs`);
  expect([code, stdout]).toEqual([1, expect.stringContaining('unwritten')]);
});

it.each([
  ['fuzz core --protocol mine.mjs', '--set protocol=mine'],
  ['fuzz raft --protocol two.mjs', '--set protocol=first'],
  ['fuzz raft --protocol mine.mjs --protocol two.mjs --set protocol=mine', 'two.mjs'],
  ['run raft --protocol mine.mjs --set protocol=raft', 'mine.mjs'],
  ['corpus verify --protocol mine.mjs', 'mine.mjs'],
  ['mutants raft --protocol mine.mjs', 'mine.mjs'],
  ['mutants mine.mjs', '`bugs`'],
  ['doctor --protocol mine.mjs', '--protocol'],
])('`%s` is rejected', async (line, named) => {
  expect(await shop.cli(line)).toMatchObject({
    code: 64,
    stderr: expect.stringContaining(named),
  });
});
