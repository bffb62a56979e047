import { fc, test } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';
import type { Disk } from '../../../../src/sim/engine/env.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { NodeDisk } from '../../../../src/sim/storage/node-disk.ts';
import type { Entry } from '../../../../src/protocols/consensus/raft/entry.ts';
import { LogReplay } from '../../../../src/protocols/consensus/raft/log-replay.ts';
import { RaftStore } from '../../../../src/protocols/consensus/raft/storage.ts';
import type { Snapshot } from '../../../../src/protocols/consensus/raft/storage.ts';
import { createEntries } from './manual-cluster.ts';

function snapshotAt(index: number, term: number): Snapshot {
  return {
    lastIncludedIndex: index,
    lastIncludedTerm: term,
    membership: { voters: [0], outgoing: null, learners: [] },
    records: [['value', 'x', index]],
  };
}

describe('log replay', () => {
  const header = { baseIndex: 0, baseTerm: 0 };

  it('an entry with an existing index replaces that entry and all later ones', () => {
    const replay = new LogReplay(null);
    const [, second] = createEntries([1, 2]);
    replay.segment([header, ...createEntries([1, 1, 1]), second!]);
    expect(replay.entries().map((entry) => entry.term)).toEqual([1, 2]);
  });

  it('skips an entry whose predecessor does not match', () => {
    const replay = new LogReplay(null);
    // The write of the third entry, from term 2, was lost. The fourth must not follow the old third
    // entry.
    const lost = createEntries([1, 1, 2, 2]);
    replay.segment([header, ...createEntries([1, 1, 1]), lost[3]!]);
    expect(replay.entries().map((entry) => entry.term)).toEqual([1, 1, 1]);
  });

  it('skips a segment that does not continue the log', () => {
    const replay = new LogReplay(null);
    replay.segment([header, ...createEntries([1, 1])]);
    replay.segment([{ baseIndex: 5, baseTerm: 1 }, ...createEntries([1, 1, 1, 1, 1, 1]).slice(5)]);
    expect(replay.entries()).toHaveLength(2);
  });

  it('recovers an entry that overwrote the base of the first segment', () => {
    const replay = new LogReplay(snapshotAt(1, 1));
    replay.segment([{ baseIndex: 2, baseTerm: 1 }, ...createEntries([1, 2, 2]).slice(1)]);
    expect(replay.entries().map(({ index, term }) => [index, term])).toEqual([
      [2, 2],
      [3, 2],
    ]);
  });

  it('discards a log that does not reach its snapshot', () => {
    const replay = new LogReplay(snapshotAt(9, 3));
    replay.segment([header, ...createEntries([1, 1])]);
    expect(replay.entries()).toEqual([]);
  });
});

type Step =
  | { readonly kind: 'append'; readonly count: number }
  | { readonly kind: 'truncate'; readonly back: number }
  | { readonly kind: 'snapshot'; readonly back: number }
  | { readonly kind: 'install'; readonly ahead: number }
  | { readonly kind: 'sync' }
  | { readonly kind: 'kill' }
  | { readonly kind: 'power-loss' };

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constant('append'), count: fc.integer({ min: 1, max: 4 }) }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant('truncate'), back: fc.integer({ min: 1, max: 5 }) }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant('snapshot'), back: fc.integer({ min: 0, max: 4 }) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('install'), ahead: fc.integer({ min: 1, max: 5 }) }),
  },
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('sync') }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('kill') }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('power-loss') }) },
);

/** A store on a simulated disk, with a reference model of the entries that must survive a crash. */
class Harness {
  readonly disk = new NodeDisk();
  readonly stream = new RandomStream('storage', 'survival');
  store!: RaftStore;
  base: { index: number; term: number } = { index: 0, term: 0 };
  log: Entry[] = [];
  term = 1;
  boots = 0;
  /** The log as of the last fsync. All of it must survive, unless it was truncated since. */
  durable: Entry[] = [];
  durableBase = 0;
  minIndexSinceSync = Number.POSITIVE_INFINITY;

  constructor() {
    this.open();
    this.sync();
  }

  open(): void {
    const port: Disk = {
      read: (file) => this.disk.read(file),
      append: (file, record) => {
        this.disk.write('append', file, record, 0);
      },
      truncate: (file, length) => {
        this.disk.write('truncate', file, undefined, length);
      },
      put: (file, record) => {
        this.disk.write('put', file, record, 0);
      },
      remove: (file) => {
        this.disk.write('remove', file, undefined, 0);
      },
      sync: () => undefined,
    };
    this.store = new RaftStore({ disk: port, id: 0, incarnation: (this.boots += 1) }, null);
    const found = this.store.recover();
    this.base = {
      index: found.snapshot?.lastIncludedIndex ?? 0,
      term: found.snapshot?.lastIncludedTerm ?? 0,
    };
    this.log = [...found.entries];
    this.store.saveHardState(this.term, null);
  }

