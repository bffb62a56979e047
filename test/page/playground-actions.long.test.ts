import { expect, test } from 'vitest';

import { findRowAt, listCuts, listFlights, listHolds } from '../../src/page/model/moment.ts';
import { listScenarioFiles } from '../../src/search/index.ts';
import { expectSoundActions } from './sound-actions.ts';
import { act, open, openBundled } from './playground/random-actions.ts';
import { findCursorAt } from '../../src/page/model/cursor.ts';

const FILES = listScenarioFiles();
/** A lock, a transaction and a cache. */
const EXAMPLES = ['etcd-late-release', '2pc-one-no', 'page-cache'];

test.for(FILES.filter(({ name }) => EXAMPLES.includes(name)))(
  'random actions on $name keep the past and every check, and replay from the saved file',
  expectSoundActions,
);

test('healing one link of a partition leaves the others cut', () => {
  const cut = act(openBundled('playground-raft'), 1_000_000, (edit) => edit.cut(0, [1, 2]));
  const { model } = act(cut, 2_000_000, (edit) => edit.heal(0, [1])).run;
  expect(
    listCuts(model, findCursorAt(model, 2_500_000))
      .flatMap(({ links }) => links)
      .map(String)
      .sort(),
  ).toEqual(['0,2', '2,0']);
});

test('restarting one node of a fault leaves the others down', () => {
  const faults = [{ id: 'both', at: '1s', kind: 'kill', target: ['n1', 'n2'], for: '2s' }];
  const killed = open({ document: { ...openBundled('playground-raft').editable, faults } });
  const { model, states } = act(killed, 2_000_000, (edit) => edit.release(0)).run;
  const isDown = (timeUs: number): boolean[] =>
    [0, 1].map((node) => states.at(node, findRowAt(model, timeUs)).look.tone === 'down');
  expect([isDown(2_000_002), isDown(3_000_000)]).toEqual([
    [false, true],
    [false, false],
  ]);
});

test('an action after the fault phase takes effect, and does not revive a healed fault', () => {
  const paused = act(openBundled('playground-raft'), 1_000_000, (edit) => edit.hold('pause', 0));
  const { endUs } = paused.run.model;
  const { model } = act(paused, endUs, (edit) => edit.hold('kill', 1)).run;
  expect(
    [0, 1].map((node) => listHolds(model, findCursorAt(model, endUs + 2), node).length),
  ).toEqual([0, 1]);
});

test('a message can be delayed, and then dropped', () => {
  const findVote = ({ run }) =>
    listFlights(run.model, findCursorAt(run.model, 95_000)).find(({ from }) => from === 1)!;
  const original = openBundled('playground-2pc');
  const delayed = act(original, 95_000, (edit) => edit.intercept(findVote(original), 100_000));
  expect(findVote(delayed).endUs).toBe(findVote(original).endUs + 100_000);
  expect(
    findVote(act(delayed, 95_000, (edit) => edit.intercept(findVote(delayed), null))).isLost,
  ).toBe(true);
});
