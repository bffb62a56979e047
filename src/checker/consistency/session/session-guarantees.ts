// Overview: Checks the four session guarantees of Terry et al. (1994) for register histories. For
// each read, a guarantee determines which writes must be visible, and so must precede the write
// that the read returned. A cycle among these constraints is a violation. visibility-path.ts
// defines the guarantees and reconstructs the path that explains each constraint.

import { findThinAirRead } from '../causal/causal-models.ts';
import {
  ALL_READERS,
  HappensBefore,
  NO_READER,
  WITHOUT_CLOCKS,
  type DerivedEdge,
} from '../causal/happens-before.ts';
import { KeyWriters } from '../causal/key-writers.ts';
import { listSessionEnds, NO_VALUE } from '../causal/memory.ts';
import { PathFinder } from '../causal/path-finder.ts';
import { INITIAL, type Execution } from '../causal/reads-from.ts';
import type { Edge, Violation } from '../causal/violation.ts';
import { listStepsThrough } from '../program-order.ts';
import { findVisibilityPath, type SessionGuarantee } from './visibility-path.ts';

/**
 * Calls `require(read, write)` for each read of a session and each write to its key that must be
 * visible to it. Only the latest such write of each chain is needed.
 */
type Requirements = (
  execution: Execution,
  writers: KeyWriters,
  session: readonly number[],
  require: (read: number, write: number) => void,
) => void;

const requirements: Readonly<Record<SessionGuarantee, Requirements>> = {
  'read-your-writes': requireOwnWrites,
  'monotonic-reads': requireEarlierReads,
  'monotonic-writes': requireEarlierWrites,
  'writes-follow-reads': requireWritersReads,
};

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
  for (const last of listSessionEnds(execution.memory)) {
    const session = listStepsThrough(execution.memory, last);
    const edges: DerivedEdge[] = [];
    let lost: Violation | undefined;
    requirements[guarantee](execution, writers, session, (read, write) => {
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
  const readers = guarantee === 'writes-follow-reads' ? ALL_READERS : NO_READER;
  const order = new HappensBefore(execution, readers, WITHOUT_CLOCKS);
  for (const edge of edges) order.derive(edge);
  if (order.settle()) return undefined;
  return new PathFinder(order).findShortCycle(order.findStepOnCycle(), (edge) =>
    findVisibilityPath(execution, guarantee, edge.from, edge.read),
  );
}

function requireOwnWrites(
  { memory }: Execution,
  _writers: KeyWriters,
  session: readonly number[],
  require: (read: number, write: number) => void,
): void {
  const last = new Map<number, number>();
  for (const step of session) {
    const lastWrite = last.get(memory.key[step]!);
    if (memory.read[step] !== NO_VALUE && lastWrite !== undefined) require(step, lastWrite);
    if (memory.write[step] !== NO_VALUE) last.set(memory.key[step]!, step);
  }
}

function requireEarlierReads(
  { memory, from }: Execution,
  _writers: KeyWriters,
  session: readonly number[],
  require: (read: number, write: number) => void,
): void {
  const last = new Map<number, number>();
  for (const step of session) {
    if (memory.read[step] === NO_VALUE) continue;
    // Only the most recently read write is needed, because it was itself required to follow the
    // earlier ones.
    const before = last.get(memory.key[step]!);
    if (before !== undefined) require(step, before);
    if (from[step]! >= 0) last.set(memory.key[step]!, from[step]!);
  }
}

function requireEarlierWrites(
  { memory, from }: Execution,
  writers: KeyWriters,
  session: readonly number[],
  require: (read: number, write: number) => void,
): void {
  const { process, key } = memory;
  /** For each process, its latest write that this session has read. */
  const before = new Int32Array(memory.chains);
  for (const step of session) {
    if (memory.read[step] === NO_VALUE) continue;
    const writer = from[step]!;
    if (writer >= 0) {
      const p = process[writer]!;
      before[p] = Math.max(before[p]!, writer);
    }
    const end = writers.endRun(key[step]!);
    for (let run = writers.firstRun(key[step]!); run < end; run += 1) {
      const write = writers.lastBefore(run, before[writers.getChain(run)]!);
      if (write >= 0) require(step, write);
    }
  }
}

function requireWritersReads(
  { memory, from }: Execution,
  writers: KeyWriters,
  session: readonly number[],
  require: (read: number, write: number) => void,
): void {
  const { firstStep, process, key } = memory;
  /** For each process, the number of its steps that have been scanned for reads. */
  const searched = new Int32Array(memory.processes);
  /** For each key and chain, the latest write that must be visible. */
  const latest = new Int32Array(writers.runs).fill(-1);
  const reached: number[] = [];
  const followed = new Set<number>();
  const follow = (step: number): void => {
    const source = from[step]!;
    if (source < 0) return;
    const run = writers.getRun(source);
    latest[run] = Math.max(latest[run]!, source);
    reached.push(source);
  };
  const search = (): void => {
    for (let write = reached.pop(); write !== undefined; write = reached.pop()) {
      const p = process[write]!;
      for (let step = firstStep[p]! + searched[p]!; step <= write; step += 1) {
        searched[p] = step - firstStep[p]! + 1;
        if (memory.optional[step] === 0) follow(step);
      }
      if (memory.optional[write] === 0 || followed.has(write)) continue;
      followed.add(write);
      follow(write);
    }
  };
  for (const step of session) {
    if (memory.read[step] === NO_VALUE) continue;
    if (from[step]! >= 0) {
      reached.push(from[step]!);
      search();
    }
    const end = writers.endRun(key[step]!);
    for (let run = writers.firstRun(key[step]!); run < end; run += 1)
      if (latest[run]! >= 0) require(step, latest[run]!);
  }
}
