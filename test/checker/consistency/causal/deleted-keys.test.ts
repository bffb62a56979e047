import { expect, it } from 'vitest';

import { WriterGuesser } from '../../../../src/checker/consistency/causal/guess-writers.ts';
import { toMemory } from '../../../../src/checker/consistency/causal/memory-of-history.ts';
import { checkMemoryModels } from '../../../../src/checker/consistency/lattice/check-memory-models.ts';
import {
  checkSequentialMemory,
  DEFAULT_SEQUENTIAL_BUDGET,
} from '../../../../src/checker/consistency/sequential/sequential-consistency.ts';
import { searchWriters } from '../../../../src/checker/consistency/sequential/writer-search.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { expectOfSample, FIRST_SEED } from '../../../support/seeds.ts';
import { causalStoreHistory } from './causal-store.ts';
import { oracle } from './memory-oracle.ts';
import { describe, randomMemory } from './random-memory.ts';

/** Yields histories in which some reads have several possible writers, because of deletes. */
function* generateMemories(name: string, count: number, maxSteps: number) {
  const random = new RandomStream(`deletes ${FIRST_SEED}`, name);
  for (let left = count; left > 0;) {
    const memory = randomMemory(random, {
      steps: maxSteps - random.below(3),
      processes: 1 + random.below(3),
      keys: 1 + random.below(2),
      unique: true,
      deletes: 500,
      cas: 50,
      optional: 150,
    });
    if (WriterGuesser.of(memory)!.choices === 0) continue;
    left -= 1;
    yield memory;
  }
}

it('the causal checks agree with brute force', () => {
  const models = ['CC', 'CCv', 'CM', 'PRAM'] as const;
  const verdicts = new Set<string>();
  for (const memory of generateMemories('causal', 80, 5))
    for (const [model, { verdict }] of checkMemoryModels(
      memory,
      models,
      Infinity,
      false,
      undefined,
      Infinity,
    )) {
      expect(verdict, `${model}\n${describe(memory)}`).toBe(
        oracle(memory, model) ? 'holds' : 'violated',
      );
      verdicts.add(`${model} ${verdict}`);
    }
  expectOfSample(verdicts.size).toBe(2 * models.length);
});

it('the search over writers agrees with the search over interleavings', () => {
  const count = 400;
  const decided = { holds: 0, violated: 0 };
  for (const memory of generateMemories('sequential', count, 12)) {
    const outcome = searchWriters(memory, DEFAULT_SEQUENTIAL_BUDGET);
    if (outcome === undefined) continue;
    expect(outcome.verdict, describe(memory)).toBe(checkSequentialMemory(memory).verdict);
    decided[outcome.verdict] += 1;
  }
  expectOfSample(Math.min(decided.holds, decided.violated)).toBeGreaterThan(count / 10);
});

it.each(['1', '2', '3'])('a causal store with deletes needs no enumeration, seed %s', (seed) => {
  const options = { operations: 300, processes: 4, keys: 3, lag: 6, deletes: 300 };
  const { memory } = toMemory(causalStoreHistory(seed, { ...options, merge: 'last-writer-wins' }));
  const outcomes = checkMemoryModels(memory, ['CCv', 'CC'], 1, false, undefined, 1_000_000);
  expect([...outcomes.values()].map(({ verdict }) => verdict)).toEqual(['holds', 'holds']);
});
