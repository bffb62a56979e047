import { expect, test } from 'vitest';

import { readChapters } from '../../../src/cli/report/read-chapters.ts';
import { JOBS } from '../../../src/page/playground/engine/jobs.ts';
import { createLesson } from '../../../src/page/playground/lesson/lesson.ts';
import { listViolations } from '../../../src/page/playground/lesson/violations.ts';
import { listAreas, listHolds } from '../../../src/page/model/moment.ts';
import { SWITCHES } from '../../../src/page/playground/settings.ts';
import { compileSource, PROTOCOLS } from '../../../src/scenario/index.ts';
import { findClaim } from '../../../src/search/index.ts';
import { act, open, openBundled } from './random-actions.ts';
import { findCursorAt } from '../../../src/page/model/cursor.ts';

const teach = (...scenarios) => createLesson(scenarios, undefined);
const hasViolation = ({ steps }): boolean =>
  steps.some(({ lines }) => lines.some(({ isViolation }) => isViolation));

test.for(['playground-raft', 'playground-redlock', 'playground-2pc'])(
  'the goal of %s is reached only by its last task',
  (name) => {
    let scenario = openBundled(name);
    for (const [index, task] of teach(scenario).checklist.tasks.entries()) {
      if (task.act === undefined) continue;
      const { checklist, steps } = teach(scenario);
      expect(checklist.doneUs.indexOf(Infinity)).toBe(index);
      const { timeUs } = steps.at(-1);
      scenario = act(scenario, timeUs, (edit) => task.act(edit, scenario.run, timeUs));
    }
    expect(teach(scenario).checklist.doneUs).not.toContain(Infinity);
  },
);

/** Does the tasks of the Raft starter, with `depose` in place of the first. */
function finishRaftStarter(depose) {
  let scenario = openBundled('playground-raft');
  const [cut, ...requests] = teach(scenario).checklist.tasks.flatMap((task) => task.act ?? []);
  for (const change of [depose ?? cut, ...requests]) {
    const { timeUs } = teach(scenario).steps.at(-1);
    scenario = act(scenario, timeUs, (edit) => change(edit, scenario.run, timeUs));
  }
  return scenario;
}

test('the Raft starter says that readIndex fixes it', () => {
  const { choices } = finishRaftStarter().settings.find(({ name }) => name === 'reads');
  const { doneUs, goal } = teach(open({ document: choices.get('readIndex') })).checklist;
  expect(doneUs).not.toContain(Infinity);
  expect(goal).toMatch(/fix works.*readIndex/);
});

test('the Raft starter goes on if the leader is killed, and says why the read is not stale', () => {
  const killed = finishRaftStarter((edit, { model, states }, timeUs) => {
    const { row } = findCursorAt(model, timeUs);
    const leader = model.names.findIndex((_, node) => states.at(node, row).look.role === 'leader');
    return edit.hold('kill', leader);
  });
  const { doneUs, goal } = teach(killed).checklist;
  expect(doneUs).not.toContain(Infinity);
  expect(goal).toContain('must stay up');
});

test('a fault lasts until the reader ends it', () => {
  const killed = act(openBundled('playground-2pc'), 291_000, (edit) => edit.hold('kill', 0));
  const longer = act(killed, teach(killed).horizonUs, (edit) => edit.extend(5_000_000));
  expect(teach(longer).horizonUs).toBeGreaterThan(7_000_000);
  expect(
    listHolds(longer.run.model, findCursorAt(longer.run.model, teach(longer).horizonUs), 0),
  ).toHaveLength(1);
  expect(teach(act(longer, 3_000_000, (edit) => edit.release(0))).horizonUs).toBe(Infinity);
});

test('a partition has two areas, and a timeout starts an election', () => {
  const split = act(openBundled('playground-raft'), 600_000, (edit) => edit.split([0, 1]));
  expect(listAreas(split.run.model, findCursorAt(split.run.model, 700_000))).toEqual([
    [0, 1],
    [2, 3, 4],
  ]);
  const { model, states } = act(split, 610_000, (edit) => edit.timeOut(4)).run;
  expect(states.at(4, model.firstAt(611_000)).look.role).toBe('candidate');
});

