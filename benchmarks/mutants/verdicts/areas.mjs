// Selects the code that decides verdicts, and the tests of each part of it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { globSync } from 'tinyglobby';

export const ROOT = join(import.meta.dirname, '../../..');
/** The nearest quick files, the other quick files, and the nearest long files. */
export const TIERS = ['nearest', 'quick', 'long'];

/** Patterns below `src`, and the folders below `test` that have their nearest tests. */
const AREAS = [
  ['history/**', ['history']],
  ['checker/**', ['checker']],
  ['scenario/{checks,runner}/**', ['scenario/checks', 'scenario/progress', 'scenario/runner']],
  ['scenario/{monitors/exemptions,run/run-result,run/stop-rule}.ts', ['scenario/checks']],
  ['search/campaign/**', ['search/campaign']],
  ['search/corpus/**', ['search/corpus']],
  ['search/systematic/**', ['search/systematic']],
];

/** These files only word or draw a result. */
const EXCLUDED = [
  'checker/explain/{operation-text,reasons}.ts',
  'checker/transactions/{describe-anomaly,transaction-formatter}.ts',
  'checker/{verdict/explanation-text,workloads/format}.ts',
  'scenario/checks/{client-moves,client-waits,server-states}.ts',
  'search/campaign/remaining-time.ts',
];

/** These long files mostly run the build or a copy of the source, or compare CPU times. */
const SKIPPED_TESTS = ['test/checker/workloads/growth.*', 'test/search/campaign/{cli,heap}.*'];

/** A template only words a message, and an assertion does not run outside the tests. */
export const IGNORERS = [
  { shouldIgnore: ({ node }) => (node.tag?.name === 'fact' ? 'wording' : undefined) },
  {
    shouldIgnore: (path) =>
      path.isIfStatement() && path.node.test.name === 'CHECK_INVARIANTS' ? 'assertion' : undefined,
  },
];

/** Returns `{ file, content, suites }` for each file. Its suites are its nearest folders of tests. */
export function readVerdictSources() {
  return AREAS.flatMap(([pattern, suites]) => {
    const files = globSync(pattern, { cwd: join(ROOT, 'src'), ignore: EXCLUDED });
    if (files.length === 0) throw new Error(`src/${pattern} matches no file: update areas.mjs`);
    return files.sort().map((file) => ({
      file: `src/${file}`,
      content: readFileSync(join(ROOT, 'src', file), 'utf8'),
      suites,
    }));
  });
}

export function listTestFiles(tier, { suites }) {
  const options = { cwd: ROOT, ignore: ['**/node_modules', ...SKIPPED_TESTS] };
  const nearest = (suffix) => suites.map((folder) => `test/${folder}/**/*${suffix}`);
  if (tier === 'long') return globSync(nearest('.long.test.ts'), options).sort();
  options.ignore.push('**/*.{long,release}.test.ts');
  if (tier === 'nearest') return globSync(nearest('.test.ts'), options).sort();
  options.ignore.push(...nearest('.test.ts'));
  return globSync('test/**/*.test.ts', options).sort();
}
