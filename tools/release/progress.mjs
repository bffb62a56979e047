import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Identifies the commit together with any uncommitted changes, and the release of Node.js. */
export function hashSource(root) {
  const git = (...args) =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity });
  const hash = createHash('sha256').update(
    process.version + git('rev-parse', 'HEAD^{tree}') + git('diff', '--binary', 'HEAD'),
  );
  for (const file of git('ls-files', '--others', '--exclude-standard', '-z')
    .split('\0')
    .filter(Boolean))
    hash.update(file).update(readFileSync(join(root, file)));
  return hash.digest('hex').slice(0, 12);
}

/**
 * Runs the selected steps that have not passed yet, and saves each result in `folder` at once.
 * A step returns `{ status, notes }` or nothing, and fails by throwing. Returns every step's result.
 */
export async function runSteps(steps, folder, isSelected, print) {
  mkdirSync(folder, { recursive: true });
  const file = join(folder, 'results.json');
  const results = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  for (const { name, run } of steps) {
    if (!isSelected(name) || results[name]?.status === 'passed') continue;
    const log = join(folder, `${name.replaceAll('/', '-')}.log`);
    const startMs = performance.now();
    print(`== ${name}`);
    try {
      results[name] = { status: 'passed', notes: [], ...(await run(log)) };
    } catch (error) {
      results[name] = { status: 'failed', notes: [error.message, `see ${log}`] };
    }
    print(`${results[name].status} after ${Math.round((performance.now() - startMs) / 1000)} s`);
    writeFileSync(`${file}.new`, JSON.stringify(results, null, 2));
    renameSync(`${file}.new`, file);
  }
  return steps.map(({ name }) => ({ name, status: 'not run', notes: [], ...results[name] }));
}

/** The exit code is 1 after a failure, and otherwise 2 if a step has not run. */
export function summarize(results) {
  const count = (wanted) => results.filter(({ status }) => status === wanted).length;
  const missing = new Set(
    results.filter(({ status }) => status === 'not run').map(({ name }) => name.split('/')[0]),
  );
  const lines = [
    ...results
      .filter(({ notes }) => notes.length > 0)
      .flatMap(({ name, status, notes }) => [
        `${name}: ${status}`,
        ...notes.map((note) => `  ${note}`),
      ]),
    ...(missing.size > 0 ? [`not run, or only in part: ${[...missing].join(', ')}`] : []),
    ['passed', 'failed', 'skipped', 'not run']
      .map((status) => `${count(status)} ${status}`)
      .join(', '),
  ];
  return { lines, exitCode: count('failed') > 0 ? 1 : missing.size > 0 ? 2 : 0 };
}
