import advisoryLock from 'advisory-lock';

export function client() {
  const createMutex = (advisoryLock.default ?? advisoryLock)('postgres://postgres@db/postgres');
  return { withLock: (key, work) => createMutex(key).withLock(() => work()) };
}
