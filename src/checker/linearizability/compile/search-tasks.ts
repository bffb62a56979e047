// Overview: Compiles a history to the integer arrays that the linearizability algorithms use. This
// file partitions the operations by object and builds one search task for each.
// compile-registers.ts has the faster path for registers, and validate-operations.ts reports
// operations that do not fit the model.

import { canonicalJson, FAIL, NEVER, type Dialect, type History } from '../../../history/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { Call, Model } from '../../models/model.ts';
import { isOwnModel } from '../../models/specification.ts';
import { READS } from '../../recognition/independent-keys.ts';
import { ModelMachine } from '../search/model-machine.ts';
import { RegisterMachine } from '../search/register-machine.ts';
import type { SearchTask } from '../search/search-task.ts';
import { throwInvalidValue } from './validate-operations.ts';
import { DROPPED, type RegisterColumns } from './compile-registers.ts';

/** The operations on one object, and their search task. */
export interface ObjectTask {
  /** The display name of the object. Undefined if the operations have no key. */
  readonly name: string | undefined;
  /** The indices of the object's operations in the history. */
  readonly op: Int32Array;
  readonly task: SearchTask;
}

/** Builds a search task for each register in `wanted`. */
export function compileRegisterTasks(
  history: History,
  columns: RegisterColumns,
  wanted: ReadonlySet<number>,
): ObjectTask[] {
  if (wanted.size === 0) return [];
  const machine = new RegisterMachine();
  const ops = new Map<number, number[]>();
  for (const object of wanted) ops.set(object, []);
  const { kind, object } = columns;
  for (let i = 0; i < kind.length; i++) {
    if (kind[i] === DROPPED) continue;
    ops.get(object[i]!)?.push(i);
  }
  const tasks: ObjectTask[] = [];
  for (const [number, list] of ops) {
    if (list.length === 0) continue;
    const action = new Int32Array(list.length);
    for (let at = 0; at < list.length; at++) {
      const i = list[at]!;
      action[at] = machine.action(kind[i]!, columns.from[i]!, columns.to[i]!);
    }
    tasks.push({
      name: number === 0 ? undefined : formatObjectName(history.columns.keys[number - 1]),
      op: new Int32Array(list),
      task: { machine, starts: [columns.initial], action, ...gatherPositions(history, list) },
    });
  }
  return tasks;
}

/**
 * Builds a search task for each object of a history whose model is not a register.
 * @throws CheckError if a value has the wrong shape.
 */
export function compileModelTasks(history: History, model: Model, dialect: Dialect): ObjectTask[] {
  const objects = new Map<string, { name: string | undefined; ops: number[]; calls: Call[] }>();
  for (let i = 0; i < history.length; i++) {
    const op = history.operation(i);
    const crashed = history.columns.complete[i] === NEVER;
    let call: Call = {
      f: op.f,
      process: op.process,
      key: op.key,
      input: op.input,
      output: op.status === 'ok' ? op.output : undefined,
      outcome: op.status === 'ok' ? 'ok' : 'unknown',
    };
    if (history.columns.status[i] === FAIL) {
      if (model.refuses?.(call, op.error, dialect) !== true) continue;
      call = { ...call, outcome: 'refused' };
    } else if (returnedFalse(model, call)) call = { ...call, outcome: 'refused' };
    const expected = model.complaint?.(call);
    if (expected !== undefined) throwInvalidValue(history, i, expected);
    const pure = model.isPure?.(call) ?? false;
    if (pure && (crashed || isUnknownRead(model, call, dialect))) continue;
    const partition =
      model.partition === null ? undefined : (model.partition?.(call) ?? call.key ?? undefined);
    const id = partition === undefined ? '' : canonicalJson(partition);
    const object = getOrCreate(objects, id, () => ({
      name: partition === undefined ? undefined : formatObjectName(partition),
      ops: [],
      calls: [],
    }));
    object.ops.push(i);
    object.calls.push(call);
  }
  return [...objects.values()].map(
    ({ name, ops, calls }) =>
      new LazyObjectTask(name, Int32Array.from(ops), () =>
        compileTask(history, model, dialect, ops, calls),
      ),
  );
}

/** Compiles the search task on first use, because monitors decide most objects without a search. */
class LazyObjectTask implements ObjectTask {
  readonly name: string | undefined;
  readonly op: Int32Array;
  readonly #compile: () => SearchTask;
  #task: SearchTask | null = null;

  constructor(name: string | undefined, op: Int32Array, compile: () => SearchTask) {
    this.name = name;
    this.op = op;
    this.#compile = compile;
  }

  get task(): SearchTask {
    return (this.#task ??= this.#compile());
  }
}

function compileTask(
  history: History,
  model: Model,
  dialect: Dialect,
  ops: readonly number[],
  calls: readonly Call[],
): SearchTask {
  const specialized = model.telling?.(calls) ?? model;
  const machine = new ModelMachine(specialized, ops.length);
  const start = machine.state(specialized.init(dialect.initial ?? null));
  const action = Int32Array.from(calls, (call) => machine.action(call));
  return { machine, starts: [start], action, ...gatherPositions(history, ops) };
}

/** Whether the null that a read-only call returned stands for an unknown result. */
export function isUnknownRead(model: Model, call: Call, dialect: Dialect): boolean {
  if (call.output !== null || dialect.nilRead !== 'unknown') return false;
  return isOwnModel(model) || READS.includes(call.f);
}

/** Whether a cas completed with the result false, which means that its comparison failed. */
function returnedFalse(model: Model, call: Call): boolean {
  return call.f === 'cas' && call.output === false && model.functions.includes('cas');
}

function formatObjectName(key: unknown): string {
  return typeof key === 'string' ? key : canonicalJson(key);
}

function gatherPositions(
  history: History,
  list: readonly number[],
): Pick<SearchTask, 'op' | 'invoke' | 'complete' | 'optional'> {
  const op = new Int32Array(list);
  const { invoke, complete } = history.columns;
  return { op, invoke: gather(invoke, op), complete: gather(complete, op), optional: undefined };
}

/**
 * Gathers entries with a plain loop. `TypedArray.map` is several times slower, and every fuzz run
 * calls this.
 */
function gather(column: Int32Array, indices: Int32Array): Int32Array {
  const values = new Int32Array(indices.length);
  for (let at = 0; at < indices.length; at++) values[at] = column[indices[at]!]!;
  return values;
}
