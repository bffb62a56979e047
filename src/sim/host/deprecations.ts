/**
 * Runs `work` without deprecation warnings: they concern splitbrain's use of Node.js, not the
 * user's code.
 */
export function withoutDeprecationWarnings<T>(work: () => T): T {
  // `--no-deprecation` makes the property read-only.
  if (process.noDeprecation === true) return work();
  const before = Object.getOwnPropertyDescriptor(process, 'noDeprecation');
  Object.defineProperty(process, 'noDeprecation', { value: true, configurable: true });
  try {
    return work();
  } finally {
    if (before === undefined) Reflect.deleteProperty(process, 'noDeprecation');
    else Object.defineProperty(process, 'noDeprecation', before);
  }
}
