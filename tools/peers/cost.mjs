// Measures a program's CPU time and memory, including start-up, with GNU time.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

/** The exit code of `timeout` when the limit is reached. */
const TIMED_OUT = 124;

// NODE_EXTRA_CA_CERTS triples the start-up time of Node.js, which would distort the ratios.
const { NODE_EXTRA_CA_CERTS: _, NODE_OPTIONS: __, CI: ___, ...environment } = process.env;

export const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];
export const ratio = (number) => number.toFixed(number < 10 ? 2 : 0);
export const memory = (mebibytes) => `${Math.round(mebibytes).toLocaleString('en')} MiB`;

/**
 * Runs a command and returns its CPU seconds, peak memory and output, or null after
 * `limitS`. `codes` lists the accepted exit codes.
 */
export async function cost(command, { cwd, codes = [0], limitS = 600 }) {
  const args = ['-q', '-f', '\n%U %S %M', 'timeout', String(limitS), ...command];
  const child = spawn('time', args, { cwd, env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  if (code === TIMED_OUT) return null;
  if (!codes.includes(code))
    throw new Error(`${command.join(' ')} exited with code ${code}: ${stderr}`);
  const [user, system, kibibytes] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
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
