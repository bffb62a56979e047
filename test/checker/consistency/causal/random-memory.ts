import {
  createMemory,
  NO_VALUE,
  type Memory,
} from '../../../../src/checker/consistency/causal/memory.ts';
import { buildProgramOrder } from '../../../../src/checker/consistency/program-order.ts';
import type { RandomStream } from '../../../../src/sim/engine/random.ts';

export interface RandomMemoryOptions {
  readonly steps: number;
  readonly processes: number;
  readonly keys: number;
  /**
   * Whether every write has a distinct value. Otherwise values repeat, including the initial one.
   */
  readonly unique: boolean;
  /**
   * The probability of a compare-and-set, per thousand. `optional` is that of an unknown outcome.
   */
  readonly cas: number;
  readonly optional: number;
  /** The probability, per thousand, that a write restores the initial value, as a delete does. */
  readonly deletes?: number;
}

const INITIAL_VALUE = 0;

interface MemoryStep {
  readonly process: number;
  readonly key: number;
  readonly read: number;
  readonly write: number;
  readonly optional: boolean;
  readonly operation: number;
  /** The last operation that starts before this one ends. */
  readonly end: number;
}

/** Builds a `Memory` from steps in program order. Processes and keys are renumbered. */
function buildMemory(steps: readonly MemoryStep[], initial: number): Memory {
  const { order, row } = buildProgramOrder({
    length: steps.length,
    getProcess: (at) => steps[at]!.process,
    isOptional: (at) => steps[at]!.optional,
    endsBefore: (a, b) => steps[a]!.end < b,
    getStart: (at) => at,
  });
  const columns = {
    key: Int32Array.from(steps, (step) => step.key),
    read: Int32Array.from(steps, (step) => step.read),
    write: Int32Array.from(steps, (step) => step.write),
    invoke: Int32Array.from(steps, (step) => step.operation),
    complete: Int32Array.from(steps, (step) => step.end),
    initial,
  };
  return createMemory({ ...order, operation: row }, columns, row);
}

/**
 * Generates a small random register history. Most are borderline cases, where checker bugs tend to
 * show.
 */
export function randomMemory(random: RandomStream, options: RandomMemoryOptions): Memory {
  const steps: MemoryStep[] = [];
  let fresh = 1;
  const written: number[][] = Array.from({ length: options.keys }, () => [INITIAL_VALUE]);
  const plans: {
    process: number;
    key: number;
    kind: 'read' | 'write' | 'cas';
    optional: boolean;
    value: number;
  }[] = [];
  for (let operation = 0; operation < options.steps; operation += 1) {
    const process = random.below(options.processes);
    const key = random.below(options.keys);
    const kind = random.chance(options.cas * 1000)
      ? 'cas'
      : random.below(100) < 45
        ? 'write'
        : 'read';
    const optional = kind !== 'read' && random.chance(options.optional * 1000);
    let value = kind === 'read' ? NO_VALUE : options.unique ? fresh++ : random.below(3);
    if (kind === 'write' && options.deletes && random.chance(options.deletes * 1000))
      value = INITIAL_VALUE;
    if (kind !== 'read') written[key]!.push(value);
    plans.push({ process, key, kind, optional, value });
  }
  const maxOverlap = random.pick([0, 0, 0, 2, 4]);
  for (const [operation, plan] of plans.entries()) {
    const seen = random.below(40) === 0 ? 99 : random.pick(written[plan.key]!);
    steps.push({
      process: plan.process,
      key: plan.key,
      read: plan.kind === 'write' ? NO_VALUE : seen,
      write: plan.value,
      optional: plan.optional,
      operation,
      end: operation + random.below(maxOverlap + 1),
    });
  }
  return buildMemory(steps, INITIAL_VALUE);
}

/** Formats a register history for failure messages. */
export function describe(memory: Memory): string {
  return Array.from({ length: memory.steps }, (_, step) => {
    const read = memory.read[step] === NO_VALUE ? '' : ` r${String(memory.read[step])}`;
    const write = memory.write[step] === NO_VALUE ? '' : ` w${String(memory.write[step])}`;
    return `${String(memory.invoke[step])}-${String(memory.complete[step])} p${String(memory.process[step])} k${String(memory.key[step])}${read}${write}${memory.optional[step] === 1 ? ' ?' : ''}`;
  }).join('\n');
}
