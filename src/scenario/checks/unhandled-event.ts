/**
 * Returns the class of the emitter if an error was thrown because its 'error' event had no listener,
 * and otherwise null. Node.js marks such an error with the function that extends its printed stack.
 */
export function findUnhandledEmitter(error: Error): string | null {
  const key = Object.getOwnPropertySymbols(error).find(
    ({ description }) => description === 'kEnhanceStackBeforeInspector',
  );
  const enhanceStack: unknown = key === undefined ? undefined : Reflect.get(error, key);
  if (typeof enhanceStack !== 'function') return null;
  const stack = String((enhanceStack as () => unknown)());
  return /Emitted 'error' event on ([\w$]+) instance/.exec(stack)?.[1] ?? 'EventEmitter';
}
