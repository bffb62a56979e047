import type { Task } from '../../sim/engine/env.ts';

/**
 * Does something with what a task comes to. In place of a `function*` within a function: the engine makes much of each new one,
 * and takes longer for that than for all that it does.
 */
export function* andThen<T>(task: Task<T>, act: (result: T) => void): Task {
  act(yield* task);
}
