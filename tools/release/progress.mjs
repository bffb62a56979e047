// Runs steps, stores their results, and sums them up.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { NoBinaryError } from '../test/node-binaries.mjs';

/** These need no further run. `missed` is a known miss of a bug or of the right verdict. */
const SETTLED = ['passed', 'missed'];
const UNFINISHED = ['inconclusive', 'skipped', 'outdated', 'not run'];

const locateStep = (folder, name) => join(folder, name.replaceAll('/', '-'));

/** A result for other inputs is outdated: it proves nothing. */
export function readResult(folder, { name, key }) {
  const file = `${locateStep(folder, name)}.result`;
  if (!existsSync(file)) return { name, status: 'not run', notes: [] };
  const result = JSON.parse(readFileSync(file, 'utf8'));
  return SETTLED.includes(result.status) && result.key !== key
    ? { name, status: 'outdated', notes: [] }
    : result;
}

export function forgetResults(steps, { folder }) {
  for (const { name } of steps) rmSync(`${locateStep(folder, name)}.result`, { force: true });
}

/** Forgets the steps whose inputs changed while they ran: they may have seen either version. */
export function forgetChangedSteps(steps, hashStep, options) {
  forgetResults(
    steps.filter((step) => hashStep(step) !== step.key),
    options,
  );
}

export function storeResult(folder, result) {
  const path = locateStep(folder, result.name);
  writeFileSync(`${path}.new`, JSON.stringify(result, null, 2));
  renameSync(`${path}.new`, `${path}.result`);
}

/** Lists the steps that have no result for their `key`, the outdated ones last. */
export function listPendingSteps(steps, { folder }) {
  const select = (...statuses) =>
    steps.filter((step) => statuses.includes(readResult(folder, step).status));
  return [...select('failed', 'inconclusive', 'skipped', 'not run'), ...select('outdated')];
}

/** A step returns `{ status, notes, tests }` or nothing. It fails if it throws, unless it lacks a program. */
export async function runStep({ name, key, run }, { folder, print }) {
  const path = locateStep(folder, name);
  const startMs = performance.now();
  const result = { name, key, status: 'passed', notes: [] };
  print(`${name}: started`);
  writeFileSync(`${path}.log`, '');
  try {
    Object.assign(result, await run(`${path}.log`));
  } catch (error) {
    result.status = error instanceof NoBinaryError ? 'skipped' : 'failed';
    result.notes = [error.message];
  }
  if (result.status === 'failed') result.notes.push(`see ${path}.log`);
  result.durationMs = Math.round(performance.now() - startMs);
  print(`${name}: ${result.status} after ${Math.round(result.durationMs / 1000)} s`);
  storeResult(folder, result);
  return result;
}

/**
 * Runs the pending steps, and saves each result in `folder` at once.
 * Up to `jobs` steps run together, except for those that set `runsAlone`.
 */
export async function runSteps(steps, options) {
  mkdirSync(options.folder, { recursive: true });
  const running = new Set();
  for (const step of listPendingSteps(steps, options)) {
    while (running.size >= (step.runsAlone ? 1 : options.jobs)) await Promise.race(running);
    const ended = runStep(step, options).then(() => running.delete(ended));
    running.add(ended);
    if (step.runsAlone) await ended;
  }
  await Promise.all(running);
}

function describeTotals(results, countsTests) {
  const sum = (read) => results.reduce((total, result) => total + (read(result) ?? 0), 0);
  const counts = ['passed', 'failed', 'skipped'].map(
    (status) => `${sum(({ tests }) => tests?.[status])} ${status}`,
  );
  return [
    `summed duration of the steps: ${Math.round(sum(({ durationMs }) => durationMs) / 1000)} s`,
    ...(countsTests ? [`tests: ${counts.join(', ')}`] : []),
  ];
}

/** The exit code is 1 after a failure, and otherwise 2 while a step is unfinished. */
export function summarize(steps, { folder, countsTests }) {
  const results = steps.map((step) => readResult(folder, step));
  const select = (...wanted) =>
    wanted.flatMap((one) => results.filter(({ status }) => status === one));
  const listGroups = (status) => {
    const groups = new Set(
      select(status).map(({ name }) => name.replace(/^((?:test\/)?[^/]+).*/, '$1')),
    );
    return groups.size > 0 ? [`${status}, wholly or in part: ${[...groups].join(', ')}`] : [];
  };
  const counts = [...SETTLED, 'failed', ...UNFINISHED].map(
    (status) => `${select(status).length} ${status}`,
  );
  const lines = [
    ...select(...SETTLED, 'inconclusive', 'skipped', 'failed')
      .filter(({ notes }) => notes.length > 0)
      .flatMap(({ name, status, notes }) => [
        `${name}: ${status}`,
        ...notes.map((note) => `  ${note}`),
      ]),
    ...['outdated', 'not run'].flatMap(listGroups),
    ...describeTotals(results, countsTests),
    `steps: ${counts.join(', ')}`,
  ];
  if (select('failed').length > 0) return { lines, exitCode: 1 };
  return { lines, exitCode: select(...UNFINISHED).length > 0 ? 2 : 0 };
}
