import { Console } from 'node:console';

const noop = (): undefined => undefined;

/** Creates the `console` of one process, which also serves as the `node:console` module. */
export function createConsole({ stdout, stderr }: NodeJS.Process): Console {
  const console = new Console({ stdout, stderr });
  Object.defineProperty(console, Symbol.toStringTag, { value: 'console', configurable: true });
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
