import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { writeJsonl } from '../../src/history/formats/write-jsonl.ts';
import { bruteForce } from './oracle/brute-force.ts';
import { ORACLE_TYPES } from './oracle/data-types.ts';
import { drawFrom, randomHistory } from './oracle/random-histories.ts';
import { expectOfSample, listSeeds } from '../support/seeds.ts';

const SEEDS = listSeeds(300);
const each = SEEDS.length;

describe(`the checker agrees with brute force on small random histories (${each} per data type)`, () => {
  it.each(ORACLE_TYPES.map((type) => [type.name, type] as const))('%s', (_, type) => {
    let holding = 0;
    for (const seed of SEEDS) {
      const draw = drawFrom(seed);
      const history = randomHistory(
        draw,
        2 + draw(6),
        2 + draw(3),
        type.requests(),
        type.dialect,
        4 + draw(8),
      );
      const truth = bruteForce(history, type.initial, type.step, type.role);
      const { verdict } = check(history, { model: type.model });
      if ((verdict === 'holds') !== truth)
        expect.fail(
          `seed ${seed}: ${verdict}, but brute force says ${truth}\n${writeJsonl(history)}`,
        );
      if (truth) holding++;
    }
    // Both verdicts must be common, or the comparison proves little.
    expectOfSample(holding).toBeGreaterThan(each / 50);
    expectOfSample(holding).toBeLessThan((each * 49) / 50);
  });
});
