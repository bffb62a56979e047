import type { Budget } from './budget.ts';
import { ConfigTable } from './config-table.ts';
import { CrashDominance } from './dominance.ts';
import { Postponed } from './postponed.ts';
import type { SearchResult } from './search-result.ts';
import { CRASH, STATE } from './open-operations.ts';
import type { SearchTask } from './search-task.ts';
import { Timeline } from './timeline.ts';
import { buildLinearization } from './witness-order.ts';

/** The limits of an extension that has not been postponed yet. */
const FIRST_ATTEMPT = { allowance: 64, maxCrashed: 0 };
/** A resumed extension starts again, with an allowance that is larger by this factor. */
const GROWTH = 2;

/**
 * A backtracking search with a cache of visited configurations (Wing and Gong 1993, Lowe 2017). It
 * finds a linearization quickly if most first choices are right. Crashed operations give one
 * configuration exponentially many extensions, so the search first tries those that use none, and
 * postpones the others.
 */
export function depthFirstSearch(task: SearchTask, budget: Budget, witness = false): SearchResult {
  const timeline = new Timeline(task, witness);
  const { engine } = timeline;
  const { stride } = engine;
  /** Each record is a configuration followed by the number of completions that it has processed. */
  const visited = new ConfigTable(stride + 1);
  const starts = new ConfigTable(stride);
  timeline.start(starts);
  const record = new Int32Array(stride + 1);
  const stack: number[] = [];
  const parents: number[] = [];
  const used: (readonly number[])[] = [];
  const last = timeline.returns.length;
  for (let id = starts.count - 1; id >= 0; id--) {
    for (let i = 0; i < stride; i++) record[i] = starts.data[id * stride + i]!;
    record[stride] = 0;
    const start = visited.add(record, 0);
    parents[start] = -1;
    stack.push(start);
  }
  let deepest = 0;
  const hasCrashed = engine.crashActions.length > 0;
  const dominance = hasCrashed ? new CrashDominance(stride + 1, engine.crash) : undefined;
  const bytes = (): number =>
    engine.bytes + visited.bytes + (dominance?.bytes ?? 0) + stack.length * 8;
  const isSpent = (): boolean => engine.work > budget.configurations || bytes() > budget.bytes;
  /** The configuration being extended. `r` is the number of completions that it has processed. */
  let number = 0;
  let r = 0;
  const postponed = new Postponed();
  const accept = (config: Int32Array, ops: readonly number[]): void => {
    for (let i = 0; i < stride; i++) record[i] = config[i]!;
    record[stride] = r + 1;
    if (dominance?.add(record) === false) return;
    const next = visited.add(record, 0);
    if (next < 0) return;
    stack.push(next);
    if (witness) {
      parents[next] = number;
      used[next] = ops;
    }
  };
  let workLimit = Infinity;
  const shouldStop = (): boolean => engine.work > workLimit || isSpent();
  while (stack.length > 0 || postponed.size > 0) {
    const resumed = stack.length > 0 ? undefined : postponed.take(deepest);
    number = resumed?.configuration ?? stack.pop()!;
    const base = number * (stride + 1);
    r = visited.data[base + stride]!;
    if (r > deepest) deepest = r;
    if (r === last) {
      if (!witness) return { outcome: 'linearizable', work: engine.work, order: undefined };
      const steps: (readonly number[])[] = [];
      let at = number;
      for (; parents[at]! >= 0; at = parents[at]!) steps.push(used[at]!);
      const start = visited.data[at * (stride + 1) + STATE]!;
      const order = buildLinearization(timeline, steps.reverse(), start);
      return { outcome: 'linearizable', work: engine.work, order };
    }
    const first = stack.length;
    const { allowance, maxCrashed } = resumed ?? FIRST_ATTEMPT;
    if (hasCrashed) workLimit = engine.work + allowance;
    engine.crashLimit = engine.crash.total(visited.data[base + CRASH]!) + maxCrashed;
    timeline.extend(visited.data, base, r, accept, shouldStop);
    if (engine.work > workLimit || engine.wasLimited)
      postponed.add({
        configuration: number,
        completions: r,
        allowance: GROWTH * allowance,
        maxCrashed: engine.work > workLimit ? maxCrashed : maxCrashed + 1,
      });
    // Reverse the new entries, so that the shortest extension, which was found first, is visited
    // first.
    for (let i = first, j = stack.length - 1; i < j; i++, j--) {
      const later = stack[j]!;
      stack[j] = stack[i]!;
      stack[i] = later;
    }
    if (isSpent())
      return {
        outcome: 'exhausted',
        work: engine.work,
        resource: bytes() > budget.bytes ? 'bytes' : 'configurations',
        provenReturns: deepest,
        open: engine.openCount,
        crashed: engine.crashAvailable.reduce((sum, count) => sum + count, 0),
        configurations: visited.count + engine.intermediateCount,
      };
  }
  const statesBefore = new Set<number>();
  for (let id = 0; id < visited.count; id++)
    if (visited.data[id * (stride + 1) + stride] === deepest)
      statesBefore.add(visited.data[id * (stride + 1) + STATE]!);
  return {
    outcome: 'violated',
    work: engine.work,
    failedReturn: deepest,
    failedOperation: timeline.operationAt(deepest),
    statesBefore: [...statesBefore],
  };
}
