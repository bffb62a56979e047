import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { useCliProcess } from '../e2e/cli-process.ts';
import { listSeeds } from '../support/seeds.ts';

const ROOT = join(import.meta.dirname, '../..');
const SEEDS = listSeeds(2);

const cli = useCliProcess();

/** Runs a simulation of an example, and returns the output with relative paths. */
async function runExample(command: string, name: string, flags: string): Promise<string> {
  const file = `examples/${name.replace('-fixed', '')}.sim.js`;
  const line = `${command} ${file}:${name} --no-files ${flags}`;
  const { stdout } = await cli.run({ folder: ROOT }, line);
  return stdout.replaceAll(`${ROOT}/`, '');
}

async function expectToPass(name: string): Promise<void> {
  const seeds = `--seeds ${SEEDS[0]}..${SEEDS.at(-1)}`;
  expect(await runExample('fuzz', name, `${seeds} --no-state --no-shrink -j 0`)).toContain(
    `${SEEDS.length} passed, 0 failed, 0 inconclusive`,
  );
}

// The messages are the examples' own, not product wording.
describe.each([
  ['outbox', 2, /order \d-\d got no email/],
  ['payments', 3, /order \d-\d was charged twice/],
  ['idle', 3, /a request was sent on a connection that the server was closing/],
])('the %s example', (name, seed, message) => {
  it('shows its bug, and the fixed service passes that seed', async () => {
    expect(await runExample('run', name, `--seed ${seed} --set checks=false`)).toMatch(message);
    expect(await runExample('run', `${name}-fixed`, `--seed ${seed}`)).toMatch(/^✓ /);
  });
});

describe('the orders example', () => {
  it('cannot restart after a kill during a write, which the profile auto finds', async () => {
    const text = await runExample('run', 'orders', '--seed 26');
    await expect(text).toMatchFileSnapshot('orders-failure.txt');
    expect(await runExample('run', 'orders-fixed', '--seed 26')).toMatch(/^✓ /);
  });

  it('keeps every accepted order once it is fixed', () => expectToPass('orders-fixed'));
});
