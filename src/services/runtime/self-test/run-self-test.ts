// Overview: Runs a small program as a simulated service, to detect a Node.js release whose
// internals splitbrain does not support.

import { spawnSync } from 'node:child_process';

import { isTestedRelease, NEWEST_TESTED_RELEASES } from '../../node-internals/index.ts';
import { AmbientGuard, type NodeHost } from '../../../sim/index.ts';
import { workerPath } from '../../../util/index.ts';

/** Must be below the watchdog's limit for one event. */
const TIMEOUT_MS = 25_000;
const PRELOAD_FLAG = /^(?:-r|--require|--import)(?:=|$)/;
// Read before any run: simulated code sees other values.
const { env, execArgv, execPath, version } = process;

/**
 * The result of the self-test in this thread: why it failed, null if it passed, undefined if it has
 * not run.
 */
let knownFailure: string | null | undefined;

/**
 * Runs a service that is known to be correct, in a child process because runs cannot be nested.
 * Returns why it failed, or null if it passed.
 */
export function runSelfTest(): string | null {
  if (knownFailure !== undefined) return knownFailure;
  // A preloaded script may be what breaks Node's library.
  const preloads = execArgv.filter(
    (arg, index) =>
      PRELOAD_FLAG.test(arg) || /^(?:-r|--require|--import)$/.test(execArgv[index - 1] ?? ''),
  );
  const args = [...preloads, workerPath('self-test')];
  const { status, signal, stdout, error } = AmbientGuard.runUnguarded(() =>
    spawnSync(execPath, args, { env, encoding: 'utf8', timeout: TIMEOUT_MS }),
  );
  if (error !== undefined) knownFailure = `it did not finish: ${error.message}`;
  else if (status === 0) knownFailure = null;
  else
    knownFailure =
      stdout.trim() || `its process terminated with ${signal ?? `exit code ${status}`}`;
  return knownFailure;
}

/**
 * Disables the self-test inside its own child process, so that a failure there does not start
 * another one.
 */
export function skipSelfTest(): void {
  knownFailure = null;
}

export function describeSelfTestFailure(failure: string): string {
  return (
    `splitbrain cannot run services on Node.js ${version}: its own self-test fails (${failure}). ` +
    `Update splitbrain, or use a tested release: up to ${NEWEST_TESTED_RELEASES.join(', ')}.`
  );
}

/**
 * Call when a process fails. On an untested release whose self-test also fails, this makes the run
 * inconclusive.
 */
export function checkRuntimeAfterFailure(host: NodeHost): void {
  const { limits } = host.simulation;
  if (isTestedRelease(version) || limits.unsupported.length > 0) return;
  const failure = runSelfTest();
  if (failure !== null)
    limits.reject({
      node: host.name,
      feature: `Node.js ${version}`,
      message: describeSelfTestFailure(failure),
    });
}
