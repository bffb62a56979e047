// `npm run bench -- races`. See benchmarks/races/README.md.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';

import { describeLostFind, findKnownFailure, FINDS } from './finds.mjs';
import { installPackages } from './install.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const RACES = join('benchmarks', 'races');
const SUFFIX = '.sim.mjs';
/** The folder of the files that export each variant. */
const FOLDERS = { buggy: 'bugs', fixed: 'bugs', correct: 'correct' };

function parseCount(value) {
  if (!/^[1-9]\d*$/.test(value)) throw new InvalidArgumentError('Expected a whole number above 0.');
  return Number(value);
}

const program = new Command('npm run bench -- races')
  .description('Measures which races `splitbrain fuzz` finds, and what it reports on correct code.')
  .argument('[names...]', 'services, or the beginnings of their names (default: all)')
  .addOption(new Option('--only <variant>', 'run only this variant').choices(Object.keys(FOLDERS)))
  .option('--runs <n>', 'runs in each campaign', parseCount, 100)
  .option('--strategy <name>', 'the strategy of each campaign', 'auto')
  .option('--search', 'measure the search: do not try the last failing run of a bug first')
  .option('--jobs <n>', 'campaigns to run at the same time', parseCount, 1)
  .option('--json <file>', 'also write the results to this file')
  .parse();
const options = program.opts();

function selectCampaigns(prefixes) {
  const all = (options.only ? [options.only] : Object.keys(FOLDERS)).flatMap((variant) =>
    readdirSync(join(ROOT, RACES, FOLDERS[variant]))
      .filter((file) => file.endsWith(SUFFIX))
      .sort()
      .map((file) => ({ name: file.slice(0, -SUFFIX.length), variant })),
  );
  const unknown = prefixes.find((prefix) => !all.some(({ name }) => name.startsWith(prefix)));
  if (unknown !== undefined) {
    const names = [...new Set(all.map(({ name }) => name))].join(', ');
    program.error(`error: no service is named ${unknown}. The services are: ${names}`);
  }
  const isSelected = ({ name }) => prefixes.some((prefix) => name.startsWith(prefix));
  return prefixes.length === 0 ? all : all.filter(isSelected);
}

/** Adds up the output of the shell's `times`, which has values such as `1m2.5s`. */
function parseCpuSeconds(times) {
  const values = [...times.matchAll(/(\d+)m([\d.]+)s/g)];
  const total = values.reduce((sum, [, minutes, seconds]) => sum + 60 * minutes + +seconds, 0);
  return Number(total.toFixed(1));
}

async function measure(campaign) {
  const search = ['--seeds', String(options.runs), '--strategy', options.strategy];
  if (campaign.variant !== 'buggy') return fuzz(campaign, search);
  const known = FINDS[campaign.name];
  if (known && !options.search) {
    const repeated = await fuzz(campaign, [
      '--seeds',
      `@${writeRunList(campaign.name, known.run)}`,
    ]);
    if (findKnownFailure(repeated)) return repeated;
  }
  const first = await fuzz(campaign, [...search, '--bail']);
  // The failure of another property may come before that of the bug.
  return known && first.firstFailure && !findKnownFailure(first) ? fuzz(campaign, search) : first;
}

/** `--seeds` takes the name of a run only from a file. */
function writeRunList(name, run) {
  const folder = join(ROOT, '.cache', 'races');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), `${run}\n`);
  return join(folder, name);
}

async function fuzz({ name, variant }, search) {
  const command = [
    ...[process.execPath, join('bin', 'splitbrain.js'), 'fuzz'],
    `${join(RACES, FOLDERS[variant], name)}${SUFFIX}:${variant}`,
    ...[...search, '--workers', '0', '--progress', 'none'],
    ...['--no-shrink', '--no-files', '--no-state', '--json'],
  ];
  const child = spawn('sh', ['-c', '"$@" 3>&-; times >&3', 'sh', ...command], {
    cwd: ROOT,
    // In CI, fuzz would run every seed twice.
    env: { ...process.env, CI: '', GITHUB_ACTIONS: '' },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const [stdout, stderr, times] = await Promise.all(child.stdio.slice(1).map((pipe) => text(pipe)));
  const cpuSeconds = parseCpuSeconds(times);
  const report = stdout.startsWith('{') ? JSON.parse(stdout) : {};
  if (report.buckets === undefined) {
    const reasons = [`${stderr}${stdout}`.trim()];
    return { name, variant, verdict: 'error', runs: 0, cpuSeconds, reasons, buckets: [] };
  }
  const { verdict, seeds: runs, failed, reasons, buckets, notes, coverage } = report;
  // `--bail` ends a campaign with its first failing run.
  const firstFailure = search.includes('--bail') && failed > 0 ? runs : undefined;
  const { experiments } = coverage;
  return {
    name,
    variant,
    verdict,
    runs,
    firstFailure,
    cpuSeconds,
    reasons,
    buckets,
    notes,
    experiments,
  };
}

function formatCells({ name, variant, verdict, runs, firstFailure, cpuSeconds, reasons, buckets }) {
  const outcome = firstFailure ? `failed in run ${firstFailure}` : `${verdict} (runs: ${runs})`;
  const failures = buckets.map(
    ({ property, count, seed, sentence }) => `${property} (${count}, seed ${seed}): ${sentence}`,
  );
  const details = (failures.length > 0 ? failures : reasons).join('; ').replace(/\s+/g, ' ');
  return [name, variant, outcome, `${cpuSeconds} s`, details];
}

function printTable(results) {
  const header = ['Service', 'Variant', 'Result', 'CPU time', 'Failures'];
  console.log('');
  for (const cells of [header, header.map(() => '---'), ...results.map(formatCells)])
    console.log(`| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`);
}

const campaigns = selectCampaigns(program.args);
if (!existsSync(join(ROOT, 'dist')))
  program.error('error: splitbrain is not built. Run `npm run build` first.');
installPackages();

const results = [];
const pending = campaigns.entries();
async function work() {
  for (const [index, campaign] of pending) {
    results[index] = await measure(campaign);
    console.log(formatCells(results[index]).join('  '));
    if (options.json === undefined) continue;
    const json = JSON.stringify({ runs: options.runs, results: results.filter(Boolean) }, null, 2);
    writeFileSync(options.json, `${json}\n`);
  }
}
await Promise.all(Array.from({ length: options.jobs }, work));
printTable(results);

const lost = results.flatMap((one) => (one.variant === 'buggy' && describeLostFind(one)) || []);
for (const message of lost) console.error(`error: ${message}`);
if (lost.length > 0 || results.some(({ verdict }) => verdict === 'error')) process.exitCode = 1;
