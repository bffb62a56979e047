import type { Verb } from '../key-access.ts';

type Run = Verb['run'];

/** Defines a read-only command. `maxArgs` defaults to `minArgs`. */
export function reads(least: number, run: Run, greatest = least): Verb {
  return { arity: [least, greatest], needsFile: false, run };
}

/** Defines a write command that only removes or moves data. */
export function writes(least: number, run: Run, greatest = least): Verb {
  return { arity: [least, greatest], needsFile: true, run };
}

/** Defines a write command that may increase memory usage. */
export function grows(least: number, run: Run, greatest = least): Verb {
  return { ...writes(least, run, greatest), grows: true };
}
