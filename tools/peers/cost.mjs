// Measures a program's CPU time and memory, including start-up, with GNU time.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

/** GNU time's exit code after SIGKILL, which the kernel sends at the limit of CPU time. */
const KILLED = 137;

// NODE_EXTRA_CA_CERTS triples the start-up time of Node.js, which would distort the ratios.
const { NODE_EXTRA_CA_CERTS: _, NODE_OPTIONS: __, CI: ___, ...environment } = process.env;

export const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];
export const ratio = (number) => number.toFixed(number < 10 ? 2 : 0);
export const memory = (mebibytes) => `${Math.round(mebibytes).toLocaleString('en')} MiB`;

/**
 * Runs a command and returns its CPU seconds, peak memory and output, or null after
 * `limitS` CPU seconds. `codes` lists the accepted exit codes.
 */
export async function cost(command, { cwd, codes = [0], limitS = 600 }) {
  const args = ['-q', '-f', '\n%U %S %M', 'prlimit', `--cpu=${limitS}`, ...command];
  const child = spawn('time', args, { cwd, env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  const [user, system, kibibytes] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
  if (code === KILLED && user + system > limitS - 1) return null;
  if (!codes.includes(code))
    throw new Error(`${command.join(' ')} exited with code ${code}: ${stderr}`);
  return { seconds: user + system, mebibytes: kibibytes / 1024, stdout };
}

/** Calls `measure` `count` times in sequence, and returns the results. */
export async function rounds(count, measure) {
  const all = [];
  for (let round = 0; round < count; round += 1) all.push(await measure());
  return all;
}

/** Builds the command that runs the CLI of a built checkout. */
export const commandOf = (checkout, ...args) => [
  process.execPath,
  `${checkout}/bin/splitbrain.js`,
  ...args,
];
