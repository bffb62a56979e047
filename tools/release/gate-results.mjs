// Decides which stored results the gate reuses, and writes the end of its log.
const MAX_NOTES = 45;

/** The nightly command of docs/guides/ci.md. */
export const NIGHTLY = 'fuzz core --seeds 1..2000 --no-state --require-coverage --junit junit.xml';

const sum = (results, read) => results.reduce((total, result) => total + (read(result) ?? 0), 0);

/** A skipped test may depend on a program that has been installed since. */
export function isReusable({ status, tests }) {
  return status === 'passed' && !(tests?.skipped > 0);
}

/** Reads the lines of `ci-reporter.ts`, and Vitest's "Tests  1 failed | 12 passed | 2 skipped (15)". */
export function readQuickTests(output) {
  const lines = output.split('\n');
  const totals = lines.findLast((line) => /^ *Tests /.test(line)) ?? '';
  const count = (state) => Number(new RegExp(`(\\d+) ${state}`).exec(totals)?.[1] ?? 0);
  return {
    status: count('passed') > 0 ? 'passed' : 'failed',
    tests: { passed: count('passed'), failed: count('failed'), skipped: count('skipped') },
    notes: lines.filter((line) => /^(?:skipped \d+ in|slow:|not run:) /.test(line)),
  };
}

function describeCpuTimes(files) {
  const measured = files.filter(
    ({ isReused, cpuSeconds }) => !isReused && cpuSeconds !== undefined,
  );
  if (measured.length === 0) return [];
  return [
    `== CPU time of the long and browser files: ${Math.round(sum(measured, (one) => one.cpuSeconds))} s`,
    ...measured
      .toSorted((a, b) => a.cpuSeconds - b.cpuSeconds)
      .map(({ name, cpuSeconds }) => `${cpuSeconds.toFixed(1).padStart(6)} s  ${name}`),
  ];
}

/** `results` has those of the commands, and those of the long files, which set `isFile`. */
export function summarizeGate(results, seconds) {
  const files = results.filter(({ isFile }) => isFile);
  const commands = results.filter(({ isFile }) => !isFile);
  const failures = results.filter(({ status }) => status === 'failed');
  const unfinished = files.filter(({ status }) => ['not run', 'outdated'].includes(status));
  const failed = sum(failures, ({ tests }) => tests?.failed || 1) || unfinished.length;
  const count = (state) => sum(results, ({ tests }) => tests?.[state]);
  const lines = [
    ...describeCpuTimes(files),
    '== duration of the commands',
    ...commands
      .filter(({ durationMs }) => durationMs !== undefined)
      .map(
        ({ name, durationMs }) => `${String(Math.round(durationMs / 1000)).padStart(6)} s  ${name}`,
      ),
    '== not run, skipped or slow',
    'npm run soak (more seeds, Node.js releases, real servers, and the variants in tools/release/soak-variants.mjs)',
    'npm run release:check (other hosts, installers, CI templates, public bugs and the figures in the docs)',
    ...results.filter(({ status }) => status !== 'failed').flatMap(({ notes }) => notes),
    ...failures.flatMap(({ name, notes }) => [
      `== ${name}: FAILED`,
      ...notes.slice(0, MAX_NOTES).map((note) => `  ${note}`),
    ]),
    ...(unfinished.length > 0 ? [`${unfinished.length} files have no valid result.`] : []),
    files.length === 0
      ? 'The gate stopped before the long and browser tests.'
      : `Reused the results of ${files.filter(({ isReused }) => isReused).length} of ${files.length} long and browser files.`,
    `The gate took ${Math.round(seconds)} s.`,
    `${count('passed')} passed, ${failed} failed, ${count('skipped')} skipped`,
  ];
  return { lines, exitCode: failed > 0 ? 1 : 0 };
}
