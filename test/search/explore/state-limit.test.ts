import { expect, it } from 'vitest';

import { getExplorationOutcome } from '../../../src/report/campaign/exploration-text.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { parseBounds } from '../../../src/search/explore/bounds.ts';
import { explore } from '../../../src/search/explore/explore.ts';
import { createSmallWorld } from '../../../src/search/explore/small-world.ts';
import { greeters } from './greeters.ts';

it.each([
  ['', null, 'covered', 'passed'],
  ['bug: third-hears-second-first', null, 'violated', 'failed'],
  ['bug: third-hears-second-first', 3, 'states', 'inconclusive'],
])('an exploration of "%s" up to %s states ends as %s', (bug, maxStates, end, outcome) => {
  const text = `protocol: greeters\ntopology: { servers: 3 }\nduration: 1s\n${bug}`;
  const subject = readSubject(text, 'small.yaml', { greeters: greeters(true) });
  const bounds = parseBounds('requests=0,timeouts=2');
  const world = createSmallWorld(subject, bounds, { servers: null, clients: 1, seed: '1' });
  const options = { order: 'breadth-first', stopAtFirst: true, maxStates, prune: true } as const;
  const search = explore(world.exploration, options);
  let [step, reached] = [search.next(), undefined];
  for (; step.done !== true; step = search.next()) reached = step.value;
  expect([step.value, getExplorationOutcome({ world, end: step.value, reached })]).toEqual([
    end,
    outcome,
  ]);
});
