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

/** A pass on other source is outdated: it proves nothing, but the step is the least urgent. */
function readResult({ folder, source }, name) {
  const file = `${locateStep(folder, name)}.result`;
  if (!existsSync(file)) return { name, status: 'not run', notes: [] };
  const result = JSON.parse(readFileSync(file, 'utf8'));
  return result.status === 'passed' && result.source !== source
    ? { ...result, status: 'outdated' }
    : result;
}

const locateStep = (folder, name) => join(folder, name.replaceAll('/', '-'));

/** A step returns `{ status, notes }` or nothing, and fails by throwing. */
async function runStep({ name, run }, { folder, source, print }) {
  const path = locateStep(folder, name);
  const startMs = performance.now();
  const result = { name, source, status: 'passed', notes: [] };
  print(`${name}: started`);
  try {
    Object.assign(result, await run(`${path}.log`));
  } catch (error) {
    Object.assign(result, { status: 'failed', notes: [error.message, `see ${path}.log`] });
  }
  print(`${name}: ${result.status} after ${Math.round((performance.now() - startMs) / 1000)} s`);
  writeFileSync(`${path}.new`, JSON.stringify(result, null, 2));
  renameSync(`${path}.new`, `${path}.result`);
}

/**
 * Runs the steps that have not passed on `source`, the outdated ones last, and saves each result in
 * `folder` at once. Up to `jobs` steps run together, except for those that set `runsAlone`.
 */
export async function runSteps(steps, options) {
  mkdirSync(options.folder, { recursive: true });
  const select = (...statuses) =>
    steps.filter(({ name }) => statuses.includes(readResult(options, name).status));
  const running = new Set();
  for (const step of [...select('failed', 'skipped', 'not run'), ...select('outdated')]) {
    while (running.size >= (step.runsAlone ? 1 : options.jobs)) await Promise.race(running);
    const ended = runStep(step, options).then(() => running.delete(ended));
    running.add(ended);
    if (step.runsAlone) await ended;
  }
  await Promise.all(running);
}

/** The exit code is 1 after a failure, and otherwise 2 if a step has not run on this source. */
export function summarize(steps, options) {
  const results = steps.map(({ name }) => readResult(options, name));
  const select = (wanted) => results.filter(({ status }) => status === wanted);
  const listGroups = (status, label) => {
    const groups = new Set(select(status).map(({ name }) => name.split('/')[0]));
    return groups.size > 0 ? [`${label}, wholly or in part: ${[...groups].join(', ')}`] : [];
  };
  const missing = [
    ...listGroups('outdated', 'passed only before the last change'),
    ...listGroups('not run', 'not run'),
  ];
  const lines = [
    ...results
      .filter(({ notes }) => notes.length > 0)
      .flatMap(({ name, status, notes }) => [
        `${name}: ${status}`,
        ...notes.map((note) => `  ${note}`),
      ]),
    ...missing,
    ['passed', 'failed', 'skipped', 'outdated', 'not run']
      .map((status) => `${select(status).length} ${status}`)
      .join(', '),
  ];
  return { lines, exitCode: select('failed').length > 0 ? 1 : missing.length > 0 ? 2 : 0 };
}
