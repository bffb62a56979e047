import type { History } from '../../../history/history.ts';
import { shrink } from '../../explain/shrink.ts';
import type { Model } from '../../models/model.ts';
import { set } from '../../models/containers.ts';
import { appendStore } from '../../models/kv-store.ts';
import { log } from '../../models/log.ts';
import { growingSetMonitor } from './growing-set-monitor.ts';
import { logMonitor } from './log-monitor.ts';
import type { Must } from './log-monitor.ts';
import type { ContainerFinding } from './passages.ts';
import { textMonitor } from './text-monitor.ts';

type Monitor = (history: History, ops: Int32Array, must: Must) => ContainerFinding;

/** Collections that only grow, whose reads give away the order of what was added. */
const MONITORS: ReadonlyMap<Model, Monitor> = new Map<Model, Monitor>([
  [log, logMonitor],
  [appendStore, textMonitor],
  [set, growingSetMonitor],
]);

/** How often the history may be gone through for the core. */
const MOST_TRIALS = 400;

/** Judges one object of a type whose reads may show the order; undefined for any other type. */
export function shownOrder(
  model: Model,
  history: History,
  ops: Int32Array,
): ContainerFinding | undefined {
  const monitor = MONITORS.get(model);
  if (monitor === undefined) return undefined;
  const finding = monitor(history, ops, () => true);
  if (finding.outcome !== 'violated') return finding;
  // What they contradict, they contradict whatever else may have been added.
  const trials = { left: MOST_TRIALS, undecided: false };
  const fails = (required: ReadonlySet<number>): boolean => {
    const { outcome } = monitor(history, ops, (i) => required.has(i));
    if (outcome === 'not-judged') trials.undecided = true;
    return outcome === 'violated';
  };
  // Some contradictions need operations that only count places: then all of them are the beginning.
  const start = fails(new Set(finding.operations)) ? finding.operations : [...ops.keys()];
  const operations = shrink(start, fails, () => trials.left-- > 0);
  return { outcome: 'violated', operations, minimal: !trials.undecided && trials.left > 0 };
}
