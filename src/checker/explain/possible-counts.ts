import { NEVER } from '../../history/history.ts';
import { counter } from '../models/containers.ts';
import type { Call } from '../models/model.ts';
import { frontierSearch } from '../linearizability/search/frontier-search.ts';
import { ModelMachine } from '../linearizability/search/model-machine.ts';
import type { SearchTask } from '../linearizability/search/search-task.ts';

/** What the read of a counter could have been told, whatever the order. */
export interface Possible {
  readonly read: number;
  readonly counts: readonly number[];
  /** Instead of the counts, where they are too many to say: the lowest and the highest. */
  readonly between?: readonly [lowest: number, highest: number];
  /** The changes that were under way while it read. */
  readonly meanwhile: readonly number[];
  /** The changes that had ended before it began, and the count that they left. */
  readonly before: readonly number[];
  readonly left: number;
  /** Whether it was told less than any of them, and nothing was ever taken off. */
  readonly lost: boolean;
}

/** With more changes under way, only the bounds of the count are told. */
export const MOST_MEANWHILE = 6;
const MOST_COUNTS = 32;
const BUDGET = { configurations: 20_000, bytes: 64 * 1024 * 1024 };
/** Operations gone through for all counts together. */
const MOST_WORK = 400_000;

/**
 * The counts that some order explains at the end of `read`, given everything that had begun by then. Undefined when it was no
 * read, or when there are too many to say.
 */
export function possibleCounts(task: SearchTask, read: number): Possible | undefined {
  const { machine } = task;
  if (!(machine instanceof ModelMachine)) return undefined;
  const [begin, end] = [task.invoke[read]!, task.complete[read]!];
  const asked = machine.call(task.action[read]!);
  if (!machine.isPure(task.action[read]!)) return undefined;
  const start = machine.stateValue(task.starts[0]!) as number;
  const meanwhile: number[] = [];
  const before: number[] = [];
  let left = start;
  let [lowest, highest] = [0, 0];
  let sums = new Set([start]);
  let onlyUp = true;
  for (let i = 0; i < task.op.length && task.invoke[i]! < end; i++) {
    const call = machine.call(task.action[i]!);
    if (machine.isPure(task.action[i]!)) continue;
    const by = Number(counter.step(0, { ...call, output: undefined }));
    if (by < 0) onlyUp = false;
    if (task.complete[i]! < begin) {
      before.push(i);
      left += by;
      sums = new Set([...sums].map((sum) => sum + by));
    } else {
      meanwhile.push(i);
      lowest += Math.min(0, by);
      highest += Math.max(0, by);
      if (meanwhile.length <= MOST_MEANWHILE)
        sums = new Set([...sums].flatMap((sum) => [sum, sum + by]));
    }
  }
  const told = asked.output as number;
  const common = {
    read: task.op[read]!,
    meanwhile: meanwhile.map((i) => task.op[i]!),
    before: before.map((i) => task.op[i]!),
    left,
  };
  if (
    meanwhile.length > MOST_MEANWHILE ||
    sums.size > MOST_COUNTS ||
    sums.size * task.op.length > MOST_WORK
  ) {
    const between = [left + lowest, left + highest] as const;
    if (told >= between[0] && told <= between[1]) return undefined;
    return { ...common, counts: [], between, lost: onlyUp && told < between[0] };
  }
  const counts = [...sums]
    .sort((a, b) => a - b)
    .filter((count) => holds(task, machine, read, { ...asked, output: count }));
  if (counts.length === 0) return undefined;
  return { ...common, counts, lost: onlyUp && told < counts[0]! };
}

/** Whether what had begun by the end of `read` has an order in which it ends as `told`. */
function holds(task: SearchTask, machine: ModelMachine, read: number, told: Call): boolean {
  const end = task.complete[read]!;
  const kept = [...task.op.keys()].filter((i) => task.invoke[i]! < end);
  const other = new ModelMachine(counter, kept.length + 1);
  const search: SearchTask = {
    machine: other,
    starts: [other.state(machine.stateValue(task.starts[0]!))],
    op: Int32Array.from(kept, (i) => task.op[i]!),
    action: Int32Array.from(kept, (i) =>
      other.action(i === read ? told : machine.call(task.action[i]!)),
    ),
    invoke: Int32Array.from(kept, (i) => task.invoke[i]!),
    complete: Int32Array.from(kept, (i) => (task.complete[i]! > end ? NEVER : task.complete[i]!)),
    optional: undefined,
  };
  return frontierSearch(search, BUDGET).outcome === 'linearizable';
}
