// The marks that a Node.js program publishes on a diagnostics channel. They are ordinary marks, but
// their names are not known in advance, so they are checked here.

import { describeValue } from '../../util/index.ts';
import type { NodeEnv } from './env.ts';
import type { ContextKey } from './run-context.ts';
import type { Simulation } from './simulation.ts';

export const MARK_CHANNEL = 'splitbrain:mark';
export const MAX_PUBLISHED_MARKS = 100;
export const TOO_MANY_MARKS = `more than ${MAX_PUBLISHED_MARKS} different marks. Use fixed names, without ids or values`;
const MAX_NAME_LENGTH = 80;

const NAMES: ContextKey<Set<string>> = Symbol('names of the published marks');

/** An invalid mark makes the run inconclusive. It does not throw, because it would not in production. */
export function publishMark(simulation: Simulation, env: NodeEnv, name: unknown): void {
  const names = simulation.context.getOrCreate(NAMES, () => new Set());
  const mistake = names.has(name as string) ? null : findMistake(name, names.size);
  if (mistake === null) {
    names.add(name as string);
    env.mark(name as string);
  } else
    simulation.limits.reject({
      node: env.name,
      feature: 'an invalid mark',
      message: `On the channel ${MARK_CHANNEL}, ${env.name} published ${mistake}.`,
    });
}

export function listPublishedMarks(simulation: Simulation): string[] {
  return [...(simulation.context.get(NAMES) ?? [])];
}

function findMistake(name: unknown, count: number): string | null {
  if (typeof name !== 'string' || name.trim() === '')
    return `${describeValue(name)}. Publish a name, such as 'log overwritten'`;
  if (name.length > MAX_NAME_LENGTH)
    return `a name of ${name.length} characters. Use at most ${MAX_NAME_LENGTH}`;
  // Results store their counts in plain objects.
  if (name in Object.prototype) return `the reserved name "${name}". Choose another`;
  return count < MAX_PUBLISHED_MARKS ? null : `"${name}", which makes ${TOO_MANY_MARKS}`;
}
