import { expect, it } from 'vitest';

import { OpenRun } from '../../src/page/app/open-run.ts';
import { chooseFirstScreen } from '../../src/page/model/first-screen.ts';
import { chooseOpening } from '../../src/page/model/opening.ts';
import { collectScenario } from './collected-run.ts';

const { data } = collectScenario('raft/showcase');
const past = data.head.past!;
const step = past.steps.find(({ isDeciding }) => isDeciding !== true)!;
const steps = Array.from({ length: 15 }, (_, rank) => ({ ...step, rank }));
const head = { ...data.head, past: { ...past, steps, essential: 5 } };

it.each([
  [true, 12],
  [false, 15],
])('limits only the steps of a built-in protocol (built-in: %s)', (namesNodes, count) => {
  const opening = chooseOpening(new OpenRun({ ...data, head: { ...head, namesNodes } }))!;
  expect(opening.steps.filter(({ rank }) => rank !== undefined)).toHaveLength(count);
});

it('has the causes on the first screen of a run without a picture', () => {
  const own = { ...head, protocol: 'own', namesNodes: false, model: null, looks: [] };
  const screen = chooseFirstScreen(new OpenRun({ ...data, head: own }))!;
  expect([screen.picture?.kind, screen.steps.length]).toEqual([undefined, 5]);
});
