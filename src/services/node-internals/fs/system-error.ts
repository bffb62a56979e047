import { getSystemErrorMap } from 'node:util';

import type { FileErrorCode } from '../../../sim/index.ts';

const numbers = new Map<string, readonly [errno: number, reason: string]>();

function lookUpErrno(code: string): readonly [errno: number, reason: string] {
  if (numbers.size === 0)
    for (const [errno, [name, reason]] of getSystemErrorMap()) numbers.set(name, [errno, reason]);
  return numbers.get(code)!;
}

export function getErrno(code: FileErrorCode): number {
  return lookUpErrno(code)[0];
}

/**
 * Creates the error that Node.js reports for a failed system call. It has no stack, like errors
 * from the thread pool.
 */
export function createSystemError(
  code: FileErrorCode,
  syscall: string,
  paths: readonly (string | undefined)[],
): Error {
  const [errno, reason] = lookUpErrno(code);
  const [path, dest] = paths;
  const where = path === undefined ? '' : ` '${path}'${dest === undefined ? '' : ` -> '${dest}'`}`;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = new Error(`${code}: ${reason}, ${syscall}${where}`);
  Error.stackTraceLimit = stackTraceLimit;
  return Object.assign(error, {
    errno,
    code,
    syscall,
    ...(path === undefined ? {} : { path }),
    ...(dest === undefined ? {} : { dest }),
  });
}
