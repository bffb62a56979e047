import { describe, expect, it } from 'vitest';

import {
  OrphanSegmentStore,
  StaleSegmentStore,
  TermBehindLogStore,
} from '../../src/protocols/consensus/raft/bugs/restart.ts';
import { RaftStore } from '../../src/protocols/consensus/raft/storage.ts';
import { StableLog } from '../../src/protocols/kit/stable-log.ts';
import { ResourceNode } from '../../src/protocols/locks/common/resource.ts';
import {
  AppendsAfterHole,
  IgnoresFailedFsync,
} from '../../src/protocols/locks/redlock/bugs/storage.ts';
import { AppendOnlyFile } from '../../src/redis/persistence/append-only-file.ts';
import { Snapshots } from '../../src/redis/persistence/snapshots.ts';
import type { Disk } from '../../src/sim/index.ts';
import {
  checkNumbers,
  createEnv,
  expectDurable,
  withoutRewrite,
  type Counter,
} from '../support/counter-subject.ts';
import { enumerateCrashes } from '../support/crash-enumeration.ts';
import { createStoreSubject } from './consensus/raft/store-subject.ts';

const SYNC = 'all fsyncs end';

describe("Raft's store", () => {
  it.each([
    { Bug: TermBehindLogStore, error: 'ahead of the term', processes: [2] },
    {
      Bug: StaleSegmentStore,
      error: 'lost entries',
      setup: ['append A', SYNC],
      processes: [0, 0, ['append C', SYNC]],
    },
    {
      Bug: OrphanSegmentStore,
      error: 'lost entries',
      processes: [
        [SYNC, 'install'],
        ['append A', 'append A', 'snapshot', SYNC],
      ],
    },
    {
      Bug: OrphanSegmentStore,
      error: 'lost entries',
      processes: [['install'], ['append A', SYNC]],
    },
  ])('survives the crashes that expose $Bug.name', ({ Bug, error, ...bounds }) => {
    expect(enumerateCrashes(createStoreSubject(RaftStore, 4), bounds)).toBeGreaterThan(100);
    expect(() => enumerateCrashes(createStoreSubject(Bug, 4), bounds)).toThrow(error);
  });

  it('survives a crash in any two steps after a snapshot', () => {
    const bounds = { setup: ['append A', 'append A', 'snapshot', SYNC], processes: [2] };
    expect(enumerateCrashes(createStoreSubject(RaftStore), bounds)).toBeGreaterThan(100);
  });
});

const createLogSubject = (ignoresErrors: boolean, compacts = false): Counter => ({
  model: { acknowledged: 0 },
  start(disk, model) {
    const log = new StableLog<number, number[]>(disk, 'log', null);
    let count: number | null = null;
    const recover = (): void => {
      count = null;
      log.recover(
        [],
        (records, summary = []) =>
          (model.acknowledged = count = checkNumbers([...summary, ...records], model)),
      );
    };
    recover();
    return {
      steps: {
        write() {
          if (count === null) return false;
          const number = (count += 1);
          log.append(number);
          log.force(() => (model.acknowledged = number));
          if (compacts)
            log.compact((records, summary = []) => ({
              records: records.slice(-1),
              summary: [...summary, ...records.slice(0, -1)],
            }));
          return true;
        },
      },
      onSynced(token, error) {
        if (log.synced(token, ignoresErrors ? null : error)) recover();
      },
    };
  },
});

const createFileSubject = (File: typeof AppendOnlyFile): Counter => ({
  model: { acknowledged: 0 },
  start(disk, model) {
    const file = new File(createEnv(disk), 'always');
    let count = checkNumbers(
      file.load().map(({ key }) => Number(key)),
      model,
    );
    const read = (): void => {
      const seen = count;
      file.whenSafe(() => (model.acknowledged = seen));
    };
    const write = (): void => {
      file.write([{ op: 'set', key: String((count += 1)), value: '', deadlineMs: null }]);
      read();
    };
    return { steps: { read, write }, onSynced: file.onSynced.bind(file) };
  },
});

const createSnapshotSubject = (ignoresErrors: boolean): Counter => ({
  model: { acknowledged: 0 },
  start(disk, model) {
    const options = { points: [{ afterS: 1, changes: 1 }], writeUs: 0 };
    const snapshots: Snapshots = new Snapshots(createEnv(disk), options, () =>
      Array.from({ length: count }, (_, index) => [
        String(index + 1),
        { value: '', deadlineMs: null },
      ]),
    );
    let count = checkNumbers(
      snapshots.load().map(({ key }) => Number(key)),
      model,
    );
    const save = (): void => {
      const saved = (count += 1);
      snapshots.close(() => (model.acknowledged = saved));
      snapshots.onTimer('snapshot-written');
    };
    return {
      steps: { save },
      onSynced: (token, error) => snapshots.onSynced(token, ignoresErrors ? null : error),
    };
  },
});

const resourceSubject: Counter = {
  model: { acknowledged: 0 },
  start(disk, model) {
    const reply = (_to: number, call: number): number => (model.acknowledged = call);
    const resource = new ResourceNode({ ...createEnv(disk), reply }, false, null);
    resource.onStart();
    let count = checkNumbers(
      [...resource.cells.values()].map(({ value }) => value),
      model,
    );
    const write = (): void => {
      count += 1;
      const request = { type: 'ResourceWrite', key: String(count), value: count, token: null };
      resource.onMessage(0, request, count);
    };
    return { steps: { write }, onSynced: resource.onSynced.bind(resource) };
  },
};

const LONG_LOG = Array.from({ length: 200 }, (_, index) => index + 1);

it.each([
  ['the stable log', [4, 3, 1], createLogSubject(false), [createLogSubject(true)]],
  ['the stable log with a summary', [4, 2, 0], createLogSubject(false, true), []],
  [
    "Redis' append-only file",
    [2, 2, 1],
    createFileSubject(AppendOnlyFile),
    [AppendsAfterHole, IgnoresFailedFsync].map(createFileSubject),
  ],
  ["Redis' snapshot", [3, 2, 2], createSnapshotSubject(false), [createSnapshotSubject(true)]],
  ["the lock resource's log", [3, 2, 1], resourceSubject, [withoutRewrite(resourceSubject)]],
])('%s keeps acknowledged writes over three restarts', (_name, processes, correct, bugs) => {
  expectDurable(correct, bugs, processes);
});

it('Redis compacts a long file at a restart', () => {
  let records: unknown[] = [];
  const disk = {
    read: () => records,
    append: (_file: string, record: unknown) => records.push(record),
    put: (_file: string, record: unknown) => (records = [record]),
    sync: () => 0,
  } as unknown as Disk;
  const file = new AppendOnlyFile(createEnv(disk), 'always');
  for (const number of LONG_LOG)
    file.write(
      ['a', 'b'].map((key) => ({ op: 'set', key, value: String(number), deadlineMs: null })),
    );
  file.write([{ op: 'del', key: 'a', why: 'deleted' }]);
  expect(file.load()).toMatchObject([{ key: 'b', value: '200' }]);
});