  get last(): { index: number; term: number } {
    return this.log[this.log.length - 1] ?? this.base;
  }

  append(count: number): void {
    for (let made = 0; made < count; made += 1) {
      const before = this.last;
      const entry: Entry = {
        index: before.index + 1,
        term: this.term,
        prevTerm: before.term,
        command: null,
        membership: null,
        timeUs: 0,
      };
      this.log.push(entry);
      this.store.append(entry);
    }
  }

  /** Replaces the last entries, as a conflict with a later leader does. */
  truncate(back: number): void {
    const count = Math.min(back, this.log.length);
    if (count === 0) return;
    const from = this.last.index - count + 1;
    this.log.length -= count;
    this.minIndexSinceSync = Math.min(this.minIndexSinceSync, from - 1);
    this.term += 1;
    this.store.truncateFrom(from);
    this.append(1);
  }

  snapshot(back: number): void {
    const entry = this.log[this.log.length - 1 - back];
    // A snapshot contains only committed entries, so a truncation never reaches it.
    if (entry === undefined) return;
    this.store.saveSnapshot(snapshotAt(entry.index, entry.term), this.last.index, this.last.term);
    this.log = this.log.filter(({ index }) => index > entry.index);
    this.base = { index: entry.index, term: entry.term };
  }

  install(ahead: number): void {
    this.term += 1;
    const index = this.last.index + ahead;
    this.store.replaceBySnapshot(snapshotAt(index, this.term));
    this.log = [];
    this.base = { index, term: this.term };
  }

  sync(): void {
    this.store.sync(1);
    this.disk.settle(this.disk.written());
    this.store.synced();
    this.durable = [...this.log];
    this.durableBase = this.base.index;
    this.minIndexSinceSync = Number.POSITIVE_INFINITY;
  }

  /** Restarts and asserts that every durable entry is recovered in a contiguous log. */
  restart(): void {
    const expected = this.durable.filter(({ index }) => index <= this.minIndexSinceSync);
    this.open();
    expect(this.base.index).toBeGreaterThanOrEqual(this.durableBase);
    let before: { index: number; term: number } = this.base;
    for (const entry of this.log) {
      expect(entry.index).toBe(before.index + 1);
      expect(entry.prevTerm).toBe(before.term);
      before = entry;
    }
    for (const entry of expected)
      if (entry.index > this.base.index)
        expect(this.log[entry.index - this.base.index - 1]).toBe(entry);
    this.sync();
  }
}

describe('the Raft store', () => {
  test.prop([fc.array(step, { maxLength: 60 }), fc.constantFrom('none', 'prefix', 'subset')], {
    numRuns: 400,
  })(
    'recovers everything that was synced after any crash, and never leaves a gap in the log',
    (steps, survival) => {
      const harness = new Harness();
      for (const one of steps)
        switch (one.kind) {
          case 'append':
            harness.append(one.count);
            break;
          case 'truncate':
            harness.truncate(one.back);
            break;
          case 'snapshot':
            harness.snapshot(one.back);
            break;
          case 'install':
            harness.install(one.ahead);
            break;
          case 'sync':
            harness.sync();
            break;
          case 'power-loss':
            harness.disk.losePower(survival, 500_000, harness.stream);
            harness.restart();
            break;
          case 'kill':
            harness.restart();
            break;
        }
    },
  );

  it('deletes segments that it no longer needs', () => {
    const harness = new Harness();
    for (let round = 0; round < 20; round += 1) {
      harness.append(3);
      harness.snapshot(0);
      harness.sync();
      harness.sync();
    }
    const files = Array.from({ length: 40 }, (_, at) => harness.disk.read(`log-${at}`).length);
    expect(files.filter((length) => length > 0).length).toBeLessThanOrEqual(2);
  });

  it('rewrites recovered entries after a failed fsync, so that a later power loss keeps them', () => {
    const harness = new Harness();
    harness.append(3);
    harness.disk.fail(harness.disk.written());
    harness.restart();
    expect(harness.log).toHaveLength(3);
    harness.disk.losePower('none', 0, harness.stream);
    harness.restart();
    expect(harness.log).toHaveLength(3);
  });
});
