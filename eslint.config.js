import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import globals from 'globals';
import tseslint from 'typescript-eslint';
import determinism from './tools/lint/determinism.js';
import snapshots from './tools/lint/snapshots.js';

const rules = Object.fromEntries(
  Object.keys(determinism.rules).map((name) => [`determinism/${name}`, 'error']),
);

/** Names that simulated code must not touch: it sees the world only through its `env`. */
const ambientGlobals = [
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'performance',
  'process',
  'fetch',
  'crypto',
  'structuredClone',
  'WeakRef',
  'FinalizationRegistry',
  'console',
  'Intl',
  'Date',
  'globalThis',
];

export default defineConfig(
  { ignores: ['**/node_modules', '**/dist', '**/coverage', '**/.splitbrain', 'gallery'] },
  {
    files: ['**/*.{js,mjs,cjs,ts,mts,cts}'],
    extends: [js.configs.recommended],
    languageOptions: { globals: globals.nodeBuiltin },
    rules: {
      // Terminal output and wire formats are matched by their control characters.
      'no-control-regex': 'off',
      'no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
    },
  },
  { files: ['**/*.cjs'], languageOptions: { globals: globals.node } },
  { files: ['**/*.{ts,mts,cts}'], extends: [tseslint.configs.strict] },
  {
    // Rules that need types are slow, so they cover the source only.
    files: ['src/**/*.ts'],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: {
      parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname },
    },
    rules: {
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/require-array-sort-compare': ['error', { ignoreStringArrays: false }],
      '@typescript-eslint/restrict-template-expressions': [
        'error',
        { allowNumber: true, allowBoolean: true },
      ],
      '@typescript-eslint/no-unnecessary-type-parameters': 'off',
    },
  },
  {
    // Typed arrays and checked indices: `!` states an invariant that the line above establishes.
    rules: { '@typescript-eslint/no-non-null-assertion': 'off' },
  },
  {
    // The report's page runs in a browser: its own compiler options, with the DOM.
    files: ['src/report/page/**/*.ts'],
    languageOptions: {
      parserOptions: { projectService: false, project: 'src/report/page/tsconfig.json' },
    },
  },
  {
    // What is evaluated in the page sees its DOM.
    files: ['test/browser/**/*.{ts,mjs}'],
    languageOptions: { globals: globals.browser },
    rules: {
      // A string is evaluated at every look; the page's policy allows the first alone, so a slow machine would fail.
      'no-restricted-syntax': [
        'error',
        {
          selector:
            "CallExpression[callee.property.name='waitForFunction'][arguments.0.type!='ArrowFunctionExpression']",
          message: 'Give waitForFunction a function: a string fails under the policy of the page.',
        },
        {
          selector: "CallExpression[callee.property.name='waitForTimeout']",
          message:
            'Wait for what must be seen, or move page.clock: a sleep is too short somewhere.',
        },
      ],
    },
  },
  {
    files: ['src/{sim,protocols,redis,resilience,checker,history,services/servers}/**/*.ts'],
    plugins: { determinism },
    rules: {
      ...rules,
      'no-restricted-globals': ['error', ...ambientGlobals],
      'no-restricted-properties': [
        'error',
        { object: 'Math', property: 'random', message: 'Take a stream: env.random(purpose).' },
      ],
    },
  },
  {
    // The state of a world that `explore` snapshots. Such a world has no faults.
    files: [
      'src/{protocols,redis,resilience,sim,history}/**/*.ts',
      'src/scenario/{run,checks}/**/*.ts',
    ],
    ignores: [
      'src/sim/{faults,guard}/**',
      'src/sim/engine/promise-jobs.ts',
      'src/history/formats/**',
    ],
    plugins: { snapshots },
    rules: { 'snapshots/no-closure-state': 'error' },
  },
  {
    files: ['src/{sim,protocols,redis,resilience}/**/*.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        { patterns: [{ group: ['node:*'], message: 'Simulated code is pure.' }] },
      ],
    },
  },
  {
    // The places whose job is the host: the guard patches its globals, promise jobs run between events.
    files: [
      'src/sim/guard/*.ts',
      'src/sim/engine/{async-tasks,invariant,promise-jobs,simulation}.ts',
    ],
    rules: {
      'no-restricted-globals': 'off',
      'no-restricted-properties': 'off',
      'no-restricted-imports': 'off',
      'determinism/no-async': 'off',
      'determinism/no-ambient-clock': 'off',
    },
  },
  {
    // These run outside the simulation: they load servers, or drive a real database in a thread.
    // The gateway is a Node.js program that runs as a simulated process, with simulated globals.
    files: [
      'src/services/servers/{catalogue,gateway/program}.ts',
      'src/services/servers/**/steps/*.ts',
      'src/services/servers/postgres/pglite/{start,surroundings,thread}.ts',
    ],
    rules: {
      'no-restricted-globals': 'off',
      'no-restricted-properties': 'off',
      'determinism/no-async': 'off',
      'determinism/no-ambient-clock': 'off',
      'determinism/no-module-state': 'off',
    },
  },
  {
    // Lua's and MongoDB's math operators are the engine's. MessagePack sizes are powers of two.
    files: [
      'src/services/servers/lua/{cmsgpack,math-library,operators}.ts',
      'src/services/servers/mongodb/expressions.ts',
    ],
    rules: { 'determinism/no-inexact-math': 'off' },
  },
  {
    // These use Date to convert stored dates, not to read the clock.
    files: ['src/services/servers/mongodb/{date-operators,expressions}.ts'],
    rules: {
      'no-restricted-globals': ['error', ...ambientGlobals.filter((name) => name !== 'Date')],
      'determinism/no-ambient-clock': 'off',
    },
  },
  {
    // Reading files is asynchronous; verdicts are computed synchronously from what was read.
    files: ['src/history/**/*.ts'],
    rules: { 'determinism/no-async': 'off' },
  },
);
