import type { Entry } from '../../../../src/protocols/consensus/raft/entry.ts';
import type { RaftStore, Snapshot } from '../../../../src/protocols/consensus/raft/storage.ts';
import { ProcessExit } from '../../../../src/sim/engine/ports.ts';
import type { Subject } from '../../../support/crash-enumeration.ts';

/** The logs of rival leaders, with one digit for the term of each entry. */
const A = '111111111111';
const B = '122222222222';
const C = '333333333333';

interface Promises {
  /** The synced log, including the part in the snapshot. */
  log: string;
  snapshotIndex: number;
  term: number;
  boots: number;
  /** The entries in any snapshot so far, which no leader may overwrite. */
  committed: string;
}

const termAt = (log: string, index: number): number => Number(log[index - 1] ?? 0);

function countShared(one: string, other: string): number {
  let count = 0;
  while (count < one.length && one[count] === other[count]) count += 1;
  return count;
}

/** Uses a store as a follower does. */
export function createStoreSubject(Store: typeof RaftStore, syncsInFlight = 1): Subject<Promises> {
  return {
    model: { log: '', snapshotIndex: 0, term: 0, boots: 0, committed: '' },
    start(disk, promised) {
      const store = new Store({ disk, id: 0, incarnation: (promised.boots += 1) }, null);
      const found = store.recover();
      let { term } = found;
      let snapshotIndex = found.snapshot?.lastIncludedIndex ?? 0;
      let log = (found.snapshot?.records[0] ?? '') as string;
      for (const entry of found.entries) {
        if (entry.index !== log.length + 1 || entry.prevTerm !== termAt(log, log.length))
          throw new Error('the log has a gap');
        log += String(entry.term);
      }
      if (!log.startsWith(promised.log)) throw new Error(`lost entries: ${log} of ${promised.log}`);
      if (snapshotIndex < promised.snapshotIndex) throw new Error('lost the snapshot');
      if (term < promised.term) throw new Error('lost the term');
      if (term < termAt(log, log.length)) throw new Error('the log is ahead of the term');

      const syncs: Omit<Promises, 'committed' | 'boots'>[] = [];
      let isDirty = false;
      const sync = (): void => {
        isDirty = syncs.length >= syncsInFlight;
        if (isDirty) return;
        syncs.push({ log, snapshotIndex, term });
        store.sync(0);
      };
      const adopt = (next: string): void => {
        for (const one of [promised, ...syncs])
          one.log = one.log.slice(0, countShared(one.log, next));
        log = next;
        if (termAt(log, log.length) <= term) return;
        term = termAt(log, log.length);
        store.saveHardState(term, null);
      };
      const createSnapshot = (index: number): Snapshot => {
        snapshotIndex = index;
        if (index > promised.committed.length) promised.committed = log.slice(0, index);
        return {
          lastIncludedIndex: index,
          lastIncludedTerm: termAt(log, index),
          records: [log.slice(0, index)],
        } as unknown as Snapshot;
      };
      const follow = (leader: string): boolean => {
        if (!leader.startsWith(promised.committed)) return false;
        const index = countShared(log, leader) + 1;
        if (index <= log.length) store.truncateFrom(index);
        adopt(leader.slice(0, index));
        store.append({
          index,
          term: termAt(log, index),
          prevTerm: termAt(log, index - 1),
        } as Entry);
        sync();
        return true;
      };
      store.saveHardState(term, null);
      sync();
      return {
        steps: {
          'append A': () => follow(A),
          'append B': () => follow(B),
          'append C': () => follow(C),
          snapshot() {
            const index = snapshotIndex + 1;
            if (index > log.length || !log.startsWith(promised.committed.slice(0, index)))
              return false;
            store.saveSnapshot(createSnapshot(index), log.length, termAt(log, log.length));
            sync();
            return true;
          },
          install() {
            const leader = [B, A, C].find((one) => one.startsWith(promised.committed))!;
            adopt(leader.slice(0, countShared(log, leader) + 1));
            store.replaceBySnapshot(createSnapshot(log.length));
            sync();
          },
        },
        onSynced(_token, error) {
          if (error !== null) throw new ProcessExit('fsync failed');
          Object.assign(promised, syncs.shift());
          store.synced();
          if (isDirty) sync();
        },
      };
    },
  };
}
