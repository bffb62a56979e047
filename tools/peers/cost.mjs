// What a program costs, start-up included, as GNU time tells it (Debian's package `time`).
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';

/** Of `timeout`. */
const TIMED_OUT = 124;

// With the first Node reads certificates at every start, which takes twice as long as the start itself and would flatter us.
const { NODE_EXTRA_CA_CERTS: _, NODE_OPTIONS: __, CI: ___, ...environment } = process.env;

export const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];
export const ratio = (number) => number.toFixed(number < 10 ? 2 : 0);
export const memory = (mebibytes) => `${Math.round(mebibytes).toLocaleString('en')} MiB`;

/**
 * Processor seconds, peak memory and output of a command that is run `times` times; null when it has not ended within `limitS`.
 * `codes`: what it may end with.
 */
export async function cost(command, { cwd, codes = [0], limitS = 600, times = 1 }) {
  const repeated = [
    'sh',
    '-c',
    `for _ in $(seq ${times}); do "$@" || exit; done`,
    'sh',
    ...command,
  ];
  const args = ['-q', '-f', '\n%U %S %M', 'timeout', String(limitS), ...repeated];
  const child = spawn('time', args, { cwd, env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  if (code === TIMED_OUT) return null;
  if (!codes.includes(code)) throw new Error(`${command.join(' ')} ended with ${code}: ${stderr}`);
  const [user, system, kibibytes] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
  return { seconds: (user + system) / times, mebibytes: kibibytes / 1024, stdout };
}

/** What `measure` gives, so many times one after the other. */
export async function rounds(count, measure) {
  const all = [];
  for (let round = 0; round < count; round += 1) all.push(await measure());
  return all;
}

/** The command line of a built checkout. */
export const commandOf = (checkout, ...args) => [
  process.execPath,
  `${checkout}/bin/splitbrain.js`,
  ...args,
];
