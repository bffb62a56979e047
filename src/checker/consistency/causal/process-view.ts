import { precedes } from '../program-order.ts';
import {
  checkSequentialExecution,
  type SequentialBudget,
} from '../sequential/sequential-consistency.ts';
import { ClockPool } from './clock-pool.ts';
import { findThinAirRead, type CausalOrder } from './causal-models.ts';
import { HappensBefore } from './happens-before.ts';
import { KeyWriters } from './key-writers.ts';
import { iterateSessions, NO_VALUE } from './memory.ts';
import { PathFinder, reportCycle } from './path-finder.ts';
import { INITIAL, READS_NOTHING, type Execution } from './reads-from.ts';
import type { Violation } from './violation.ts';

/** A search for a view can end without a proof: it tried every order, or its budget ran out. */
export type ViewFailure = Violation | { readonly kind: 'no view' } | { readonly kind: 'undecided' };

/**
 * Checks causal memory (CM): each process's view must have an order that extends the causal order.
 * The execution must satisfy CC.
 */
export function checkCausalMemory(
  { execution, writers }: CausalOrder,
  budget: SequentialBudget,
): ViewFailure | undefined {
  const pool = new ClockPool(execution.memory.chains);
  let relation: HappensBefore | undefined;
  return checkEachSession(execution, (reads) => {
    if (relation === undefined || relation.derived.length > 0) {
      relation = new HappensBefore(execution, pool);
      relation.settle();
    }
    return saturate(relation, writers, reads) ?? searchView(execution, reads, budget);
  });
}

/**
 * Checks PRAM (Lipton and Sandberg 1988). For each process, some order of all writes and its own
 * reads must respect program order and explain those reads.
 */
export function checkPram(execution: Execution, budget: SequentialBudget): ViewFailure | undefined {
  const nothing = findThinAirRead(execution);
  if (nothing !== undefined) return nothing;
  const { memory, from } = execution;
  const writers = new KeyWriters(memory);
  const pool = new ClockPool(memory.chains);
  return checkEachSession(execution, (reads) => {
    const view = { memory, from: keepOnly(from, reads, READS_NOTHING) };
    const relation = new HappensBefore(view, pool);
    if (!relation.settle()) return reportCycle(relation);
    return saturate(relation, writers, reads) ?? searchView(view, reads, budget);
  });
}

function checkEachSession(
  { memory }: Execution,
  check: (reads: readonly number[]) => ViewFailure | undefined,
): ViewFailure | undefined {
  let failure: ViewFailure | undefined;
  for (const session of iterateSessions(memory)) {
    failure = check(session.filter((step) => memory.read[step] !== NO_VALUE)) ?? failure;
    if (failure !== undefined && failure.kind !== 'undecided') break;
  }
  return failure;
}

/**
 * Decides what saturation leaves open if a session's reads overlap. A view is a sequential order
 * that explains only these reads.
 */
function searchView(
  { memory, from }: Execution,
  reads: readonly number[],
  budget: SequentialBudget,
): ViewFailure | undefined {
  if (reads.every((read, at) => at === 0 || precedes(memory, reads[at - 1]!, read)))
    return undefined;
  const read = keepOnly(memory.read, reads, NO_VALUE);
  const outcome = checkSequentialExecution({ memory: { ...memory, read }, from }, budget);
  if (outcome.verdict === 'holds') return undefined;
  if (outcome.verdict === 'inconclusive') return { kind: 'undecided' };
  return outcome.proof?.violation ?? { kind: 'no view' };
}

function keepOnly(column: Int32Array, steps: readonly number[], blank: number): Int32Array {
  const kept = new Int32Array(column.length).fill(blank);
  for (const step of steps) kept[step] = column[step]!;
  return kept;
}

/**
 * Extends the relation to a fixed point: every other write to the key in the past of a read of
 * a session precedes the write that the read returned. The session has a valid view only if
 * the result is acyclic and no read of the initial value has a write to its key in its past. That
 * suffices if the session's reads are totally ordered, because each can be placed as soon as its
 * predecessors are.
 */
function saturate(
  relation: HappensBefore,
  writers: KeyWriters,
  reads: readonly number[],
): Violation | undefined {
  const { from } = relation.execution;
  for (;;) {
    const before = relation.derived.length;
    for (const read of reads) {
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
