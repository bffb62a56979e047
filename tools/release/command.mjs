import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');
/** The folder for the programs that steps install. */
export const PROGRAMS = join(ROOT, '.cache/release/programs');

/** Runs a command with its output in `log`, and returns the lines. Throws if it fails. */
export async function runLogged(log, [program, ...args], env = {}) {
  const output = openSync(log, 'w');
  const child = spawn(program, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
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

export function runScript(log, script, ...args) {
  return runLogged(log, ['npm', 'run', '--silent', script, '--', ...args]);
}

/** Installs the real servers that tests compare with. */
export function installTestPrograms() {
  execFileSync('sh', ['.ci/install-programs', 'soak'], { cwd: ROOT, stdio: 'inherit' });
}
