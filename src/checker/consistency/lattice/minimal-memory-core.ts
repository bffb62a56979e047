import { NO_VALUE, restrict, type Memory } from '../causal/memory.ts';
import type { Execution } from '../causal/reads-from.ts';
import { listSteps, type Violation } from '../causal/violation.ts';

const MAX_KEPT_SHARE = 0.9;

export interface MemoryCore {
  readonly operations: readonly number[];
  readonly minimal: boolean;
}

/**
 * Shrinks a violating register history by removing operations while the violation persists. A read
 * can always be removed, and a write only if no remaining read returned its value. That rule
 * ensures that shrinking never creates a violation.
 */
export function shrinkMemoryViolation(
  memory: Memory,
  violates: (memory: Memory) => boolean,
  maxChecks = 400,
): MemoryCore {
  let left = maxChecks;
  let current = memory;
  // Removing large chunks first shrinks a long history in few checks.
  for (let chunk = current.steps >> 1; chunk >= 1 && left > 0; chunk >>= 1)
    for (let end = current.steps; end > 0 && left > 0; end -= chunk) {
      const drop = findRemovableSteps(current, Math.max(0, end - chunk), end);
      if (drop === undefined) continue;
      const smaller = restrict(current, (step) => !drop.has(step));
      left -= 1;
      if (violates(smaller)) current = smaller;
      end = Math.min(end, current.steps + chunk);
    }
  let minimal = left > 0;
  for (let changed = true; changed && left > 0;) {
    changed = false;
    for (let step = current.steps - 1; step >= 0 && left > 0; step -= 1) {
      const drop = findRemovableSteps(current, step, step + 1);
      if (drop === undefined) continue;
      const smaller = restrict(current, (other) => !drop.has(other));
      left -= 1;
      if (!violates(smaller)) continue;
      current = smaller;
      changed = true;
      break;
    }
    minimal = left > 0;
  }
  return { operations: Array.from(current.operation).sort((a, b) => a - b), minimal };
}

/** For a cheap check: starts again while that helps, because removed reads free their writes. */
export function shrinkRepeatedly(memory: Memory, violates: (memory: Memory) => boolean): Memory {
  const { operations, minimal } = shrinkMemoryViolation(memory, violates);
  const kept = new Set(operations);
  const smaller = restrict(memory, (step) => kept.has(memory.operation[step]!));
  return minimal || smaller.steps > MAX_KEPT_SHARE * memory.steps
    ? smaller
    : shrinkRepeatedly(smaller, violates);
}

/**
 * Returns the steps in [start, end) that can be removed together, or undefined if there are none.
 */
function findRemovableSteps(memory: Memory, start: number, end: number): Set<number> | undefined {
  const drop = new Set<number>();
  for (let step = start; step < end; step += 1) drop.add(step);
  const name = (key: number, value: number): string => `${key} ${value}`;
  for (let changed = true; changed;) {
    changed = false;
    const needed = new Set<string>();
    for (let step = 0; step < memory.steps; step += 1)
      if (!drop.has(step) && memory.read[step] !== NO_VALUE)
        needed.add(name(memory.key[step]!, memory.read[step]!));
    for (const step of drop) {
      if (memory.write[step] === NO_VALUE) continue;
      if (!needed.has(name(memory.key[step]!, memory.write[step]!))) continue;
      drop.delete(step);
      changed = true;
    }
  }
  return drop.size === 0 ? undefined : drop;
}

/**
 * Restricts an execution to the steps that a violation mentions, plus the writes that its reads
 * returned.
 */
export function restrictToViolation({ memory, from }: Execution, violation: Violation): Memory {
  const keep = new Set(listSteps(violation));
  for (const step of keep) {
    if (from[step]! >= 0) keep.add(from[step]!);
    // An optional compare-and-set took effect only if another step read its value.
    if (memory.optional[step] === 0 || memory.read[step] === NO_VALUE) continue;
    for (let at = from.indexOf(step); at >= 0; at = from.indexOf(step, at + 1)) keep.add(at);
  }
  return restrict(memory, (step) => keep.has(step));
}