test('the verdict and the steps follow the run after a change of a setting', () => {
  const stale = openBundled('leader-read-local');
  expect(
    [700_000, 800_000].map((timeUs) => listViolations(stale.run.model, timeUs).length > 0),
  ).toEqual([false, true]);
  const fixed = open({
    document: stale.settings.find(({ name }) => name === 'reads').choices.get('readIndex'),
  });
  expect([teach(stale), teach(fixed)].map(hasViolation)).toEqual([true, false]);
});

test('the number of servers leaves the protected resource last', () => {
  const { choices } = openBundled('playground-redlock').settings.find(
    ({ name }) => name === 'servers',
  );
  expect(choices.get('3').topology.servers).toEqual(['r1', 'r2', 'r3', 'store']);
  expect(choices.get('7').topology.servers.slice(-2)).toEqual(['r7', 'store']);
});

test.for(Object.keys(SWITCHES))(
  'the first value of each setting of %s is its default',
  (protocol) => {
    const resolve = (config) =>
      compileSource({ protocol, duration: '1s', config }, 'a', PROTOCOLS).scenario.config;
    for (const [key, [first]] of Object.entries(SWITCHES[protocol].config))
      expect(resolve({ [key]: first })).toEqual(resolve({}));
  },
);

test('an open fault does not hide a violation that is found after the faults', () => {
  const leaking = openBundled('tcc-seed-cancel-only-succeeded');
  expect(hasViolation(teach(act(leaking, 1_000_000, (edit) => edit.hold('pause', 3))))).toBe(true);
});

test("the result of the reader's request is a step, even in a full lesson", () => {
  const asked = act(openBundled('figure7-all'), 500_000, (edit) =>
    edit.request({ client: 'c1', do: 'write', key: 'x', value: 42 }),
  );
  const [{ completeUs }] = asked.run.model.data.head.operations;
  expect(
    teach(asked)
      .steps.slice(0, -1)
      .map(({ timeUs }) => timeUs),
  ).toContain(completeUs);
});

test.for([
  ['vote-fcfs', 50_000, 's5'],
  ['write-flow-trace', 540_000, 's1'],
] as const)('a leader that the reader kills in %s is replaced', ([name, timeUs, leader]) => {
  const original = openBundled(name);
  const killed = act(original, timeUs, (edit) =>
    edit.hold('kill', original.run.model.names.indexOf(leader)),
  );
  const { model } = killed.run;
  const electedUs = killed.marks
    .filter((mark) => mark.name === 'leader')
    .map(({ row }) => model.timeUs(row));
  expect(electedUs[1]).toBeLessThan(timeUs + 1_000_000);
  expect(electedUs.length).toBeLessThan(5);
  const listPast = ({ run }): string[] =>
    Array.from({ length: run.model.firstAt(timeUs) }, (_, row) => run.model.describe(row));
  expect(listPast(killed)).toEqual(listPast(original));
  const saved = open({ name: 'saved.yaml', text: JOBS.format(killed.document) });
  expect(saved.run.model.data.head.hash).toBe(model.data.head.hash);
});

test('an edited run has neither the captions nor the reason of its claim', () => {
  const claim = findClaim(readChapters(), ['vote-fcfs']);
  const written = [claim.reason, ...claim.events.map(({ text }) => text)].map(({ en }) => en);
  const countWritten = (scenario): number =>
    createLesson([scenario], claim)
      .steps.flatMap(({ lines }) => lines)
      .filter(({ text }) => written.includes(text)).length;
  const original = openBundled('vote-fcfs');
  const edited = act(original, 12_000, (edit) => edit.hold('kill', 2));
  expect([original, edited].map(countWritten)).toEqual([written.length, 0]);
});

test('the steps of a failure are its causal past', () => {
  const { document } = openBundled('tcc-suspension-unfenced');
  const failed = open({ document: { ...document, properties: {} } });
  const { steps } = failed.run.model.data.head.past;
  expect(steps).not.toEqual([]);
  expect(
    teach(failed)
      .steps.slice(0, -2)
      .map(({ timeUs }) => timeUs),
  ).toEqual(steps.map(({ timeUs }) => timeUs));
});
