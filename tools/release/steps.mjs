// Runs the steps of the gate and of the release check, and sums up their results.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

import { NoBinaryError } from '../test/node-binaries.mjs';

const MAX_LOG_LINES = 80;
const MAX_SLOW_FILES = 40;

const sum = (items, read) => items.reduce((total, item) => total + (read(item) ?? 0), 0);

/**
 * `run` gets the path of its log. It fails by throwing, and may return a `status`, `notes`, and the
 * `files` of ci-reporter.ts. The status `missed` is a known miss of a bug or of the right verdict.
 */
async function runStep({ name, run }, folder, print = console.log) {
  const log = join(folder, `${name.replaceAll(/[/ ]/g, '-')}.log`);
  const startMs = performance.now();
  const result = { name, status: 'passed', notes: [], files: [] };
  mkdirSync(folder, { recursive: true });
  writeFileSync(log, '');
  try {
    Object.assign(result, await run(log));
  } catch (error) {
    result.status = error instanceof NoBinaryError ? 'skipped' : 'failed';
    result.notes = [error.message];
  }
  const seconds = Math.round((performance.now() - startMs) / 1000);
  print(`== ${name}: ${result.status} after ${seconds} s (at ${Math.round(process.uptime())} s)`);
  if (result.status !== 'failed') return result;
  const lines = stripVTControlCharacters(readFileSync(log, 'utf8')).trimEnd().split('\n');
  print(lines.slice(-MAX_LOG_LINES).join('\n'));
  return { ...result, notes: [...result.notes, `see ${log}`] };
}

/** Up to `jobs` steps run together, except for those that set `runsAlone`. */
export async function runSteps(steps, { folder, jobs, print }) {
  const results = [];
  const running = new Set();
  for (const step of steps) {
    while (running.size >= (step.runsAlone ? 1 : jobs)) await Promise.race(running);
    const ended = runStep(step, folder, print).then((result) => {
      results.push(result);
      running.delete(ended);
    });
    running.add(ended);
    if (step.runsAlone) await ended;
  }
  await Promise.all(running);
  return results;
}

function describeSlowFiles(files) {
  const measured = files.filter(({ work }) => work !== undefined);
  if (measured.length === 0) return [];
  const format = (cells, last) => `${cells.map((one) => `${one}`.padStart(10)).join('')}  ${last}`;
  return [
    `== ${measured.length} test files took ${Math.round(sum(measured, (one) => one.cpuSeconds))} s of CPU time. The slowest:`,
    format(['seconds', ...Object.keys(measured[0].work)], 'file'),
    ...measured
      .toSorted((a, b) => b.cpuSeconds - a.cpuSeconds)
      .slice(0, MAX_SLOW_FILES)
      .map(({ file, cpuSeconds, work }) =>
        format([cpuSeconds.toFixed(1), ...Object.values(work)], file),
      ),
  ];
}

function describeStep({ name, status, notes, files }) {
  const details = [
    ...files.flatMap(({ file, skips, failures }) => [
      ...[...Map.groupBy(skips, String)].map(
        ([reason, all]) => `skipped ${all.length} in ${file}: ${reason}`,
      ),
      ...failures.map((failure) => `FAIL ${file}: ${failure}`),
    ]),
    ...notes,
  ];
  if (status === 'passed' && details.length === 0) return [];
  return [`== ${name}: ${status}`, ...details.map((line) => `  ${line}`)];
}

/** A step without test files counts as one test. */
function countTests({ status, files }) {
  if (files.length === 0)
    return { [['passed', 'failed'].includes(status) ? status : 'skipped']: 1 };
  return {
    passed: sum(files, (file) => file.passed),
    // An unhandled error fails Vitest, but no test.
    failed: sum(files, (file) => file.failures.length) || Number(status === 'failed'),
    skipped: sum(files, (file) => file.skips.length),
  };
}

/** The exit code is 1 after a failure, and otherwise 2 if a step was skipped or inconclusive. */
export function summarize(results, seconds) {
  const select = (...statuses) => results.filter(({ status }) => statuses.includes(status));
  const totals = ['passed', 'failed', 'skipped'].map(
    (state) => `${sum(results, (result) => countTests(result)[state])} ${state}`,
  );
  const lines = [
    ...describeSlowFiles(results.flatMap(({ files }) => files)),
    ...[...select('passed', 'missed', 'inconclusive', 'skipped'), ...select('failed')].flatMap(
      describeStep,
    ),
    `This run took ${Math.round(seconds)} s.`,
    totals.join(', '),
  ];
  if (select('failed').length > 0) return { lines, exitCode: 1 };
  return { lines, exitCode: select('inconclusive', 'skipped').length > 0 ? 2 : 0 };
}

export function printSummary(results) {
  const { lines, exitCode } = summarize(results, process.uptime());
  console.log(lines.join('\n'));
  process.exitCode = exitCode;
}
