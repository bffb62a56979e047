import { defineConfig } from 'oxlint';

import determinism from './tools/lint/determinism.js';

const enable = (names: string[]) => Object.fromEntries(names.map((name) => [name, 'error']));

const rules = enable(Object.keys(determinism.rules).map((name) => `determinism/${name}`));

/** Globals that simulated code must not use. It reaches time, randomness and I/O through `env`. */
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

export default defineConfig({
  plugins: ['typescript'],
  jsPlugins: ['bytes', 'determinism', 'snapshots', 'syntax', 'words'].map(
    (name) => `./tools/lint/${name}.js`,
  ),
  categories: { correctness: 'error' },
  env: { builtin: true, node: true },
  rules: {
    ...enable([
      'no-case-declarations',
      'no-empty',
      'no-fallthrough',
      'no-prototype-builtins',
      'no-redeclare',
      'no-regex-spaces',
      'no-unexpected-multiline',
      'no-useless-assignment',
      'preserve-caught-error',
    ]),
    // Terminal output and wire formats are matched by their control characters.
    'no-control-regex': 'off',
    'no-useless-rename': 'off',
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
  },
  overrides: [
    {
      // Only the source has a type check, which would find a missing import.
      files: ['**'],
      excludeFiles: ['src/**'],
      globals: { NodeJS: 'readonly' },
      rules: { 'no-undef': 'error' },
    },
    {
      // Tests run programs that are odd on purpose.
      files: ['test/**'],
      rules: {
        'no-eval': 'off',
        'no-constant-binary-expression': ['error', { checkRelationalComparisons: false }],
      },
    },
    {
      files: ['**/*.{ts,mts,cts}'],
      rules: {
        ...enable([
          'no-var',
          'prefer-const',
          'prefer-rest-params',
          'prefer-spread',
          'no-array-constructor',
          'typescript/no-dynamic-delete',
          'typescript/no-empty-object-type',
          'typescript/no-explicit-any',
          'typescript/no-extraneous-class',
          'typescript/no-invalid-void-type',
          'typescript/no-namespace',
          'typescript/no-non-null-asserted-nullish-coalescing',
          'typescript/no-require-imports',
          'typescript/no-unnecessary-type-constraint',
          'typescript/no-unsafe-function-type',
          'no-useless-constructor',
          'typescript/prefer-literal-enum-member',
          'typescript/unified-signatures',
        ]),
        'typescript/ban-ts-comment': ['error', { minimumDescriptionLength: 10 }],
        // A type and a value may have one name.
        'no-redeclare': 'off',
      },
    },
    {
      // These need `--type-aware`, which only the source gets.
      files: ['src/**/*.ts'],
      rules: {
        ...enable([
          'bytes/no-slice',
          'typescript/no-confusing-void-expression',
          'typescript/no-deprecated',
          'typescript/no-generated-empty-object-type',
          'typescript/no-misused-promises',
          'typescript/no-mixed-enums',
          'typescript/no-unnecessary-boolean-literal-compare',
          'typescript/no-unnecessary-condition',
          'typescript/no-unnecessary-template-expression',
          'typescript/no-unnecessary-type-arguments',
          'typescript/no-unnecessary-type-assertion',
          'typescript/no-unnecessary-type-conversion',
          'typescript/no-unsafe-argument',
          'typescript/no-unsafe-assignment',
          'typescript/no-unsafe-call',
          'typescript/no-unsafe-class-instance-assignment',
          'typescript/no-unsafe-enum-assignment',
          'typescript/no-unsafe-enum-comparison',
          'typescript/no-unsafe-member-access',
          'typescript/no-unsafe-return',
          'typescript/only-throw-error',
          'typescript/prefer-promise-reject-errors',
          'typescript/prefer-reduce-type-parameter',
          'typescript/prefer-return-this-type',
          'typescript/related-getter-setter-pairs',
          'typescript/require-await',
          'typescript/restrict-comparison-operands',
          'typescript/use-unknown-in-catch-callback-variable',
          'typescript/switch-exhaustiveness-check',
        ]),
        'typescript/require-array-sort-compare': ['error', { ignoreStringArrays: false }],
        'typescript/restrict-plus-operands': [
          'error',
          {
            allowAny: false,
            allowBoolean: false,
            allowNullish: false,
            allowNumberAndString: false,
            allowRegExp: false,
          },
        ],
        'typescript/restrict-template-expressions': [
          'error',
          { allowNumber: true, allowBoolean: true },
        ],
        'typescript/return-await': ['error', 'error-handling-correctness-only'],
      },
    },
    {
      // The checks of services, and the code that decodes and counts what they observe.
      files: [
        'src/scenario/checks/**/*.ts',
        'src/services/{activity,lifecycle,checks,invariants,auto,planned-runs,fault-tolerance,experiments}/**/*.ts',
        'src/services/{servers/http,wire/calls,wire/exchanges}/*.ts',
        'src/sim/calls/*.ts',
      ],
      rules: { 'words/no-word-lists': 'error' },
    },
    { files: ['src/**/*{worker,thread}.ts'], rules: { 'syntax/no-top-level-await': 'error' } },
    {
      // Functions passed to `page.evaluate` use the browser's globals.
      files: ['test/browser/**/*.{ts,mjs}'],
      env: { browser: true },
      rules: { 'syntax/no-fragile-waits': 'error' },
    },
    {
      files: ['src/{sim,protocols,redis,resilience,checker,history,services/servers}/**/*.ts'],
      excludeFiles: ['src/sim/host/**'],
      rules: {
        ...rules,
        'no-restricted-globals': ['error', ...ambientGlobals],
        'no-restricted-properties': [
          'error',
          {
            object: 'Math',
            property: 'random',
            message: 'Use a seeded stream: env.random(purpose).',
          },
        ],
      },
    },
    {
      // `explore` snapshots the state of this code. It injects no faults, so those are excluded.
      files: [
        'src/{protocols,redis,resilience,sim,history}/**/*.ts',
        'src/scenario/{run,checks}/**/*.ts',
      ],
      excludeFiles: [
        'src/sim/{faults,guard,host}/**',
        'src/sim/engine/promise-jobs.ts',
        'src/history/formats/**',
      ],
      rules: { 'snapshots/no-closure-state': 'error' },
    },
    {
      files: ['src/{sim,protocols,redis,resilience}/**/*.ts'],
      excludeFiles: ['src/sim/host/**'],
      rules: {
        'no-restricted-imports': [
          'error',
          {
            patterns: [
              { group: ['node:*'], message: 'Simulated code must not import Node.js modules.' },
            ],
          },
        ],
      },
    },
    {
      files: ['src/{util,search,report,cli,api,services/testing}/**/*.ts'],
      // The writer itself, the recorder of reads, a lock that needs hard links, and a private folder.
      excludeFiles: [
        'src/util/output/**',
        'src/search/pool/imported-files.ts',
        'src/search/campaign/state-lock.ts',
        'src/report/output-folder.ts',
      ],
      rules: {
        'no-restricted-imports': [
          'error',
          {
            patterns: [
              {
                regex: '^(node:)?fs(/promises)?$',
                importNamePattern:
                  '^(default$|promises$|writeFile|append|createWrite|copy|cp|mk|truncate)',
                message:
                  'Use writeOutput or OutputLog from util, which protect the files of the user.',
              },
            ],
          },
        ],
      },
    },
    {
      // These files need the host: the guard patches its globals, and microtasks run between events.
      files: [
        'src/sim/guard/*.ts',
        'src/sim/engine/{async-tasks,count-work,invariant,node-output,promise-jobs,simulation}.ts',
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
        'src/services/servers/{*/descriptor,gateway/program}.ts',
        'src/services/servers/**/steps/*.ts',
        'src/services/servers/postgres/replication/physical/*.ts',
        'src/services/servers/postgres/pglite/{start,simulated-globals,thread}.ts',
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
      // This uses Date to convert stored dates, not to read the clock.
      files: ['src/services/servers/mongodb/date-operators.ts'],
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
  ],
});
