import type { History } from '../../../history/history.ts';
import { shrink } from '../../explain/shrink.ts';
import type { Model } from '../../models/model.ts';
import { set } from '../../models/containers.ts';
import { appendStore } from '../../models/kv-store.ts';
import { log } from '../../models/log.ts';
import { growingSetMonitor } from './growing-set-monitor.ts';
import { logMonitor } from './log-monitor.ts';
import type { Must } from './log-monitor.ts';
import type { ContainerFinding } from './put-take-pairs.ts';
import { textMonitor } from './text-monitor.ts';

type Monitor = (history: History, ops: Int32Array, must: Must) => ContainerFinding;

/** The monitors for append-only collections, whose reads reveal the order of the updates. */
const MONITORS: ReadonlyMap<Model, Monitor> = new Map<Model, Monitor>([
  [log, logMonitor],
  [appendStore, textMonitor],
  [set, growingSetMonitor],
]);

/** The maximum number of times that the monitor is rerun to shrink a counterexample. */
const MOST_TRIALS = 400;

/**
 * Checks one append-only object and shrinks its counterexample. Returns undefined for other data
 * types.
 */
export function shownOrder(
  model: Model,
  history: History,
  ops: Int32Array,
): ContainerFinding | undefined {
  const monitor = MONITORS.get(model);
  if (monitor === undefined) return undefined;
  const finding = monitor(history, ops, () => true);
  if (finding.outcome !== 'violated') return finding;
  // Operations outside the required set are optional, so a violation holds whether or not they took
  // effect.
  const trials = { left: MOST_TRIALS, undecided: false };
  const fails = (required: ReadonlySet<number>): boolean => {
    const { outcome } = monitor(history, ops, (i) => required.has(i));
    if (outcome === 'not-judged') trials.undecided = true;
    return outcome === 'violated';
  };
  // Some violations depend on other appends occupying offsets. In that case, shrinking starts from
  // all operations.
  const start = fails(new Set(finding.operations)) ? finding.operations : [...ops.keys()];
  const operations = shrink(start, fails, () => trials.left-- > 0);
  return { outcome: 'violated', operations, minimal: !trials.undecided && trials.left > 0 };
}
