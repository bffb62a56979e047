// Overview: The Redis commands, one file per data type. Each command declares its arity and whether
// it reads, removes or adds data.

import type { CommandHandler } from '../key-access.ts';

type Run = CommandHandler['run'];

/** Defines a read-only command. `maxArgs` defaults to `minArgs`. */
export function readCommand(minArgs: number, run: Run, maxArgs = minArgs): CommandHandler {
  return { arity: [minArgs, maxArgs], needsPersistence: false, run };
}

/** Defines a write command that only removes or moves data. */
export function writeCommand(minArgs: number, run: Run, maxArgs = minArgs): CommandHandler {
  return { arity: [minArgs, maxArgs], needsPersistence: true, run };
}

/** Defines a write command that may increase memory usage. */
export function allocatingCommand(minArgs: number, run: Run, maxArgs = minArgs): CommandHandler {
  return { ...writeCommand(minArgs, run, maxArgs), grows: true };
}
