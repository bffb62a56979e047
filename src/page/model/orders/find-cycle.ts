import { isSameJson } from '../../../history/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import type { OrderProblem } from '../manual-order.ts';
import { getObserved, isIncrement, listWriters, listWrites } from './reads-from.ts';

/** `from` must precede `to` in every valid order. */
export interface Constraint {
  readonly from: OperationData;
  readonly to: OperationData;
  readonly reason: 'program' | 'real-time' | 'reads' | 'missed' | 'replaced';
}

/** A read with only one possible source. Without a writer, it observed the initial value. */
interface Source {
  readonly read: OperationData;
  readonly writer: OperationData | undefined;
}

/** Returns a short cycle of constraints, or nothing if they alone do not contradict each other. */
export function findCycle(problem: OrderProblem): readonly Constraint[] {
  if (problem.operations.some(isIncrement)) return [];
  const sources = listSources(problem);
  const certain = problem.operations.filter(
    (operation) =>
      operation.status !== 'info' || sources.some(({ writer }) => writer === operation),
  );
  const known = [
    ...sources.flatMap(({ read, writer }): Constraint[] =>
      writer === undefined ? [] : [{ from: writer, to: read, reason: 'reads' }],
    ),
    ...listPrecedences(certain, problem.level === 'linearizable'),
  ];
  for (;;) {
    const cycles = certain
      .map((start) => findPath(known, start, start))
      .filter((path) => path !== null);
    if (cycles.length > 0) return cycles.sort((a, b) => a.length - b.length)[0]!;
    const derived = sources
      .flatMap((source) => deriveConstraints(source, certain, known, problem.level === 'causal'))
      .filter(({ from, to }) => findPath(known, from, to) === null);
    if (derived.length === 0) return [];
    known.push(...derived);
  }
}

function listSources({ operations, initial }: OrderProblem): Source[] {
  return operations.flatMap((read) => {
    const observed = getObserved(read);
    if (read.status !== 'ok' || observed === undefined) return [];
    const writers = listWriters(read, operations);
    return writers.length === (isSameJson(observed, initial) ? 0 : 1)
      ? { read, writer: writers[0] }
      : [];
  });
}

function listPrecedences(operations: readonly OperationData[], hasRealTime: boolean): Constraint[] {
  return operations.flatMap((from) =>
    operations
      .filter((to) => (from.complete ?? Infinity) < to.invoke)
      .map((to): Constraint => ({
        from,
        to,
        reason: from.process === to.process ? 'program' : 'real-time',
      }))
      .filter(({ reason }) => hasRealTime || reason === 'program'),
  );
}

/** No other write to the key may come between a read and its writer. */
function deriveConstraints(
  { read, writer }: Source,
  operations: readonly OperationData[],
  known: readonly Constraint[],
  isCausal: boolean,
): Constraint[] {
  return listWrites(read.key, operations).flatMap((other): Constraint[] => {
    if (other === read || other === writer) return [];
    const isBeforeRead = findPath(known, other, read) !== null;
    if (writer === undefined || findPath(known, writer, other) !== null)
      return isBeforeRead || !isCausal ? [{ from: read, to: other, reason: 'missed' }] : [];
    return isBeforeRead && !isCausal ? [{ from: other, to: writer, reason: 'replaced' }] : [];
  });
}

function findPath(
  edges: readonly Constraint[],
  from: OperationData,
  to: OperationData,
): Constraint[] | null {
  const paths = new Map<OperationData, Constraint[]>([[from, []]]);
  for (const [reached, path] of paths)
    for (const edge of edges) {
      if (edge.from !== reached) continue;
      if (edge.to === to) return [...path, edge];
      if (!paths.has(edge.to)) paths.set(edge.to, [...path, edge]);
    }
  return null;
}
