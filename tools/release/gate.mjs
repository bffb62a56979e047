// `.ci/run`. It starts before `npm ci`, so it and its imports use no package.
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { parseArgs, stripVTControlCharacters } from 'node:util';

import { isInstalled } from '../test/installed-packages.mjs';
import { ROOT, runLogged } from './command.mjs';
import { isReusable, NIGHTLY, readQuickTests, summarizeGate } from './gate-results.mjs';
import { createStepHasher, PRODUCT } from './inputs.mjs';
import { forgetChangedSteps, readResult, runStep } from './progress.mjs';
import { runTestFiles } from './test-batch.mjs';
import { listLongFiles } from './test-files.mjs';
import { describeTestInputs } from './test-steps.mjs';

const FOLDER = '.cache/gate';
const MAX_FAILURE_LINES = 40;
const QUICK_REPORTERS = '--reporter=default --reporter=./test/support/ci-reporter.ts';

const firstFailure = new AbortController();
const results = [];

const printHeading = (text) => console.log(`== ${text} (at ${Math.round(process.uptime())} s)`);

/**
 * Runs a shell command, unless an earlier one has failed. A failure stops the other commands, except
 * those that are `uninterruptible`. A command with `inputs` is not repeated while they stay the same.
 */
async function run(name, command, { inputs, uninterruptible, readOutput } = {}) {
  if (firstFailure.signal.aborted) return;
  const step = { name, inputs, settings: command };
  step.key = inputs && createStepHasher(ROOT)(step);
  if (inputs && isReusable(readResult(FOLDER, step))) {
    printHeading(`${name}: reused`);
    return;
  }
  step.run = async (log) => {
    const signal = uninterruptible ? undefined : firstFailure.signal;
    const error = await runLogged(log, ['sh', '-c', command], {}, signal).then(
      () => null,
      (thrown) => thrown,
    );
    if (signal?.aborted) return { status: 'not run' };
    const output = stripVTControlCharacters(readFileSync(log, 'utf8')).trimEnd();
    if (output !== '') console.log(output);
    const result = readOutput?.(output);
    if (error === null) return result;
    firstFailure.abort();
    const lines = output.split('\n');
    const failedTests = lines.filter((line) => /^ *FAIL /.test(line));
    const excerpt = failedTests.length > 0 ? failedTests : lines;
    return {
      ...result,
      status: 'failed',
      notes: [error.message, ...excerpt.slice(-MAX_FAILURE_LINES)],
    };
  };
  results.push(await runStep(step, { folder: FOLDER, print: printHeading }));
  if (inputs) forgetChangedSteps([step], createStepHasher(ROOT), { folder: FOLDER });
}

/** Repeats an installation once, because a download can fail. */
const install = (name, command) =>
  run(name, `${command} || { sleep 5 && ${command}; }`, { uninterruptible: true });

async function installPrograms() {
  await install('install PostgreSQL, MariaDB and Chromium', 'sh .ci/install-programs gate');
  await install('install Go', 'sh .ci/install-go .cache/release/programs');
}

async function checkAndTest() {
  await run('type check', 'npm run --silent typecheck');
  await run('format check', 'npm run --silent format:check');
  await run('lint:rest', 'npm run --silent lint:rest');
  await run('package', 'npx publint --strict');
  await run('quick tests', `sh .ci/quick-tests ${QUICK_REPORTERS}`, { readOutput: readQuickTests });
  // The command writes its files into the current folder.
  const enter = `rm -rf ${FOLDER}/nightly && mkdir ${FOLDER}/nightly && cd ${FOLDER}/nightly`;
  await run('nightly', `${enter} && node ../../../bin/splitbrain.js ${NIGHTLY}`, {
    inputs: [PRODUCT],
  });
}

async function runLongTests() {
  const hashStep = createStepHasher(ROOT);
  const steps = listLongFiles().map((file) => {
    const step = { name: file, file, ...describeTestInputs(file) };
    return { ...step, key: hashStep(step) };
  });
  // The source may have changed since the first build, and dist/ must belong to these keys.
  await run('build', 'npm run --silent build');
  if (firstFailure.signal.aborted) return;
  const pending = steps.filter((step) => !isReusable(readResult(FOLDER, step)));
  printHeading(`long and browser tests: ${pending.length} of ${steps.length} files`);
  const hasPassed = await runTestFiles(pending, {
    folder: FOLDER,
    signal: firstFailure.signal,
  });
  const files = steps.map((step) => ({
    ...readResult(FOLDER, step),
    isFile: true,
    isReused: !pending.includes(step),
  }));
  results.push(...files);
  if (!hasPassed && !files.some(({ status }) => status === 'failed'))
    results.push({ name: 'Vitest', status: 'failed', notes: ['see its error above'] });
  forgetChangedSteps(pending, createStepHasher(ROOT), { folder: FOLDER });
}

async function runGate() {
  // Installations mostly wait for the network and the disk, so they run beside the checks.
  const installations = [
    install('install test packages', 'npm run --silent setup'),
    installPrograms(),
  ];
  if (!isInstalled(ROOT)) await install('install', 'npm ci --ignore-scripts');
  await run('build', 'npm run --silent build');
  await Promise.all([
    ...installations,
    // The rules that need types use one processor for longer than all other checks.
    run('lint:src', 'npm run --silent lint:src', {
      inputs: [PRODUCT, ['eslint.config.js', 'tools/lint']],
    }),
    checkAndTest(),
  ]);
  if (!firstFailure.signal.aborted) await runLongTests();
}

const { values } = parseArgs({ options: { restart: { type: 'boolean' } } });
process.chdir(ROOT);
if (values.restart) rmSync(FOLDER, { recursive: true, force: true });
mkdirSync(FOLDER, { recursive: true });
delete process.env.SPLITBRAIN_SOAK_SEED;
Object.assign(process.env, {
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_update_notifier: 'false',
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.once(signal, () => {
    firstFailure.abort();
    process.kill(process.pid, signal);
  });

await runGate().catch((error) => {
  firstFailure.abort();
  results.push({ name: 'gate', status: 'failed', notes: [error.stack] });
});
const { lines, exitCode } = summarizeGate(results, process.uptime());
console.log(lines.join('\n'));
process.exitCode = exitCode;
