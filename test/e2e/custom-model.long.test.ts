import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';

const HISTORY = [
  [0, 'deposit', 100, null],
  [1, 'withdraw', 70, true],
  [2, 'withdraw', 50, true],
].flatMap(([process, f, asked, answer]) => [
  JSON.stringify({ process, type: 'invoke', f, value: asked }),
  JSON.stringify({ process, type: 'ok', f, value: answer }),
]);

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
  const example = fileURLToPath(new URL('../../examples/account.ts', import.meta.url));
  shop.write('account.ts', readFileSync(example));
  shop.write('history.jsonl', HISTORY.join('\n'));
});
afterAll(() => {
  shop.remove();
});

describe('a user-defined model on the command line', () => {
  it('checks a history with a TypeScript model, without a build', async () => {
    const { code, stdout, stderr } = await shop.cli([
      'check',
      'history.jsonl',
      '--model',
      './account.ts',
    ]);
    expect([code, stderr]).toEqual([1, '']);
    expect(stdout).toContain('linearizable account: violated');
    expect(stdout).toEqual(matchMessage('c2', 'withdraw 50 -> true', 'a balance of 30'));
  });

  it('can be one of several exports of a CommonJS file', async () => {
    shop.write(
      'types.cjs',
      `const step = (state) => state;
       const type = (name) => ({ name, functions: ['deposit', 'withdraw'], init: () => 0, step });
       module.exports = { lax: type('lax'), other: type('other') };`,
    );
    const named = await shop.cli(['check', 'history.jsonl', '--model', 'types.cjs:lax']);
    expect([named.code, named.stdout]).toEqual([0, expect.stringContaining('lax: passed')]);
    const unnamed = await shop.cli(['check', 'history.jsonl', '--model', 'types.cjs']);
    expect([unnamed.code, unnamed.stderr]).toEqual([
      64,
      matchMessage('lax, other', 'types.cjs:lax'),
    ]);
  });

  it.each([
    ['none.ts', 'export const nothing = null;', matchMessage()],
    [
      'half.ts',
      "export default { name: 'a', functions: [], init: () => 0 };",
      matchMessage('step'),
    ],
  ])('rejects %s with an explanation', async (file, text, message) => {
    shop.write(file, text);
    const { code, stderr } = await shop.cli(['check', 'history.jsonl', '--model', file]);
    expect([code, stderr]).toEqual([64, message]);
  });
});
