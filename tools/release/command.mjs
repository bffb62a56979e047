import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');
/** The folder for the programs that steps install. */
export const PROGRAMS = join(ROOT, '.cache/release/programs');

/** Lets tests find what `.ci/install-go` installs. */
export const GO_ENV = {
  PATH: [process.env.PATH, join(PROGRAMS, 'go/bin')].join(delimiter),
  GOCACHE: join(PROGRAMS, 'go-cache'),
  SPLITBRAIN_TEST_GOPATH: join(PROGRAMS, 'go-libraries/usr/share/gocode'),
};

/**
 * Runs a command with its output in `log`, and returns the lines. Throws if it fails.
 * Without a `log`, it prints the output. `abortSignal` ends the command and its child processes.
 */
export async function runLogged(log, [program, ...args], env = {}, abortSignal = undefined) {
  const output = log === null ? 'inherit' : openSync(log, 'w');
  const child = spawn(program, args, {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ['ignore', output, output],
    detached: abortSignal !== undefined,
  });
  if (log !== null) closeSync(output);
  const killGroup = () => process.kill(-child.pid);
  abortSignal?.addEventListener('abort', killGroup);
  child.on('exit', () => abortSignal?.removeEventListener('abort', killGroup));
  const [status, signal] = await once(child, 'close');
  if (status !== 0)
    throw new Error(
      `\`${[program, ...args].join(' ')}\` ended with ${signal ?? `exit code ${status}`}`,
    );
  return log === null ? [] : readFileSync(log, 'utf8').trimEnd().split('\n');
}

export function runScript(log, script, ...args) {
  return runLogged(log, ['npm', 'run', '--silent', script, '--', ...args]);
}

/** Installs the real servers that tests compare with, and Go. */
export function installTestPrograms() {
  execFileSync('sh', ['.ci/install-programs', 'soak'], { cwd: ROOT, stdio: 'inherit' });
  execFileSync('sh', ['.ci/install-go', PROGRAMS], { cwd: ROOT, stdio: 'inherit' });
}
