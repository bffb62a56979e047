import { addToGroup } from '../../../util/index.ts';
import { findThinAirRead } from '../causal/causal-models.ts';
import { HappensBefore } from '../causal/happens-before.ts';
import { KeyWriters } from '../causal/key-writers.ts';
import { NO_VALUE } from '../causal/memory.ts';
import { reportCycle } from '../causal/path-finder.ts';
import { INITIAL, type Execution } from '../causal/reads-from.ts';
import type { Violation } from '../causal/violation.ts';

/** How far back to look for an earlier write to a key. This affects only the speed. */
const MAX_BASE_DISTANCE = 64;

interface KeyAccesses {
  /** In invocation order. */
  readonly writes: number[];
  /** The reads of each write, and of INITIAL. */
  readonly readers: Map<number, number[]>;
}

export interface Saturated {
  /** The constraints that every sequential order of the execution must respect. */
  readonly relation: HappensBefore;
  readonly violation: Violation | undefined;
  /** The number of steps visited. Each round visits every step once. */
  readonly work: number;
}

/**
 * Derives ordering constraints until a fixed point or `workLimit` is reached (Zennou, Bouajjani,
 * Enea and Erradi, "Gradual consistency checking", CAV 2019). If r reads from w1 and w2 is another
 * write to the key, then w2 < r implies w2 < w1, and w1 < w2 implies r < w2. A cycle refutes
 * sequential consistency, but the absence of one does not prove it.
 */
export function saturate(execution: Execution, workLimit: number): Saturated {
  const relation = new HappensBefore(execution);
  const found = (violation: Violation | undefined, work: number): Saturated => ({
    relation,
    violation,
    work,
  });
  const nothing = findThinAirRead(execution);
  if (nothing !== undefined) return found(nothing, 0);
  const { memory } = execution;
  const writers = new KeyWriters(memory);
  const keys = listKeyAccesses(execution);
  let work = memory.steps;
  if (!relation.settle()) return found(reportCycle(relation), work);
  while (work < workLimit) {
    const before = relation.derived.length;
    orderWritesBeforeWriters(relation, writers);
    for (const accesses of keys) orderReadsBeforeOverwrites(relation, writers, accesses);
    if (relation.derived.length === before) break;
    work += memory.steps;
    if (!relation.settle()) return found(reportCycle(relation), work);
  }
  return found(undefined, work);
}

function orderWritesBeforeWriters(relation: HappensBefore, writers: KeyWriters): void {
  const { memory, from } = relation.execution;
  from.forEach((writer, read) => {
    if (writer < 0 || memory.read[read] === NO_VALUE) return;
    for (const write of relation.listCompetingWrites(read, writers))
      if (!relation.reaches(write, writer))
        relation.derive({ from: write, to: writer, read, rule: 'write-before-writer' });
  });
}

/**
 * Puts each write after the reads of the values that it overwrote. Given one earlier write `base`,
 * the values that `base` overwrote follow by transitivity. A recent one leaves few others.
 */
function orderReadsBeforeOverwrites(
  relation: HappensBefore,
  writers: KeyWriters,
  { writes, readers }: KeyAccesses,
): void {
  writes.forEach((write, at) => {
    const recent = writes.slice(Math.max(0, at - MAX_BASE_DISTANCE), at);
    const base = recent.findLast((earlier) => relation.reaches(earlier, write)) ?? INITIAL;
    for (const overwritten of [base, ...relation.listCompetingWrites(write, writers, base)])
      for (const read of readers.get(overwritten) ?? [])
        if (!relation.reaches(read, write))
          relation.derive({ from: read, to: write, read, rule: 'read-before-overwrite' });
  });
}

function listKeyAccesses({ memory, from }: Execution): KeyAccesses[] {
  const keys = Array.from({ length: memory.keys }, (): KeyAccesses => ({
    writes: [],
    readers: new Map(),
  }));
  // Later reads come first, because their edges imply those of the earlier reads of their process.
  for (let step = memory.steps - 1; step >= 0; step -= 1) {
    const { writes, readers } = keys[memory.key[step]!]!;
    if (memory.write[step] !== NO_VALUE) writes.push(step);
    if (memory.read[step] !== NO_VALUE) addToGroup(readers, from[step]!, step);
  }
  for (const { writes } of keys) writes.sort((a, b) => memory.invoke[a]! - memory.invoke[b]!);
  return keys;
}
