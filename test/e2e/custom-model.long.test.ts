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

  it('checks simulated nodes in run, show and report', async () => {
    shop.write(
      'bank.ts',
      `import { simulation, type Message, type NodeEnv, type Recorder, type Task } from 'splitbrain';
import account from './account';

/** Pays whoever asks. */
class Bank {
  constructor(readonly env: NodeEnv) {}
  onMessage(from: number, _: Message, replyTo: number): void {
    this.env.reply(from, replyTo, { type: 'paid' });
  }
}
class Client {
  constructor(readonly env: NodeEnv, readonly record: Recorder) {}
  onStart(): void {
    this.env.spawn(this.withdraw());
  }
  *withdraw(): Task {
    const asking = this.record('withdraw', undefined, 10);
    const answer = yield* this.env.call(0, { type: 'withdraw', note: undefined }, 50_000);
    if (answer.ok) asking.ok(true);
  }
}
export default simulation({
  name: 'bank-of-mine',
  nodes: { bank: Bank, c: [Client, 1] },
  clients: ['c'],
  duration: '1s',
  model: account,
});`,
    );
    const violation = matchMessage('c1', 'withdraw 10 -> true', 'a balance of 0');
    const run = await shop.cli(['run', 'bank.ts', '-v']);
    expect([run.code, run.stderr]).toEqual([1, '']);
    expect(run.stdout).toEqual(violation);
    await shop.reload();
    const shown = await shop.cli(['show', 'last-failed']);
    expect([shown.code, shown.stderr, shown.stdout]).toEqual([
      0,
      '',
      expect.stringContaining('c1 invokes: withdraw 10'),
    ]);
    await shop.reload();
    const report = await shop.cli(['report', 'last-failed', '-o', 'bank.html']);
    expect([report.code, report.stderr]).toEqual([0, '']);
    const stopped = await shop.cli(['run', 'bank.ts', '--stop-at-violation']);
    expect([stopped.code, stopped.stdout]).toEqual([1, violation]);
  });
});
