import { findThinAirRead } from '../causal/causal-models.ts';
import { HappensBefore } from '../causal/happens-before.ts';
import { KeyWriters } from '../causal/key-writers.ts';
import { NO_VALUE } from '../causal/memory.ts';
import { reportCycle } from '../causal/process-view.ts';
import { INITIAL, type Execution } from '../causal/reads-from.ts';
import type { Violation } from '../causal/violation.ts';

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
  let work = memory.steps;
  if (!relation.settle()) return found(reportCycle(relation), work);
  while (work < workLimit) {
    const before = relation.derived.length;
    for (let read = 0; read < memory.steps; read += 1) {
      if (memory.read[read] === NO_VALUE) continue;
      apply(relation, writers, read);
    }
    if (relation.derived.length === before) break;
    work += memory.steps;
    if (!relation.settle()) return found(reportCycle(relation), work);
  }
  return found(undefined, work);
}

/**
 * Applies both saturation rules to one read. A read of the initial value needs only the second: it
 * precedes every write.
 */
function apply(relation: HappensBefore, writers: KeyWriters, read: number): void {
  const { memory, from } = relation.execution;
  const writer = from[read]!;
  const key = memory.key[read]!;
  if (writer !== INITIAL)
    for (const write of relation.listCompetingWrites(read, writers))
      if (!relation.reaches(write, writer))
        relation.derive({ from: write, to: writer, read, rule: 'write-before-writer' });
  const end = writers.endRun(key);
  for (let run = writers.firstRun(key); run < end; run += 1) {
    // Vector clocks only grow along a chain, so the writes that follow `writer` form a suffix of
    // the run.
    const overwrite = writers.firstWhere(
      run,
      (candidate) =>
        writer === INITIAL || (candidate !== writer && relation.reaches(writer, candidate)),
    );
    if (overwrite >= 0 && !relation.reaches(read, overwrite))
      relation.derive({ from: read, to: overwrite, read, rule: 'read-before-overwrite' });
  }
}
