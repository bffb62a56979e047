import { expect, test } from 'vitest';

import { readChapters } from '../../../src/cli/report/read-chapters.ts';
import { findCursorAt } from '../../../src/page/model/cursor.ts';
import { Cluster } from '../../../src/page/pictures/consensus/cluster.ts';
import { PAXOS, RAFT } from '../../../src/page/pictures/consensus/vocabulary.ts';
import { describeCounter } from '../../../src/page/pictures/locks/lock-cards.ts';
import { LockModel } from '../../../src/page/pictures/locks/lock-model.ts';
import { describeHiddenWrites } from '../../../src/page/pictures/replicas/replica-cards.ts';
import { readReplicas } from '../../../src/page/pictures/replicas/replica-model.ts';
import { createLesson } from '../../../src/page/playground/lesson/lesson.ts';
import { Player } from '../../../src/page/playground/player.ts';
import { findClaim } from '../../../src/search/index.ts';
import { open, openBundled } from './random-actions.ts';

const CHAPTERS = readChapters();

function openClaim(id: number) {
  const claim = findClaim(CHAPTERS, [], id);
  const scenarios = claim.scenarios.map(openBundled);
  return { ...createLesson(scenarios, claim), ...scenarios[0] };
}

test('the second and the third confirmation of one instant show different commit indexes', () => {
  const { steps, run } = openClaim(125);
  const commits = steps
    .filter(({ timeUs }) => timeUs === 521_000)
    .map(({ cursors }) => run.states.at(0, cursors[0].row).fields.commitIndex);
  expect(commits).toEqual([1, 2]);
});

test('the player moves through the commits of one instant one by one', () => {
  const { steps, run } = openClaim(82);
  const player = new Player(() => {});
  player.course = { ...player.course, models: [run.model], stops: steps };
  player.goTo(5);
  const seen = [1, 1, -1, -1].map((direction) => {
    player.step(direction);
    const committed = [1, 2, 3].filter(
      (node) => run.states.at(node, player.cursors[0].row).look.tone === 'rest',
    );
    return `step ${player.stop}: ${committed.length}`;
  });
  expect(seen).toEqual(['step 6: 1', 'step 7: 2', 'step 6: 1', 'step 5: 0']);
});

test('an excerpt ends before the events of other claims', () => {
  const { steps, marks } = openClaim(65);
  expect(steps.at(-1).cursors[0].row).toBeLessThan(marks.find(({ name }) => name === 'alarm').row);
});

test.for([
  ['log-matching-no-check', 'commit'],
  ['figure8-bug', 'old-commit'],
])('the lost entry of %s had a %s', ([name, kind]) => {
  const { history } = new Cluster(openBundled(name).run.model, RAFT);
  expect(history.describeCommit(history.loss.commit).kind).toBe(kind);
});

test('the retries in a log are its repeated writes', () => {
  const cluster = new Cluster(openBundled('paxos-validity').run.model, PAXOS);
  const { leader } = cluster.atRow(cluster.model.count - 1);
  // This workload writes each value once.
  const writes = leader.entries.map((entry) => /write.*/.exec(entry)?.[0]);
  const repeated = writes.map((write, at) => write !== undefined && writes.indexOf(write) < at);
  expect(repeated).toContain(true);
  expect(writes.map((_, at) => cluster.retries.has(leader, at + 1))).toEqual(repeated);
});

test('a primary that shows older values than its replica has a note', () => {
  const { run } = openBundled('sync-all-stops');
  const [start, stalled] = [0, 3_700_000].map((timeUs) =>
    describeHiddenWrites(run.model.names, readReplicas(run, findCursorAt(run.model, timeUs))),
  );
  expect(start).toBe('');
  expect(stalled).toContain('n1');
});

test('two holders among six clients keep their rows, and a counter needs no node', () => {
  const { document } = openBundled('kleppmann-gc-pause');
  const { run } = open({
    document: { ...document, topology: { ...document.topology, clients: 6 } },
  });
  const { model } = run;
  expect(new LockModel(run).featured.map((node) => model.names[node])).toEqual(['c1', 'c2']);
  // As behind an adapter, no server is the resource.
  for (const look of model.data.head.looks) look.role = 'up';
  const title = describeCounter(new LockModel(run), findCursorAt(model, 11_000_000));
  expect(title).toContain('x = 1');
  expect(title).not.toContain('store');
});
