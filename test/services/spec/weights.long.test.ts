import { expect, it } from 'vitest';

import { FAULT_DEFINITIONS } from '../../../src/sim/faults/fault-kinds.ts';
import { NEMESIS_PROFILES } from '../../../src/sim/faults/nemesis-profile.ts';
import { resolveWeights, WEIGHT_NAMES } from '../../../src/sim/faults/weights.ts';
import { simulation } from '../../../src/api/index.ts';
import { runText } from '../../protocols/run-text.ts';

const drawFaults = (weights: string) =>
  runText(`
protocol: raft
duration: 2s
liveness: none
faults: { weights: ${weights} }`).faults;

it.each(['kill', 'isolate', 'pause', 'power-loss', 'messages'])(
  'the weight of %s draws faults of that kind',
  (kind) => {
    const kinds = drawFaults(`{ ${kind}: 1 }`).map((fault) => fault.kind);
    expect(new Set(kinds)).toEqual(new Set([kind]));
  },
);

it('every kind of which a random fault exists is the name of a weight', () => {
  const random = FAULT_DEFINITIONS.filter(([, { nemesisEntries }]) => nemesisEntries !== undefined);
  expect(WEIGHT_NAMES).toEqual(expect.arrayContaining(random.map(([kind]) => kind)));
});

it('a kind with several entries gets its share as a whole', () => {
  expect(resolveWeights({ messages: 1, kill: 2, drop: 1 })).toEqual({
    drop: 5,
    delay: 1,
    duplicate: 1,
    reorder: 1,
    'kill-one': 8,
  });
});

it('the names of entries keep their weights and their order, on which a seed depends', () => {
  for (const { weights } of Object.values(NEMESIS_PROFILES))
    expect(Object.entries(resolveWeights(weights))).toEqual(Object.entries(weights));
});

it('a kind that cannot be drawn is rejected with the place where it belongs', () => {
  expect(() => drawFaults('{ jitter: 1 }')).toThrow('faults.scheduled');
  expect(() => drawFaults('{ full-disk: 1 }')).toThrow('faults.scheduled');
  expect(() => simulation({ nodes: {}, faults: { weights: { 'full-disk': 1 } } } as never)).toThrow(
    'faults.scheduled',
  );
});
