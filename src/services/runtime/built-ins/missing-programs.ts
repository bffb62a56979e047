import hostChildProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { promisify } from 'node:util';

import { moduleWith } from './module-with.ts';
import type { Refusals } from './refusals.ts';

type Later = (name: string, tell: () => void) => void;
type Answer = (error: Error, stdout: string, stderr: string) => void;

const ENOENT = -2;

function missing(syscall: string, path: string, spawnargs: readonly unknown[]): Error {
  const message = `${syscall} ${path} ENOENT`;
  const told = { errno: ENOENT, code: 'ENOENT', syscall: `${syscall} ${path}`, path, spawnargs };
  return Object.assign(new Error(message), told);
}

function toArguments(given: unknown): readonly unknown[] {
  return Array.isArray(given) ? given : [];
}

/**
 * Creates a `child_process` module for a machine with no other programs installed: every spawn
 * fails with ENOENT.
 */
export function childProcesses(later: Later, refusals: Refusals): typeof hostChildProcess {
  const report = (api: string, file: string, args: readonly unknown[]): Error => {
    const error = missing(api.endsWith('Sync') ? 'spawnSync' : 'spawn', file, args);
    // The arguments are omitted because they may differ in every call and may contain secrets.
    const program = args[0] === '-c' ? String(args[1]).trim().split(/\s/)[0]! : file;
    refusals.reportProgram(api, program, error);
    return error;
  };
  const start = (api: string, file: string, ...rest: unknown[]): EventEmitter => {
    const given = toArguments(rest[0]);
    const error = report(api, file, given);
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
      spawnargs: [file, ...given],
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
    const answer = rest.findLast((one) => typeof one === 'function') as Answer | undefined;
    const child = start(api, file, ...rest);
    return child.on('error', (error: Error) => answer?.(error, '', ''));
  };
  const execFile = (file: string, ...rest: unknown[]): EventEmitter =>
    run('execFile', file, ...rest);
  const exec = (command: string, ...rest: unknown[]): EventEmitter =>
    run('exec', '/bin/sh', ['-c', command], ...rest);
  for (const call of [exec, execFile])
    Object.defineProperty(call, promisify.custom, {
      value: (...given: [string, ...unknown[]]) =>
        new Promise((_, reject) => {
          call(...given, reject);
        }),
    });
  const spawnSync = (file: string, given: unknown = []): object => ({
    error: report('spawnSync', file, toArguments(given)),
    status: null,
    signal: null,
    output: null,
    pid: 0,
    stdout: null,
    stderr: null,
  });
  return moduleWith(hostChildProcess, {
    spawn: (file: string, ...rest: unknown[]) => start('spawn', file, ...rest),
    fork: refusals.replace('child_process.fork'),
    execFile,
    exec,
    spawnSync,
    execFileSync: (file: string, given?: unknown) => {
      throw report('execFileSync', file, toArguments(given));
    },
    execSync: (command: string) => {
      throw report('execSync', '/bin/sh', ['-c', command]);
    },
  });
}
