// Measures the speed and the memory of the systematic search. See README.md.
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';

import { InvalidArgumentError, program } from 'commander';

import { buildSimulator } from '../mutants/build.mjs';

const HERE = import.meta.dirname;
const ROOT = join(HERE, '../..');
const SCENARIO = join(HERE, 'transfer.yaml');

function parseCount(text) {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Expected an integer of 0 or more.');
  return Number(text);
}

/** Each measurement has its own process, so that none inherits compiled code. */
function runNode(...args) {
  const { status, stdout, stderr, output } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  if (status !== 0) program.error(`error: node ${args.join(' ')} exited with ${status}\n${stderr}`);
  return { result: JSON.parse(stdout), cpuSeconds: Number(output[3]) };
}

const getRate = ({ runs, cpuSeconds }) => runs / cpuSeconds;

function formatRate(label, measured) {
  return `${label}: ${measured.runs} runs in ${measured.cpuSeconds.toFixed(1)} CPU s, ${getRate(measured).toFixed(0)} per CPU s`;
}

function compareSpeed({ checkout, seconds }) {
  const { result, cpuSeconds } = runNode(
    `--import=${import.meta.resolve('./report-cpu.mjs')}`,
    join(ROOT, 'bin/splitbrain.js'),
    'fuzz',
    SCENARIO,
    ...`--strategy systematic --time ${seconds}s -j 1 --no-shrink --no-state --json`.split(' '),
  );
  const search = { runs: result.ran[0].runs, cpuSeconds };
  console.log(formatRate('Systematic search', search));
  const { result: passes } = runNode(
    join(HERE, 'plain-enumerator.mjs'),
    resolve(checkout),
    SCENARIO,
    cpuSeconds,
  );
  for (const [label, plain] of [
    ['one pass', passes[0]],
    ['equal time', passes.at(-1)],
  ]) {
    const ratio = (getRate(search) / getRate(plain)).toFixed(2);
    console.log(`${formatRate(`Plain enumerator, ${label}`, plain)}. Ratio: ${ratio}`);
  }
}

async function measureHeap({ heapRuns }) {
  const { path } = await buildSimulator(ROOT);
  const { result } = runNode(
    '--expose-gc',
    join(HERE, 'retained-heap.mjs'),
    path,
    SCENARIO,
    heapRuns,
  );
  for (const { runs, bytes } of result)
    console.log(`Retained after ${runs} runs: ${(bytes / 1e6).toFixed(1)} MB`);
}

const options = program
  .option('--checkout <folder>', 'the built checkout that the plain enumerator uses', ROOT)
  .option('--seconds <n>', 'the duration of the search, or 0 to skip it', parseCount, 30)
  .option(
    '--heap-runs <n>',
    'measure the heap after n and 10 n runs, or 0 to skip it',
    parseCount,
    5000,
  )
  .parse()
  .opts();
if (options.seconds > 0) compareSpeed(options);
if (options.heapRuns > 0) await measureHeap(options);
