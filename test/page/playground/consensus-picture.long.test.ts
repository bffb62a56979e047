import { expect, it, vi } from 'vitest';

import { Cluster as MonitoredCluster } from '../../../src/protocols/consensus/raft/ghost/cluster.ts';
import { labelMessage } from '../../../src/page/model/message-label.ts';
import { getApplied, getEntryTerm } from '../../../src/page/pictures/consensus/replicas.ts';
import { RAFT } from '../../../src/page/pictures/consensus/vocabulary.ts';
import { listFlights } from '../../../src/page/model/moment.ts';
import { Cluster } from '../../../src/page/pictures/consensus/cluster.ts';
import { compileSource, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';
import { Kind, RandomStream } from '../../../src/sim/index.ts';
import { applyRandomActions, openBundled } from './random-actions.ts';
import { findCursorAt } from '../../../src/page/model/cursor.ts';

/** Repeats a run up to an event, and returns the running servers as its monitor sees them. */
function readMonitor(document, untilEvent: number) {
  const started = vi.spyOn(MonitoredCluster.prototype, 'started');
  const { scenario } = compileSource(document, 'scenario', PROTOCOLS);
  runScenario(scenario, { seed: scenario.defaultSeed, untilEvent });
  const { running } = started.mock.contexts[0] as MonitoredCluster;
  started.mockRestore();
  return running
    .filter((server) => server !== undefined)
    .map(({ id, role, currentTerm, commitIndex, lastApplied, log }) => [
      id,
      role === 'leader',
      currentTerm,
      commitIndex,
      lastApplied,
      log.compactedIndex + 1,
      log.slice(log.compactedIndex + 1, log.size).map(({ term }) => term),
    ]);
}

it.each(['leader-fail-reelect', 'consensus-agreement'])(
  'shows the leaders and logs of the monitor after random actions in %s',
  (name) => {
    const random = new RandomStream(name, 'test/playground/moments');
    for (const {
      document,
      run: { model },
    } of applyRandomActions(name, 1, 2)) {
      const cluster = new Cluster(model, RAFT);
      for (let sample = 0; sample < 4; sample += 1) {
        const { row, replicas } = cluster.atRow(model.lastRowOfEvent[random.below(model.count)]);
        const shown = replicas
          .filter(({ isDown }) => !isDown)
          .map((replica) => [
            replica.node,
            replica.role === 'leader',
            replica.term,
            replica.commit,
            getApplied(replica),
            replica.first,
            replica.entries.map(getEntryTerm),
          ]);
        expect(shown).toEqual(readMonitor(document, model.row(row).event));
      }
    }
  },
);

it('runs an election timer down to the moment at which it fires', () => {
  const { model } = openBundled('consensus-agreement').run;
  const row = model.data.rows.kind.findIndex(
    (kind, index) => kind === Kind.TIMER && model.payload(index) === 'election',
  );
  const { node, timeUs } = model.row(row);
  expect(new Cluster(model, RAFT).readTimer(node, findCursorAt(model, timeUs - 500))?.leftUs).toBe(
    500,
  );
});

it('labels a refused vote with its reason', () => {
  const { model } = openBundled('vote-uptodate').run;
  expect(
    listFlights(model, findCursorAt(model, 330_000))
      .map(({ row }) => labelMessage(model, row))
      .join(),
  ).toMatch(/refused.*shorter/);
});
