import { Console } from 'node:console';

import type { LibraryModules } from '../../node-internals/index.ts';

const noop = (): undefined => undefined;

/** Creates the `console` of one process, which also serves as the `node:console` module. */
export function createConsole(
  { stdout, stderr }: NodeJS.Process,
  findChannel: LibraryModules['findChannel'],
): Console {
  const console = new Console({ stdout, stderr });
  Object.defineProperty(console, Symbol.toStringTag, { value: 'console', configurable: true });
  // The host's class publishes on the host's diagnostics channels.
  for (const name of ['log', 'info', 'debug', 'warn', 'error'] as const) {
    const write = console[name].bind(console);
    const method = (...args: unknown[]): void => {
      findChannel(`console.${name}`)?.publish(args);
      write(...args);
    };
    console[name] = Object.defineProperty(method, 'name', { value: name });
  }
  // These come from V8, and only talk to an inspector.
  return Object.assign(console, {
    Console,
    profile: noop,
    profileEnd: noop,
    timeStamp: noop,
    context: () => Object.fromEntries(Object.keys(Console.prototype).map((name) => [name, noop])),
    createTask: (name: unknown) => {
      if (typeof name === 'string' && name !== '') return { run: (work: () => unknown) => work() };
      throw new TypeError('First argument must be a non-empty string.');
    },
  });
}
