import type { Verb } from '../key-access.ts';

type Run = Verb['run'];

/** A verb that changes nothing. `greatest`: the same as `least` unless it is told. */
export function reads(least: number, run: Run, greatest = least): Verb {
  return { arity: [least, greatest], needsFile: false, run };
}

/** A verb that takes away, or moves. */
export function writes(least: number, run: Run, greatest = least): Verb {
  return { arity: [least, greatest], needsFile: true, run };
}

/** A verb that may need more memory. */
export function grows(least: number, run: Run, greatest = least): Verb {
  return { ...writes(least, run, greatest), grows: true };
}
