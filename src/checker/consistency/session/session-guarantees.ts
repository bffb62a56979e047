// Overview: Checks the four session guarantees of Terry et al. (1994) for register histories. For
// each read, a guarantee determines which writes must be visible, and so must precede the write
// that the read returned. A cycle among these constraints is a violation. visibility-path.ts
// defines the guarantees and reconstructs the path that explains each constraint.

import { findThinAirRead } from '../causal/causal-models.ts';
import { HappensBefore, WITHOUT_CLOCKS, type DerivedEdge } from '../causal/happens-before.ts';
import { KeyWriters } from '../causal/key-writers.ts';
import { iterateSessions, NO_VALUE } from '../causal/memory.ts';
import { PathFinder } from '../causal/path-finder.ts';
import { INITIAL, READS_NOTHING, type Execution } from '../causal/reads-from.ts';
import type { Edge, Violation } from '../causal/violation.ts';
import { findVisibilityPath, type SessionGuarantee } from './visibility-path.ts';
import { TRACKERS, type VisibleWrites } from './visible-writes.ts';

/**
 * Returns the first violation of the guarantee, or undefined. The cost is linear in the steps times
 * the writers per key.
 */
export function checkSessionGuarantee(
  execution: Execution,
  guarantee: SessionGuarantee,
): Violation | undefined {
  const nothing = findThinAirRead(execution);
  if (nothing !== undefined) return nothing;
  const writers = new KeyWriters(execution.memory);
  const sessions: DerivedEdge[][] = [];
  for (const session of iterateSessions(execution.memory)) {
    const visible = TRACKERS[guarantee](execution, writers);
    const edges: DerivedEdge[] = [];
    let lost: Violation | undefined;
    forEachRequirement(execution, session, visible, (read, write) => {
      const writer = execution.from[read]!;
      if (writer === INITIAL)
        lost ??= {
          kind: 'lost-from-past',
          read,
          path: findVisibilityPath(execution, guarantee, write, read),
        };
      else if (write !== writer)
        edges.push({ from: write, to: writer, read, rule: 'write-before-writer' });
    });
    if (lost !== undefined) return lost;
    if (edges.length > 0 || sessions.length === 0) sessions.push(edges);
  }
  // Try one write order for all sessions first. Sessions are checked separately only if that fails.
  if (findCycle(execution, guarantee, sessions.flat()) === undefined) return undefined;
  for (const edges of sessions) {
    const edgesOfCycle = findCycle(execution, guarantee, edges);
    if (edgesOfCycle !== undefined) return { kind: 'cycle', edges: edgesOfCycle };
  }
  return undefined;
}

function findCycle(
  execution: Execution,
  guarantee: SessionGuarantee,
  edges: readonly DerivedEdge[],
): Edge[] | undefined {
  const { memory } = execution;
  const from =
    guarantee === 'writes-follow-reads'
      ? execution.from
      : new Int32Array(memory.steps).fill(READS_NOTHING);
  const order = new HappensBefore({ memory, from }, WITHOUT_CLOCKS);
  for (const edge of edges) order.derive(edge);
  if (order.settle()) return undefined;
  return new PathFinder(order).findShortCycle(order.findStepOnCycle(), (edge) =>
    findVisibilityPath(execution, guarantee, edge.from, edge.read),
  );
}

/** Calls `require` for each read of a session and each write that must be visible to it. */
function forEachRequirement(
  { memory }: Execution,
  session: readonly number[],
  visible: VisibleWrites,
  require: (read: number, write: number) => void,
): void {
  let ended = memory.firstStep[memory.process[session[0]!]!]!;
  for (const step of session) {
    if (memory.read[step] === NO_VALUE) continue;
    while (ended < memory.pastEnd[step]!) visible.end(memory.byEnd[ended++]!);
    for (const write of visible.list(step)) require(step, write);
  }
}
