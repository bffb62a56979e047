import { expect, test } from 'vitest';

import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { findProgram, listViolated, runOperations } from './operations.ts';

const SEEDS = 20;

/** Returns the first run with a violation after a power loss during a write. */
async function findFailure(MISTAKE: string, assumes: string[]): Promise<RunResult | undefined> {
  const entry = findProgram('record-store.mjs');
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const result = await runOperations(
      { contract: 'store', entry, servers: 1, env: { MISTAKE }, assumes },
      {
        seed: String(seed),
        disk: { torn: '50%' },
        faults: [{ at: '300ms', kind: 'power-loss-at-write', target: 'n1', nth: 2, for: '100ms' }],
      },
    );
    if (listViolated(result).length > 0) return result;
  }
  return undefined;
}

const WHOLE_SECTORS = ['writes whole sectors'];

test('a store fails if it takes the zeros at the end of its file for a record', async () => {
  const failure = await findFailure('trusts zeros', WHOLE_SECTORS);
  expect(listViolated(failure!)).toEqual(['linearizable']);
  expect(failure!.notes.map(({ kind }) => kind)).not.toContain('torn-sector');
  expect(await findFailure('none', WHOLE_SECTORS)).toBeUndefined();
});

test('a failure after a tear inside a sector names the assumption that excludes it', async () => {
  expect((await findFailure('none', []))!.notes).toContainEqual({
    kind: 'torn-sector',
    message: expect.stringContaining(WHOLE_SECTORS[0]!),
  });
});
