import type { Anomaly } from './anomaly.ts';
import { describeCycleAnomaly, describeFracturedRead, addTitle } from './describe-anomaly.ts';
import { findCycle, classifyCycle, SHAPES, withOrder, type Cycle } from './cycles.ts';
import { findForcedCycle } from './forced-order.ts';
import { getRequiredOrder, rulesOut, type IsolationLevel } from './isolation.ts';
import type { Analysed } from './transaction-core.ts';

/**
 * The weak levels. The first forbids only write cycles (G0), and the others also forbid cycles with
 * reads (G1c).
 */
const WEAK: readonly IsolationLevel[] = ['read-uncommitted', 'read-committed', 'read-atomic'];

/**
 * Explains why a few transactions violate a level, using the simplest anomaly available. It tries a
 * non-cycle anomaly, a cycle of data dependencies, a cycle with process or real-time order, and
 * finally a cycle of forced version orders. Returns undefined if the proof needs case analysis.
 */
export function explainCore(
  { kind, dependencies, formatter }: Analysed,
  level: IsolationLevel,
  isRead: (key: number, element: number) => boolean,
): Anomaly | undefined {
  const direct = dependencies.anomalies.find(({ name }) => rulesOut(name, level));
  if (direct !== undefined) return addTitle(direct);
  const lists = kind === 'list-append';
  const describe = (cycle: Cycle): Anomaly => describeCycleAnomaly(cycle, formatter, lists, isRead);
  const snapshots = level.includes('snapshot');
  const weak = WEAK.indexOf(level) + 1;
  const shapes = SHAPES.slice(0, weak > 0 ? Math.min(weak, 2) : snapshots ? 4 : 5);
  const plain = findCycle(dependencies, shapes);
  if (plain !== undefined) return describe(plain);
  if (weak === 0 || level === 'read-atomic') {
    const edges = dependencies.edges.filter(({ type }) => type !== 'rw');
    const atomic = { ...dependencies, edges: [...edges, ...dependencies.atomicEdges] };
    const cycle = findCycle(atomic, ['G0', 'G1c']);
    if (cycle !== undefined) return describeFracturedRead(cycle, formatter, lists);
  }
  if (weak > 0) return undefined;
  const order = getRequiredOrder(level);
  const orders = order === 'realtime' ? (['process', 'realtime'] as const) : [order];
  for (const one of orders) {
    const cycle = one === undefined ? undefined : findCycle(withOrder(dependencies, one), shapes);
    if (cycle !== undefined) return describe(cycle);
  }
  const forced =
    findForcedCycle(dependencies, undefined, snapshots) ??
    (order === undefined ? undefined : findForcedCycle(dependencies, order, snapshots));
  return forced === undefined ? undefined : describe(classifyCycle(forced));
}
