import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';

const BALLOT = fileURLToPath(new URL('../../examples/ballot.ts', import.meta.url));

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
  const example = readFileSync(BALLOT, 'utf8');
  shop.write(
    'limit.ts',
    'class Limit {\n  constructor(readonly us: number) {}\n}\nexport const LIMIT = new Limit(1_000).us;\n',
  );
  // Imports without a file extension, as projects with a bundler do.
  shop.write('ballot.ts', `import { LIMIT } from './limit';\n${example.replace('1_000', 'LIMIT')}`);
  shop.write('lonely.ts', 'export const nothing = null;\n');
});
afterAll(() => {
  shop.remove();
});

describe('a TypeScript file with a user-defined protocol', () => {
  it('runs its scenarios, and the run folder replays with the lines of its sends', async () => {
    const { code, stdout, stderr } = await shop.fresh(['run', 'ballot.ts']);
    expect([code, stderr]).toEqual([1, '']);
    expect(stdout).toContain('✓ calm');
    expect(stdout).toContain('Lost increment: ');
    expect(stdout).toMatch(/✗ forgetful › linearizable .*--expect \w+/s);
    const replayed = await shop.fresh('replay last-failed --json');
    expect(replayed.code).toBe(1);
    const lines = readFileSync(join(shop.folder, 'ballot.ts'), 'utf8').split('\n');
    const reply = lines.findIndex((line) => line.includes('this.env.reply')) + 1;
    const { steps } = JSON.parse(replayed.stdout).runs[0].past;
    expect(steps).toContainEqual(expect.objectContaining({ origins: [[`ballot.ts:${reply}`]] }));
  });

  it('is fuzzed in a worker, and provides its protocol to scenario files', async () => {
    const fuzzed = await shop.fresh('fuzz ballot.ts:calm --seeds 1 -j 1');
    expect(fuzzed.stdout).toContain('1 passed, 0 failed, 0 inconclusive');
    shop.write(
      'by-file.yaml',
      'name: by-file\ntitle: t\nprotocol: ballot\ntopology: { servers: 1, clients: 1 }\nduration: 1s\nscript: [{ at: 1ms, client: c1, do: increment }]\n',
    );
    const { code, stdout } = await shop.fresh(['run', 'by-file.yaml', '--protocol', 'ballot.ts']);
    expect([code, stdout]).toEqual([0, expect.stringContaining('1 of 1 operation succeeded')]);
  });

  it('is named in the shrunk file, which otherwise needs --protocol', async () => {
    await shop.fresh(['shrink', 'ballot.ts:forgetful', '-o', 'small.yaml', '--runs', '2']);
    const text = readFileSync(join(shop.folder, 'small.yaml'), 'utf8');
    expect(text).toContain('protocolFile: ballot.ts\n');
    expect((await shop.fresh(['corpus', 'add', 'small.yaml'])).code).toBe(0);
    shop.write('small.yaml', text.replace('protocolFile: ballot.ts\n', ''));
    const { code, stderr } = await shop.fresh(['corpus', 'add', 'small.yaml']);
    expect([code, stderr]).toEqual([64, expect.stringContaining('--protocol <file>')]);
    expect(
      (await shop.fresh(['corpus', 'add', 'small.yaml', '--protocol', 'ballot.ts'])).code,
    ).toBe(0);
  });

  it('reports what was expected if it exports no protocol', async () => {
    const { code, stderr } = await shop.fresh(['run', 'lonely.ts']);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('lonely.ts', 'simTest', 'export default'));
  });
});
