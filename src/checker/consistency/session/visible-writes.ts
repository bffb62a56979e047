import type { KeyWriters } from '../causal/key-writers.ts';
import { NO_VALUE } from '../causal/memory.ts';
import type { Execution } from '../causal/reads-from.ts';
import { precedes } from '../program-order.ts';
import type { SessionGuarantee } from './visibility-path.ts';

/** Follows one session, and knows which writes a guarantee makes visible to it. */
export interface VisibleWrites {
  /** Records a step that precedes all further reads. */
  end(step: number): void;
  /** Lists the visible writes to the key of a read. It may omit those that precede a listed one. */
  list(read: number): number[];
}

export const TRACKERS: Readonly<
  Record<SessionGuarantee, (execution: Execution, writers: KeyWriters) => VisibleWrites>
> = {
  'read-your-writes': (execution) =>
    trackOwnSteps(execution, (step) => (execution.memory.write[step] === NO_VALUE ? -1 : step)),
  'monotonic-reads': (execution) => trackOwnSteps(execution, (step) => execution.from[step]!),
  'monotonic-writes': trackEarlierWrites,
  'writes-follow-reads': trackWritersReads,
};

/**
 * Only the session's latest steps on a key matter, because their writes must follow those of the
 * earlier ones.
 * @param getWrite Returns the write that a step makes visible, or a negative number.
 */
function trackOwnSteps({ memory }: Execution, getWrite: (step: number) => number): VisibleWrites {
  const latest = new Map<number, number[]>();
  const getLatest = (step: number): number[] => latest.get(memory.key[step]!) ?? [];
  return {
    end(step) {
      if (getWrite(step) < 0) return;
      const overlapping = getLatest(step).filter((other) => !precedes(memory, other, step));
      latest.set(memory.key[step]!, [...overlapping, step]);
    },
    list: (read) => getLatest(read).map(getWrite),
  };
}

function trackEarlierWrites({ memory, from }: Execution, writers: KeyWriters): VisibleWrites {
  const { process, key } = memory;
  /** For each process, its latest write that this session has read. */
  const latest = new Int32Array(memory.processes);
  return {
    end(step) {
      const writer = from[step]!;
      if (writer >= 0) latest[process[writer]!] = Math.max(latest[process[writer]!]!, writer);
    },
    list(read) {
      const writer = from[read]!;
      return listByRun(writers, key[read]!, (run) => {
        const p = process[writers.getFirstWrite(run)]!;
        const seen = Math.max(latest[p]!, writer >= 0 && process[writer] === p ? writer : 0);
        const write = writers.lastBefore(run, seen);
        // At most one step of a chain is still running when another step begins.
        return write < 0 || precedes(memory, write, seen) ? write : writers.lastBefore(run, write);
      });
    },
  };
}

type Change = readonly [column: Int32Array, index: number, old: number];

function trackWritersReads({ memory, from }: Execution, writers: KeyWriters): VisibleWrites {
  const { process, key, byEnd, pastEnd } = memory;
  /** For each process, the position in `byEnd` up to which reads have been followed. */
  const searched = memory.firstStep.slice();
  /** For each key and chain, the latest write that must be visible. */
  const latest = new Int32Array(writers.runs).fill(-1);
  /** Makes the dependencies of the step's writer visible. */
  const see = (step: number, changes?: Change[]): void => {
    const raise = (column: Int32Array, index: number, value: number): void => {
      if (value <= column[index]!) return;
      changes?.push([column, index, column[index]!]);
      column[index] = value;
    };
    const reached = from[step]! < 0 ? [] : [from[step]!];
    const follow = (read: number): void => {
      const source = from[read]!;
      if (source < 0 || source <= latest[writers.getRun(source)]!) return;
      raise(latest, writers.getRun(source), source);
      reached.push(source);
    };
    for (const write of reached) {
      const p = process[write]!;
      for (let at = searched[p]!; at < pastEnd[write]!; at += 1) follow(byEnd[at]!);
      raise(searched, p, pastEnd[write]!);
      follow(write);
    }
  };
  return {
    end: see,
    list(read) {
      const changes: Change[] = [];
      see(read, changes);
      const writes = listByRun(writers, key[read]!, (run) => latest[run]!);
      // A read that overlaps this one need not see what this one saw.
      for (const [column, index, old] of changes.reverse()) column[index] = old;
      return writes;
    },
  };
}

function listByRun(writers: KeyWriters, key: number, findWrite: (run: number) => number): number[] {
  const writes: number[] = [];
  for (let run = writers.firstRun(key); run < writers.endRun(key); run += 1) {
    const write = findWrite(run);
    if (write >= 0) writes.push(write);
  }
  return writes;
}
