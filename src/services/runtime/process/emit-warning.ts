import { hostNextTick } from '../../../node-internals/host/originals.ts';

interface Warning extends Error {
  code?: string;
  detail?: string;
}

interface WarningOptions {
  readonly type?: string;
  readonly code?: string;
  readonly detail?: string;
}

type Warned = Pick<NodeJS.Process, 'emit' | 'pid'> & { readonly noDeprecation?: boolean };

/**
 * Creates `process.emitWarning`, which prints to the simulated process's stderr and notifies its
 * listeners.
 */
export function createEmitWarning(
  process: Warned,
  print: (text: string) => void,
): NodeJS.Process['emitWarning'] {
  return (input: string | Error, ...rest: unknown[]): void => {
    const [first, code] = rest;
    const options: WarningOptions =
      typeof first === 'object' && first !== null
        ? first
        : {
            ...(typeof first === 'string' ? { type: first } : {}),
            ...(typeof code === 'string' ? { code } : {}),
          };
    const warning = typeof input === 'string' ? (new Error(input) as Warning) : (input as Warning);
    if (typeof input === 'string') {
      warning.name = options.type ?? 'Warning';
      if (options.code !== undefined) warning.code = options.code;
      if (options.detail !== undefined) warning.detail = options.detail;
    }
    if (warning.name === 'DeprecationWarning' && process.noDeprecation === true) return;
    hostNextTick(() => {
      const label = warning.code === undefined ? '' : `[${warning.code}] `;
      const detail = warning.detail === undefined ? '' : `${warning.detail}\n`;
      print(`(node:${process.pid}) ${label}${warning.name}: ${warning.message}\n${detail}`);
      process.emit('warning', warning);
    });
  };
}
