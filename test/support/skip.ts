declare module 'vitest' {
  interface TaskMeta {
    skipReason?: string;
  }
}

/** Options for a test or suite that is skipped unless `condition` holds. CI prints the reason. */
export function skipUnless(condition: boolean, skipReason: string) {
  return { skip: !condition, meta: { skipReason } };
}

/** For a comparison with the real Node.js, whose behaviour has changed since 26.1. */
export const ON_RECENT_NODE = skipUnless(
  Number(process.versions.node.split('.')[1]) >= 15 || !process.versions.node.startsWith('26.'),
  'the simulation follows Node.js 26.15',
);
