// Turns the result of `readApi` into the API report, the library page and a list of missing docs.
import { code, renderTable } from '../docs/markdown.mjs';

/** The functions that a new user starts with. Each needs an `@example`. */
const MAIN_EXPORTS = [
  'campaign',
  'check',
  'checkAll',
  'compileScenario',
  'defineProtocol',
  'evaluate',
  'gateway',
  'http',
  'parseHistory',
  'postgres',
  'readHistory',
  'redis',
  'runScenario',
  'simTest',
  'simulate',
  'simulateAsync',
  'simulation',
];

/** The exported name of each type that is declared under another one. */
const EXPORTED_NAMES = new Map([
  ['Figure', 'Metric'],
  ['FigureSeries', 'MetricSeries'],
  ['HttpAnswer', 'HttpResponse'],
]);

const PURPOSES = {
  splitbrain: 'Simulate nodes and services, define protocols, and check histories.',
  'splitbrain/services': 'Add databases, brokers and HTTP stubs to the services under test.',
  'splitbrain/resilience': 'Use circuit breakers, rate limiters and caches in simulated nodes.',
  'splitbrain/vitest': 'Write tests for vitest. It also adds matchers for histories.',
  'splitbrain/jest': 'Write tests for jest.',
  'splitbrain/node-test': 'Write tests for `node --test`.',
  'splitbrain/bun': 'Write tests for `bun test`.',
};

/** The types whose comment defines a format or a list of values, which no signature shows. */
const VALUE_TYPES = [
  'Eviction',
  'Fact',
  'HistoryInput',
  'MarkTexts',
  'Outcome',
  'PlacementPolicy',
  'RunPhase',
  'TraceLevel',
];

const describesValues = ({ name }) => VALUE_TYPES.includes(name);

/** Returns one message for each export that lacks a doc comment or an example. */
export function findUndocumented({ entries }) {
  return entries.flatMap(({ name: entry, exports }) =>
    exports.flatMap(({ name, comment, examples }) => {
      const report = (problem) => [`${name} in ${entry} ${problem}`];
      if (comment === '') return report('has no doc comment: add one above its declaration');
      if (MAIN_EXPORTS.includes(name) && examples.length === 0)
        return report('has no example: add `@example` to its doc comment');
      return [];
    }),
  );
}

export function renderReport({ entries, declarations }) {
  const lists = entries.map(({ name, exports }) => {
    const lines = exports.map(
      (one) =>
        `${one.kind} ${one.name}` + (one.declaredName === one.name ? '' : ` = ${one.declaredName}`),
    );
    return `## ${name}\n\n\`\`\`text\n${lines.join('\n')}\n\`\`\``;
  });
  return `# API report

This file lists the exports of each entry point and every type that they refer to. Do not edit it.
Run \`npm run api\` after a change, and review the difference as a change to the public API.

${lists.join('\n\n')}

## Declarations

\`\`\`ts
${declarations.join('\n\n')}
\`\`\`
`;
}

export function renderLibraryPage({ entries }) {
  const find = (entry) => entries.find(({ name }) => name === entry).exports;
  // The other test runner entry points export the same functions as the one for vitest.
  const sections = ['', '/services', '/resilience', '/vitest'].map((path) =>
    renderEntry(`splitbrain${path}`, find(`splitbrain${path}`)),
  );
  return `# Library reference

Use the library to define simulations, run them from tests and check histories in code. A _history_ is the record of what clients
requested and received. An _entry point_ is a path that you import from.

This page describes each function and class, and names each type. Your editor shows their full declarations.
[Custom protocols](custom-protocols.md) and [Test runners](test-runners.md) show how to use them.

${renderTable(
  ['entry point', 'purpose'],
  Object.entries(PURPOSES).map(([name, purpose]) => [`\`${name}\``, purpose]),
)}

All entry points work with \`import\`, and all except \`splitbrain/vitest\` work with \`require\`. The
entry points for jest, Node.js and Bun export the same \`simTest\` and \`campaign\` as the one for vitest.

## Stability

- **Stable:** the exports listed under each entry point, with their options and results. A later
  release may add options, members and values of a union, but does not remove any.
- **Internal:** members that have the type \`any\`, such as \`result.world.drivers\`, and the files in
  \`dist\`. They can change in any release.

${sections.join('\n\n')}
`;
}

function renderEntry(entry, exports) {
  const values = exports.filter(({ kind }) => kind !== 'type');
  const types = exports.filter(({ kind }) => kind === 'type');
  return [
    `## ${entry}`,
    ...values.toSorted((a, b) => b.examples.length - a.examples.length).map(renderValue),
    `### Types of ${entry}`,
    types
      .filter((type) => !describesValues(type))
      .map(({ name }) => code(name))
      .join(', '),
    ...types
      .filter(describesValues)
      .map(({ name, comment }) => `${code(name)}: ${comment.split('\n\n')[0]}`),
  ].join('\n\n');
}

function renderValue({ name, comment, signature, throws, examples }) {
  const errors = throws.map((text) => `Throws ${formatProse(text).replace(/\.?$/, '.')}`);
  const description = [formatProse(comment.split('\n\n')[0]), ...errors].join(' ');
  const section = `### ${name}\n\n${description}`;
  if (examples.length === 0) return section;
  const declaration = signature.replaceAll(/\w+/g, (word) => EXPORTED_NAMES.get(word) ?? word);
  const source = [declaration, ...examples.map((example) => `// Example\n${example}`)].join('\n\n');
  return `${section}\n\n\`\`\`ts\n${source}\n\`\`\``;
}

function formatProse(comment) {
  return comment.replaceAll(/\{@link (\S+?) ?\}/g, '`$1`').replaceAll(/\s+/g, ' ');
}
