import type { Call } from '../models/model.ts';
import { ConfigTable } from '../linearizability/search/config-table.ts';
import { IMPOSSIBLE, type Machine } from '../linearizability/search/machine.ts';
import { ModelMachine } from '../linearizability/search/model-machine.ts';
import type { SearchTask } from '../linearizability/search/search-task.ts';
import { Timeline } from '../linearizability/search/timeline.ts';
import { CoreBudget } from './core-budget.ts';
import { advance, statesOf } from './late-core.ts';

const WORK = 200_000;

/** The operation at which linearization fails, and all states in which it could have run. */
export interface FoundStates {
  readonly operation: number;
  readonly call: Call;
  readonly states: readonly unknown[];
  /**
   * The updates that started before the operation completed, and so may have produced those states.
   */
  readonly before: readonly number[];
}

/**
 * Computes the states in which operation `target` can run, over all orders of the history up to its
 * completion and ignoring its result. Returns undefined if there are too many, or if the other
 * results depend on this one.
 */
export function foundStates(task: SearchTask, asking: number): FoundStates | undefined {
  const { machine } = task;
  if (!(machine instanceof ModelMachine)) return undefined;
  const watching = new WatchingMachine(machine, task.action[asking]!, task.op.length);
  const action = task.action.slice();
  action[asking] = watching.asking;
  const timeline = new Timeline({
    ...task,
    machine: watching,
    action,
    starts: task.starts.map((state) => watching.state(state, NOT_YET)),
  });
  let last = 0;
  while (timeline.operationAt(last) !== asking) last++;
  const start = new ConfigTable(timeline.engine.stride);
  timeline.start(start);
  const after = advance(timeline, start, 0, last, new CoreBudget(WORK));
  if (after === 'spent' || after.count === 0) return undefined;
  const states = new Set(statesOf(after).map((state) => watching.foundIn(state)));
  const end = task.complete[asking]!;
  const before = [...task.op.keys()].filter(
    (i) => i !== asking && task.invoke[i]! < end && !machine.isPure(task.action[i]!),
  );
  return {
    operation: task.op[asking]!,
    before: before.map((i) => task.op[i]!),
    call: machine.call(task.action[asking]!),
    states: [...states].sort((a, b) => a - b).map((state) => machine.stateValue(state)),
  };
}

const NOT_YET = -1;

/**
 * Wraps a state machine to record the state in which one operation ran, and to accept any result
 * from that operation.
 */
class WatchingMachine implements Machine {
  readonly #machine: ModelMachine;
  readonly #watched: number;
  /** A new action number that stands for the observed operation with any result. */
  readonly asking: number;
  readonly #numbers = new Map<string, number>();
  readonly #pairs: (readonly [state: number, found: number])[] = [];

  constructor(machine: ModelMachine, watched: number, free: number) {
    this.#machine = machine;
    this.#watched = watched;
    this.asking = free;
  }

  state(state: number, found: number): number {
    const name = `${state} ${found}`;
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#pairs.push([state, found]);
    this.#numbers.set(name, this.#pairs.length - 1);
    return this.#pairs.length - 1;
  }

  foundIn(state: number): number {
    return this.#pairs[state]![1];
  }

  step(number: number, action: number): number {
    const [state, found] = this.#pairs[number]!;
    if (action === this.asking)
      return this.state(this.#machine.stepWhateverAnswered(state, this.#watched), state);
    const next = this.#machine.step(state, action);
    return next === IMPOSSIBLE ? IMPOSSIBLE : this.state(next, found);
  }

  isPure(action: number): boolean {
    return action !== this.asking && this.#machine.isPure(action);
  }

  isTotal(action: number): boolean {
    return action !== this.asking && this.#machine.isTotal(action);
  }

  /** No action is a blind write here, because the recorded state survives every overwrite. */
  isBlind(): boolean {
    return false;
  }

  commutes(action: number): boolean {
    return action !== this.asking && this.#machine.commutes(action);
  }
}
