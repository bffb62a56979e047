// The public entry points: `src/api/<name>.ts` becomes `dist/<name>.js`.

/** These are also built as CommonJS, because jest cannot load ES modules before Node.js 24.9. */
export const COMMONJS_ENTRIES = ['index', 'bun', 'jest', 'node-test', 'resilience', 'services'];

export const API_ENTRIES = [...COMMONJS_ENTRIES, 'vitest'];
