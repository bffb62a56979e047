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

  it('reports what was expected if it exports no protocol', async () => {
    const { code, stderr } = await shop.fresh(['run', 'lonely.ts']);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('lonely.ts', 'simTest', 'export default'));
  });
});
