declare module 'vitest' {
  interface TaskMeta {
    skipReason?: string;
  }
}

/** Options for a test or suite that is skipped unless `condition` holds. CI prints the reason. */
export function skipUnless(condition: boolean, skipReason: string) {
  return { skip: !condition, meta: { skipReason } };
}
