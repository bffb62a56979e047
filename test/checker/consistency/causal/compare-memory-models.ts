import { expect, test } from 'vitest';
import {
  checkMemoryModels,
  type MemoryModel,
} from '../../../../src/checker/consistency/lattice/check-memory-models.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { oracle } from './memory-oracle.ts';
import { describe as words, randomMemory } from './random-memory.ts';
import { expectOfSample, FIRST_SEED } from '../../../support/seeds.ts';

export const CHEAP: readonly MemoryModel[] = [
  'PRAM',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
];

/** Defines a test that compares the models with brute force on random histories. */
export function agree(
  name: string,
  models: readonly MemoryModel[],
  steps: number,
  unique: boolean,
  histories: number,
): void {
  test(`${name}: the checker agrees with brute force on ${String(histories)} histories`, () => {
    const random = new RandomStream(`oracle ${FIRST_SEED}`, name);
    const verdicts = new Map<string, number>();
    for (let round = 0; round < histories; round += 1) {
      const memory = randomMemory(random, {
        steps: 2 + random.below(steps - 1),
        processes: 1 + random.below(4),
        keys: 1 + random.below(2),
        unique,
        cas: 80,
        optional: 150,
      });
      const outcomes = checkMemoryModels(
        memory,
        models,
        Infinity,
        false,
        undefined,
        round % 2 === 0 ? Infinity : 0,
      );
      for (const model of models) {
        const expected = oracle(memory, model) ? 'holds' : 'violated';
        const { verdict } = outcomes.get(model)!;
        if (verdict !== expected)
          expect.fail(
            `${model}: checked as ${verdict}, brute force says ${expected}\n${words(memory)}`,
          );
        verdicts.set(`${model} ${verdict}`, (verdicts.get(`${model} ${verdict}`) ?? 0) + 1);
      }
    }
    // Both verdicts must occur for every model.
    for (const model of models)
      for (const verdict of ['holds', 'violated'])
        expectOfSample(
          verdicts.get(`${model} ${verdict}`) ?? 0,
          `${model} ${verdict}`,
        ).toBeGreaterThan(histories / 100);
  });
}
