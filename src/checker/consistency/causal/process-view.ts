import { listStepsThrough } from '../program-order.ts';
import { ClockPool } from './clock-pool.ts';
import { findThinAirRead, type CausalOrder } from './causal-models.ts';
import { ALL_READERS, HappensBefore } from './happens-before.ts';
import { KeyWriters } from './key-writers.ts';
import { listSessionEnds, NO_VALUE } from './memory.ts';
import { PathFinder } from './path-finder.ts';
import { INITIAL, type Execution } from './reads-from.ts';
import type { Violation } from './violation.ts';

/**
 * Checks causal memory (CM): each process's view must have an order that extends the causal order.
 * The execution must satisfy CC.
 */
export function checkCausalMemory(causal: CausalOrder): Violation | undefined {
  const { execution, writers } = causal;
  const pool = new ClockPool(execution.memory.chains);
  let relation: HappensBefore | undefined;
  for (const last of listSessionEnds(execution.memory)) {
    if (relation === undefined || relation.derived.length > 0) {
      relation = new HappensBefore(execution, ALL_READERS, pool);
      relation.settle();
    }
    const violation = saturate(relation, writers, last);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/**
 * Checks PRAM (Lipton and Sandberg 1988). For each process, some order of all writes and its own
 * reads must respect program order and explain those reads.
 */
export function checkPram(execution: Execution): Violation | undefined {
  const nothing = findThinAirRead(execution);
  if (nothing !== undefined) return nothing;
  const writers = new KeyWriters(execution.memory);
  const pool = new ClockPool(execution.memory.chains);
  for (const last of listSessionEnds(execution.memory)) {
    const relation = new HappensBefore(execution, last, pool);
    if (!relation.settle()) return reportCycle(relation);
    const violation = saturate(relation, writers, last);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/**
 * Extends the relation to a fixed point: every other write to the key in the past of a read of
 * a session precedes the write that the read returned. The session has a valid view if and only if
 * the result is acyclic and no read of the initial value has a write to its key in its past. That
 * suffices because the session's reads are totally ordered, so each can be placed as soon as its
 * predecessors are.
 */
function saturate(
  relation: HappensBefore,
  writers: KeyWriters,
  last: number,
): Violation | undefined {
  const { memory, from } = relation.execution;
  const session = listStepsThrough(memory, last);
  for (;;) {
    const before = relation.derived.length;
    for (const read of session) {
      if (memory.read[read] === NO_VALUE) continue;
      const writer = from[read]!;
      for (const write of relation.listCompetingWrites(read, writers)) {
        if (writer === INITIAL)
          return {
            kind: 'lost-from-past',
            read,
            path: new PathFinder(relation).path(write, read)!,
          };
        if (!relation.reaches(write, writer))
          relation.derive({ from: write, to: writer, read, rule: 'write-before-writer' });
      }
    }
    if (relation.derived.length === before) return undefined;
    if (!relation.settle()) return reportCycle(relation);
  }
}

export function reportCycle(relation: HappensBefore): Violation {
  return {
    kind: 'cycle',
    edges: new PathFinder(relation).findShortCycle(relation.findStepOnCycle()),
  };
}
