import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { type CliResult, Workshop } from './cli.ts';
import { useCliProcess } from './cli-process.ts';

const cli = useCliProcess();

const ROOT = join(import.meta.dirname, '../..');

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
  mkdirSync(shop.path('scenarios'));
  cpSync(join(ROOT, 'examples/orders/server.js'), shop.path('shop.mjs'));
  cpSync(join(ROOT, 'examples/orders/client.js'), shop.path('scenarios/shop.client.mjs'));
  shop.write(
    'scenarios/shop.yaml',
    `
name: shop
services: { shop: { entry: ../shop.mjs } }
clients: { entry: ./shop.client.mjs, count: 2 }
faults: { profile: default, until: 3s }
duration: 8s
model: set
`,
  );
});
afterAll(() => {
  shop.remove();
});

/** The commands of the recipe in docs/reference/corpus.md. */
function recipe(): readonly string[] {
  const page = readFileSync(join(ROOT, 'docs/reference/corpus.md'), 'utf8');
  const [, block] = /```bash\n([^]*?)```/.exec(page)!;
  return block!
    .trim()
    .split('\n')
    .map((line) => line.replace(/\s{2,}#.*/, ''));
}

it('a known bug does not fail a campaign, but a new bug does, and so does its fix', async () => {
  const [add, fullVerify, fuzz] = recipe();
  const verify = `${fullVerify} --effort 0.01`;
  // Seed 12 finds a file truncated by a kill. Seed 7 also finds an order lost in a power loss.
  const search = (seeds: string, more = ''): Promise<CliResult> =>
    cli.run(shop, `${fuzz!} --seeds ${seeds} --no-state --no-shrink --no-files -j 0${more}`);

  shop.write('seeds', '12\n14\n');
  expect((await cli.run(shop, ['run', 'scenarios/shop.yaml', '--seed', '12'])).code).toBe(1);
  expect((await cli.run(shop, add!)).code).toBe(0);
  expect((await cli.run(shop, verify)).code).toBe(0);
  const known = await search('@seeds');
  expect(known.code).toBe(0);
  expect(known.stdout).toMatch(/shop: no-exceptions: SyntaxError .*JSON.parse.* 1 of 2 runs/);
  expect(known.stdout).toMatch(/ 2 passed, 0 failed, 0 inconclusive.*\n$/);

  const other = await search('7..7', ' --strategy random --json');
  expect(other.code).toBe(1);
  expect(JSON.parse(other.stdout)).toMatchObject({
    failed: 1,
    buckets: [{ signature: 'linearizable: lost element [add read]', seed: '7' }],
    knownFailures: [{ signature: 'no-exceptions: SyntaxError in JSON.parse', seed: '7' }],
  });
  shop.write('shard.json', (await search('@seeds', ' --json')).stdout);
  const merged = shop.spawned(['merge', 'shard.json']);
  expect(merged.code).toBe(0);
  expect(merged.stdout).toEqual(matchMessage(/known/i));

  const recorded = readFileSync(shop.path('.splitbrain/runs/last'), 'utf8').trim();
  cpSync(join(ROOT, 'examples/orders/fixed.js'), shop.path('shop.mjs'));
  await cli.restart();
  const gone = await cli.run(shop, verify);
  expect(gone.code).toBe(1);
  expect(gone.stdout).toEqual(matchMessage('"expected"', '"holds"'));
  const replayed = await cli.run(shop, ['replay', recorded]);
  expect(replayed.code).toBe(3);
  expect(replayed.stderr).toEqual(matchMessage(/^! /, 'scenario'));
});
