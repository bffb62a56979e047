import assert from 'node:assert/strict';

import { describe, expect, test } from 'vitest';

import type {
  Invariant,
  InvariantCheck,
  Invariants,
} from '../../../src/services/spec/invariant-options.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { runCampaign } from '../../../src/search/campaign/campaign.ts';
import { isKnown } from '../../../src/search/campaign/known-failure.ts';
import { parseSeeds } from '../../../src/search/campaign/seeds.ts';
import { coversSignature } from '../../../src/search/campaign/signature.ts';
import { listBuckets } from '../../../src/search/campaign/bucket.ts';
import { evaluateCampaign } from '../../../src/search/campaign/verdict.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { chargedOnce, createShop, orderOnce } from './shop.ts';

async function fuzz(definition: Partial<SimulationDefinition>) {
  const { scenario, protocol } = simulation({ name: 'shop', ...createShop(), ...definition });
  await waitForServices();
  const subjects = [{ document: scenario, file: 'shop', protocols: { shop: protocol } }];
  const result = await runCampaign({ subjects, seeds: parseSeeds('3'), workers: 0 });
  const buckets = listBuckets(result.tally).map(({ signature }) => signature);
  return { ...evaluateCampaign(result, false), buckets };
}

/** Returns the error message of the test, or null if it passed. */
async function runTest(invariants: Invariants): Promise<string | null> {
  let run = (): Promise<void> => Promise.resolve();
  const simTest = createSimTest(
    (_name, body) => (run = body),
    ({ error }) => error.message,
    {},
  );
  const options = { ...createShop(), client: orderOnce, invariants, seeds: 2, shrink: false };
  simTest('shop', options, async (sim) => void (await sim.run()));
  return run().then(
    () => null,
    ({ message }: Error) => message,
  );
}

/** Returns a condition that is true in the runs of the first seed that it sees. */
function createRareCondition(): () => boolean {
  let first: number | undefined;
  return () => {
    const value = Math.random();
    return value === (first ??= value);
  };
}

describe('a campaign', () => {
  test('has a bucket for each invariant, also if they fail together', async () => {
    const invariants = { first: () => false, second: () => false, chargedOnce };
    const { buckets } = await fuzz({ client: orderOnce, invariants });
    expect(buckets.toSorted()).toEqual(['first', 'second']);
  });

  test('has a bucket for each line at which a client throws', async () => {
    const isRare = createRareCondition();
    const { buckets } = await fuzz({
      client() {
        if (isRare()) throw new Error('negative stock');
        throw new Error('double charge');
      },
    });
    expect(buckets).toHaveLength(2);
    // A corpus of an earlier release has the signature without the line.
    const known = [{ protocol: 'shop', bug: null, signature: buckets[0]!.split(' at line')[0]! }];
    expect(isKnown(known, 'shop', { signature: buckets[1]! } as never)).toBe(true);
  });

  const requireTrue = (value: boolean): void => assert.ok(value);
  test.for<[string, (isRare: () => boolean) => Invariant]>([
    [
      'assertion',
      (isRare) => () => {
        assert.ok(!isRare());
        assert.fail();
      },
    ],
    [
      'call of a helper that asserts',
      (isRare) => () => {
        requireTrue(!isRare());
        requireTrue(false);
      },
    ],
    ['message', (isRare) => () => (isRare() ? 'oversold' : `order ${Math.random()} is lost`)],
  ])('has a bucket for each %s of an invariant', async ([, create]) => {
    const atEnd = create(createRareCondition()) as InvariantCheck;
    const invariants = { stock: { atEnd, after: '0s', within: '0s' } };
    const { buckets } = await fuzz({ client: orderOnce, invariants });
    expect(buckets).toHaveLength(2);
    // An entry covers its own assertion. One of an earlier release has only the name.
    const countKnown = (signature: string): number =>
      buckets.filter((one) => coversSignature(signature, one)).length;
    expect([countKnown(buckets[0]!), countKnown('stock'), countKnown('sto')]).toEqual([1, 2, 0]);
  });

  test('needs each invariant to examine something in one run', async () => {
    const isRare = createRareCondition();
    const { reasons } = await fuzz({
      client: orderOnce,
      invariants: {
        rare: ({ responses }) =>
          responses()
            .filter(isRare)
            .every(({ ok }) => ok),
        never: ({ responses }) =>
          responses()
            .filter(({ ok }) => !ok)
            .every(({ body }) => body.error),
      },
    });
    expect(reasons).toEqual([expect.stringContaining('shop/never ')]);
  });

  test('needs each `sometimes` check to be true in one run', async () => {
    const { verdict, reasons } = await fuzz({
      client: orderOnce,
      invariants: {
        rare: { sometimes: createRareCondition() },
        'POST /orders fails': { sometimes: ({ responses }) => responses().some(({ ok }) => !ok) },
      },
    });
    expect(verdict).toBe('inconclusive');
    expect(reasons).toEqual([expect.stringContaining('shop/POST /orders fails ')]);
  });
});

test.for([
  ['passes', { chargedOnce, rare: { sometimes: createRareCondition() } }, null],
  ['fails', { stock: () => 'oversold' }, 'oversold'],
  ['reports a broken check', { broken: ({ data }) => data.id }, 'INCONCLUSIVE'],
  ['reports an unmet `sometimes`', { never: { sometimes: () => false } }, 'shop/never'],
] satisfies [string, Invariants, string | null][])('simTest %s', async ([, invariants, text]) => {
  expect(await runTest(invariants)).toEqual(text && expect.stringContaining(text));
});
