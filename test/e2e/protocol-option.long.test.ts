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

it("a suite runs the file's only protocol, and prints a command that does so too", async () => {
  const { code, stdout, stderr } = await shop.cli(
    'fuzz raft --protocol mine.mjs --seeds 1 -j 1 --no-shrink',
  );
  expect([code, stderr]).toEqual([1, expect.stringContaining('mine.mjs')]);
  await shop.reload();
  const again = await shop.cli(/Reproduce +npx splitbrain (.*)/.exec(stdout)![1]!);
  expect([again.code, again.stdout]).toEqual([1, expect.stringContaining('unwritten')]);
  expect((await shop.cli('replay last-failed --protocol two.mjs')).code).toBe(64);
});

it.each(['run raft', 'explore raft'])('`%s` runs it too', async (line) => {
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
