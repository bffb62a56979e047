import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');
/** The folder for the programs that steps install. */
export const PROGRAMS = join(ROOT, '.cache/release/programs');

const NPM_ENV = {
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_update_notifier: 'false',
};

/** Runs a command with its output in `log`, and returns the lines. Throws if it fails. */
export async function runLogged(log, [program, ...args], env = {}) {
  const output = openSync(log, 'a');
  const child = spawn(program, args, {
    cwd: ROOT,
    env: { ...process.env, ...NPM_ENV, ...env },
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  const [status, signal] = await once(child, 'close');
  if (status !== 0)
    throw new Error(
      `\`${[program, ...args].join(' ')}\` ended with ${signal ?? `exit code ${status}`}`,
    );
  return readFileSync(log, 'utf8').trimEnd().split('\n');
}

/** Returns a step that runs a line of the shell. */
export function createShellStep(name, line) {
  return { name, run: async (log) => void (await runLogged(log, ['sh', '-c', line])) };
}

/** Lists the tracked and the new files that git's `pathspecs` select. */
export function listFiles(pathspecs) {
  const args = ['ls-files', '--cached', '--others', '--exclude-standard', '-z', '--', ...pathspecs];
  return execFileSync('git', args, { cwd: ROOT, encoding: 'utf8', maxBuffer: Infinity })
    .split('\0')
    .filter((file) => file !== '' && existsSync(join(ROOT, file)))
    .sort();
}
