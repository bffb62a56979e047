// `npm run test:update [path...]`: regenerates the snapshots of the product's wording.
// Recordings of real servers and test/compat are not snapshots, so they never change.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const TIERS = [
  { config: 'vitest.config.ts', pattern: /(?<!\.(?:long|soak|release))\.test\.ts$/ },
  { config: 'test/long.config.ts', pattern: /\.long\.test\.ts$/ },
  { config: 'test/browser/vitest.config.ts', pattern: /(?<!\.soak)\.browser\.ts$/ },
  { config: 'test/all.config.ts', pattern: /\.(?:soak|release)\.\w+\.ts$/ },
];

function hasSnapshots(file) {
  return (
    existsSync(join(dirname(file), '__snapshots__', `${basename(file)}.snap`)) ||
    /\b(matchMessage|toMatch\w*Snapshot)\(/.test(readFileSync(file, 'utf8'))
  );
}

const paths = process.argv.length > 2 ? process.argv.slice(2) : ['test'];
const { stdout } = spawnSync('git', ['ls-files', '-co', '--exclude-standard', '--', ...paths], {
  encoding: 'utf8',
});
const files = stdout.split('\n').filter((file) => existsSync(file));

let hasRun = false;
for (const { config, pattern } of TIERS) {
  const tests = files.filter((file) => pattern.test(file) && hasSnapshots(file));
  if (tests.length === 0) continue;
  hasRun = true;
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--config', config, ...tests, '--update'];
  // With CONFORMANCE=record, a test would overwrite its recording.
  const env = { ...process.env, CONFORMANCE: undefined, SPLITBRAIN_SOAK_ALL: '1' };
  if (spawnSync(process.execPath, args, { stdio: 'inherit', env }).status !== 0)
    process.exitCode = 1;
}
if (!hasRun) {
  console.error(`No test in ${paths.join(', ')} has snapshots. Pass a test file or a folder.`);
  process.exitCode = 1;
}
