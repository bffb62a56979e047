import { expect, test } from 'vitest';
import { checkSequentialMemory } from '../../../../src/checker/consistency/sequential/sequential-consistency.ts';
import { toMemory } from '../../../../src/checker/consistency/causal/memory-of-history.ts';
import { matchMessage } from '../../../message.ts';
import { scriptHistory } from '../lattice/scripted-history.ts';
import { NO_VALUE, type Memory } from '../../../../src/checker/consistency/causal/memory.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { oracle } from '../causal/memory-oracle.ts';
import { describe as words, randomMemory } from '../causal/random-memory.ts';
import { FIRST_SEED } from '../../../support/seeds.ts';

const COMPARISONS = 4_000;

/**
 * Whether an order respects program order, omits only writes with unknown outcomes, and explains
 * every read.
 */
function explains(memory: Memory, order: readonly number[]): boolean {
  const held = new Map<number, number>();
  const placed = new Set<number>();
  for (const operation of order) {
    const step = memory.operation.indexOf(operation);
    for (let earlier = memory.firstStep[memory.process[step]!]!; earlier < step; earlier += 1)
      if (
        memory.optional[earlier] === 0 &&
        memory.complete[earlier]! < memory.invoke[step]! &&
        !placed.has(earlier)
      )
        return false;
    if (placed.has(step)) return false;
    placed.add(step);
    const key = memory.key[step]!;
    if (memory.read[step] !== NO_VALUE && (held.get(key) ?? memory.initial) !== memory.read[step])
      return false;
    if (memory.write[step] !== NO_VALUE) held.set(key, memory.write[step]!);
  }
  for (let step = 0; step < memory.steps; step += 1)
    if (memory.optional[step] === 0 && !placed.has(step)) return false;
  return true;
}

// `paths` is the number of distinct (verdict, procedure) pairs that the random histories must
// reach.
test.each([
  {
    unique: true,
    steps: 12,
    keys: 3,
    saturationWork: Infinity,
    paths: 3,
  },
  {
    unique: true,
    steps: 9,
    keys: 2,
    saturationWork: 0,
    paths: 4,
  },
  { unique: false, steps: 9, keys: 2, saturationWork: Infinity, paths: 5 },
])(
  'agrees with brute force: unique values $unique, $steps steps, saturation $saturationWork',
  ({ unique, steps, keys, saturationWork, paths }) => {
    const random = new RandomStream(
      `oracle ${FIRST_SEED}`,
      `sequential ${String(unique)} ${String(keys)}`,
    );
    const procedures = new Map<string, number>();
    for (let round = 0; round < COMPARISONS; round += 1) {
      const memory = randomMemory(random, {
        steps: 2 + random.below(steps - 1),
        processes: 2 + random.below(3),
        keys: 1 + random.below(keys),
        unique,
        cas: 100,
        optional: 100,
      });
      const outcome = checkSequentialMemory(memory, { saturationWork, searchStates: Infinity });
      const expected = oracle(memory, 'sequential') ? 'holds' : 'violated';
      if (outcome.verdict !== expected)
        expect.fail(
          `checked as ${outcome.verdict} by ${outcome.procedure}, brute force says ${expected}\n${words(memory)}`,
        );
      if (outcome.verdict === 'holds' && !explains(memory, outcome.order))
        expect.fail(`the witness ${outcome.order.join(' ')} explains nothing\n${words(memory)}`);
      const name = `${outcome.verdict}: ${outcome.procedure}`;
      procedures.set(name, (procedures.get(name) ?? 0) + 1);
    }
    const reached = [...procedures.keys()]
      .filter((name) => procedures.get(name)! > COMPARISONS / 1000)
      .sort((a, b) => (a < b ? -1 : 1));
    expect(reached.length).toBeGreaterThanOrEqual(paths);
    expect(reached).toEqual(matchMessage('holds:', 'violated:'));
  },
);

test.each([
  {
    rule: 'a write before a read comes before the write that it returned',
    history: scriptHistory('c0 write x 1', 'c1 write x 2', 'c0 read x 2', 'c1 read x 1'),
  },
  {
    rule: 'a read comes before the write that overwrites what it returned',
    history: scriptHistory('c0 write x 1', 'c0 read y null', 'c1 write y 1', 'c1 read x null'),
  },
])('saturation alone finds a violation with the rule: $rule', ({ history }) => {
  const reading = toMemory(history);
  if (reading.kind !== 'memory') throw new Error(reading.reason);
  expect(checkSequentialMemory(reading.memory)).toMatchObject({
    verdict: 'violated',
    procedure: 'saturation',
  });
});

test('the greedy search does not overwrite a value that still has to be read', () => {
  const reading = toMemory(
    scriptHistory('c0 write x 1', 'c1 write x 2', 'c2 write y 1', 'c2 read x 1'),
  );
  if (reading.kind !== 'memory') throw new Error(reading.reason);
  expect(checkSequentialMemory(reading.memory).procedure).toBe('a greedy search');
});

test('the search caches dead ends, so it does not retry interleavings of independent writes', () => {
  const independent = Array.from(
    { length: 24 },
    (_, i) => `c${String(i % 4)} write k${String(i)} 1`,
  );
  const contradiction = ['c0 write x 1', 'c1 write y 1', 'c0 read y null', 'c1 read x null'];
  // The search would not retry a write that has no read left.
  const reads = independent.map((_, i) => `c0 read k${String(i)} 1`);
  const reading = toMemory(scriptHistory(...independent, ...contradiction, ...reads));
  if (reading.kind !== 'memory') throw new Error(reading.reason);
  expect(
    checkSequentialMemory(reading.memory, { saturationWork: 0, searchStates: 10_000 }),
  ).toMatchObject({
    verdict: 'violated',
    procedure: matchMessage('exhaustive'),
  });
  expect(
    checkSequentialMemory(reading.memory, { saturationWork: 0, searchStates: 100 }),
  ).toMatchObject({
    verdict: 'inconclusive',
    reason: matchMessage(100),
  });
});
