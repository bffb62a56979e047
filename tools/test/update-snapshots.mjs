// `npm run test:update [path...]`: regenerates the snapshots of the product's wording.
// Recordings of real servers and test/compat are not snapshots, so they never change.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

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

const tests = files.filter((file) => /\.(?:test|browser)\.ts$/.test(file) && hasSnapshots(file));
if (tests.length === 0) {
  console.error(`No test in ${paths.join(', ')} has snapshots. Pass a test file or a folder.`);
  process.exit(1);
}
const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'test/all.config.ts'];
// With CONFORMANCE=record, a test would overwrite its recording.
const env = { ...process.env, CONFORMANCE: undefined };
process.exitCode =
  spawnSync(process.execPath, [...vitest, ...tests, '--update'], { stdio: 'inherit', env })
    .status ?? 1;
