import hostChildProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { promisify } from 'node:util';

import { validate } from '../../node-internals/index.ts';
import type { Fork } from './fork.ts';
import { copyBuiltIn } from './with-overrides.ts';
import type { UnsupportedApis } from './unsupported-apis.ts';

type Later = (name: string, notify: () => void) => void;
type ExecCallback = (error: Error, stdout: string, stderr: string) => void;

const ENOENT = -2;

function createNotFoundError(syscall: string, path: string, spawnargs: readonly unknown[]): Error {
  const message = `${syscall} ${path} ENOENT`;
  const details = { errno: ENOENT, code: 'ENOENT', syscall: `${syscall} ${path}`, path, spawnargs };
  return Object.assign(new Error(message), details);
}

function toArguments(callArgs: unknown): readonly unknown[] {
  return Array.isArray(callArgs) ? callArgs : [];
}

/**
 * Creates a `child_process` module for a machine with no other programs installed: every spawn
 * fails with ENOENT. Only `fork` starts a process.
 */
export function createChildProcessModule(
  later: Later,
  refusals: UnsupportedApis,
  fork: Fork,
): typeof hostChildProcess {
  const report = (api: string, file: string, args: readonly unknown[]): Error => {
    const error = createNotFoundError(api.endsWith('Sync') ? 'spawnSync' : 'spawn', file, args);
    // The arguments are omitted because they may differ in every call and may contain secrets.
    const program = args[0] === '-c' ? String(args[1]).trim().split(/\s/)[0]! : file;
    refusals.reportProgram(api, program, error);
    return error;
  };
  const start = (api: string, file: string, ...rest: unknown[]): EventEmitter => {
    const callArgs = toArguments(rest[0]);
    const error = report(api, file, callArgs);
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
    const child = Object.assign(new EventEmitter(), {
      stdin,
      stdout,
      stderr,
      stdio: [stdin, stdout, stderr],
      pid: undefined,
      exitCode: null,
      signalCode: null,
      killed: false,
      connected: false,
      spawnfile: file,
      spawnargs: [file, ...callArgs],
      kill: () => false,
      ref: () => undefined,
      unref: () => undefined,
    });
    later('spawn', () => {
      stdin.destroy();
      for (const output of [stdout, stderr]) output.resume().end();
      child.emit('error', error);
      child.emit('close', ENOENT, null);
    });
    return child;
  };
  const run = (api: string, file: string, ...rest: unknown[]): EventEmitter => {
    const callback = rest.findLast((one) => typeof one === 'function') as ExecCallback | undefined;
    const child = start(api, file, ...rest);
    return child.on('error', (error: Error) => callback?.(error, '', ''));
  };
  const execFile = (file: string, ...rest: unknown[]): EventEmitter =>
    run('execFile', file, ...rest);
  const exec = (command: string, ...rest: unknown[]): EventEmitter =>
    run('exec', '/bin/sh', ['-c', command], ...rest);
  for (const call of [exec, execFile])
    Object.defineProperty(call, promisify.custom, {
      value: (...callArgs: [string, ...unknown[]]) =>
        new Promise((_, reject) => {
          call(...callArgs, reject);
        }),
    });
  const spawnSync = (file: string, callArgs: unknown = []): object => ({
    error: report('spawnSync', file, toArguments(callArgs)),
    status: null,
    signal: null,
    output: null,
    pid: 0,
    stdout: null,
    stderr: null,
  });
  return copyBuiltIn('child_process', hostChildProcess, {
    spawn: (file: string, ...rest: unknown[]) => start('spawn', file, ...rest),
    fork: (script: string | URL, ...rest: unknown[]) => {
      if (rest[0] != null && typeof rest[0] !== 'object') validate('Array', rest[0], 'args');
      const options = rest.find((one) => one != null && !Array.isArray(one)) ?? {};
      return fork(script, toArguments(rest[0]), options).child;
    },
    execFile,
    exec,
    spawnSync,
    execFileSync: (file: string, callArgs?: unknown) => {
      throw report('execFileSync', file, toArguments(callArgs));
    },
    execSync: (command: string) => {
      throw report('execSync', '/bin/sh', ['-c', command]);
    },
  });
}
