import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { checkAll } from '../../src/checker/consistency/lattice/check-all.ts';
import { writeJsonl } from '../../src/history/formats/write-jsonl.ts';
import { bruteForce, inClientOrder } from './oracle/brute-force.ts';
import { LIVE_OBJECTS, liveHistory, createRole, createStep } from './oracle/live-objects.ts';
import { drawFrom } from './oracle/random-histories.ts';
import { expectOfSample, FIRST_SEED } from '../support/seeds.ts';

/** The total number of histories. */
const total = 3_000;
const each = Math.ceil(total / LIVE_OBJECTS.length);

describe(`the checker agrees with brute force on slightly corrupted histories (${each} per data type)`, () => {
  it.each(LIVE_OBJECTS.map((object) => [object.name, object] as const))('%s', (_, object) => {
    const [step, role] = [createStep(object), createRole(object)];
    let holding = 0;
    for (let seed = FIRST_SEED; seed < FIRST_SEED + each; seed++) {
      const draw = drawFrom(seed * 7 + 1);
      const history = liveHistory(draw, object, {
        operations: 3 + draw(5),
        clients: 2 + draw(3),
        wrongOneIn: 4,
        crashOneIn: [0, 5][draw(2)]!,
        deniedOneIn: 8,
      });
      const wrong = (what: string): never =>
        expect.fail(`seed ${seed}: ${what}\n${writeJsonl(history)}`);
      const truth = bruteForce(history, object.initial, step, role);
      const { verdict } = check(history, { model: object.model });
      if ((verdict === 'holds') !== truth) wrong(`${verdict}, but brute force says ${truth}`);
      if (truth) holding++;
      const only = ['sequential'] as const;
      const sequential = checkAll(history, { model: object.model, only }).verdicts[0]!.verdict;
      const ordered = truth || bruteForce(history, object.initial, step, role, inClientOrder);
      if ((sequential === 'holds') !== ordered)
        wrong(`sequential ${sequential}, but brute force says ${ordered}`);
    }
    // Both verdicts must be common, or the comparison proves little.
    expectOfSample(holding).toBeGreaterThan(each / 50);
    expectOfSample(holding).toBeLessThan((each * 49) / 50);
  });
});
