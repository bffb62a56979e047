import { INITIAL, type Execution } from '../causal/reads-from.ts';
import type { Edge } from '../causal/violation.ts';
import { listStepsThrough, precedes } from '../program-order.ts';

/**
 * The four session guarantees of Terry, Demers, Petersen, Spreitzer, Theimer and Welch ("Session
 * guarantees for weakly consistent replicated data", PDIS 1994), in the axiomatic form of Viotti
 * and Vukolić (2016). Each session (process) is checked separately. There must be an order of all
 * writes that respects program order, in which each read of the session returns the latest write to
 * its key among those that must be visible:
 *
 * - read your writes: the session's earlier writes;
 * - monotonic reads: the writes that the session's earlier reads returned;
 * - monotonic writes: every earlier write of a session whose write this session has read;
 * - writes follow reads: every write that a session read before issuing a write that this session
 *   has read, transitively. The order must also put each write after those that its session had
 *   read.
 */
export type SessionGuarantee =
  | 'read-your-writes'
  | 'monotonic-reads'
  | 'monotonic-writes'
  | 'writes-follow-reads';

const program = (from: number, to: number): Edge => ({ from, to, reason: { by: 'program' } });
const reads = (from: number, to: number): Edge => ({ from, to, reason: { by: 'reads' } });

/** Returns the path from `write` to `read` that makes the write visible under the guarantee. */
export function findVisibilityPath(
  execution: Execution,
  guarantee: SessionGuarantee,
  write: number,
  read: number,
): Edge[] {
  switch (guarantee) {
    case 'read-your-writes':
      return [program(write, read)];
    case 'monotonic-reads':
      return findPathThroughRead(execution, read, (seen) => (seen === write ? [] : undefined));
    case 'monotonic-writes':
      return findPathThroughRead(execution, read, (seen) =>
        precedes(execution.memory, write, seen) ? [program(write, seen)] : undefined,
      );
    case 'writes-follow-reads':
      return findPathThroughRead(execution, read, (seen) => findReadChain(execution, write, seen));
  }
}

/**
 * Builds the path write -> ... -> seen -> earlier read -> read. It uses the session's latest read
 * for which `reach` finds a path to the write that it returned.
 */
function findPathThroughRead(
  { memory, from }: Execution,
  read: number,
  reach: (seen: number) => Edge[] | undefined,
): Edge[] {
  for (const earlier of listStepsThrough(memory, read).reverse()) {
    if (from[earlier]! <= INITIAL) continue;
    const path = reach(from[earlier]!);
    if (path === undefined) continue;
    path.push(reads(from[earlier]!, earlier));
    if (earlier !== read) path.push(program(earlier, read));
    return path;
  }
  throw new Error(`internal error: no visibility path leads to step ${read}`);
}

/**
 * Returns a shortest path of alternating reads-from and program-order edges from `write` to `seen`,
 * or undefined.
 */
function findReadChain(
  { memory, from }: Execution,
  write: number,
  seen: number,
): Edge[] | undefined {
  /**
   * For each write reached by the backward search, the read that returned it and the write that
   * followed that read.
   */
  const origin = new Map<number, { read: number; next: number }>();
  /** For each process, the position in `byEnd` up to which reads have been followed. */
  const followed = new Map<number, number>();
  const queue = [seen];
  for (const next of queue) {
    const process = memory.process[next]!;
    const start = followed.get(process) ?? memory.firstStep[process]!;
    const end = Math.max(start, memory.pastEnd[next]!);
    followed.set(process, end);
    for (const read of [...memory.byEnd.subarray(start, end), next]) {
      const source = from[read]!;
      if (source < 0 || origin.has(source)) continue;
      origin.set(source, { read, next });
      queue.push(source);
    }
    if (origin.has(write)) break;
  }
  if (!origin.has(write)) return undefined;
  const edges: Edge[] = [];
  let at = write;
  do {
    const { read, next } = origin.get(at)!;
    edges.push(reads(at, read));
    if (read !== next) edges.push(program(read, next));
    at = next;
  } while (at !== seen);
  return edges;
}
