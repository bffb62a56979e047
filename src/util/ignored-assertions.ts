/**
 * Counts the calls of an `expect` that is only a stub, because a test file was loaded without its
 * runner. An invariant that calls one has checked nothing.
 */
export const ignoredAssertions: { count: number } = { count: 0 };
