import { execFile } from 'node:child_process';
import { constants } from 'node:os';
import { dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import type { ServiceProcess } from '../../../../src/services/runtime/service-process.ts';
import { serviceWorld } from '../service-world.ts';

export interface ProgramResult {
  readonly lines: readonly string[];
  /** Null if the program was still running at its time limit. */
  readonly code: number | null;
}

const REAL_LIMIT_MS = 60_000;
const SIMULATED_LIMIT_US = 60_000_000;

/** Runs a file in its folder under the Node.js that runs the tests. */
function runReal(file: string): Promise<ProgramResult> {
  const options = {
    cwd: dirname(file),
    env: { TZ: 'UTC' },
    timeout: REAL_LIMIT_MS,
    killSignal: 'SIGKILL',
  } as const;
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [file], options, (_, stdout) => {
      const { exitCode, signalCode, killed } = child;
      const code = killed ? null : (exitCode ?? 128 + constants.signals[signalCode!]);
      resolve({ lines: stdout.split('\n').slice(0, -1), code });
    });
  });
}

/**
 * Runs a file as a service. Unsupported features and uncaught errors are returned for diagnosis.
 */
export async function runSimulated(
  file: string,
  project: string,
  guard: boolean,
): Promise<{ result: ProgramResult; unsupported: string[]; errors: Error[] }> {
  const started: ServiceProcess[] = [];
  const { simulation, log } = serviceWorld({
    project,
    guard,
    services: { one: { entry: file, cwd: dirname(file) } },
    onProcess: (_, process) => started.push(process),
  });
  await simulation.runAsync({ untilUs: SIMULATED_LIMIT_US, maxEvents: 100_000 });
  return {
    result: { lines: log.map((line) => line.replace(/^\S+ one /, '')), code: started[0]!.exitCode },
    unsupported: simulation.limits.unsupported.map(({ message }) => message),
    errors: simulation.failures.map(({ error }) => error),
  };
}

/**
 * On a busy machine, short real timers race with I/O: it may take several runs to see the usual
 * order.
 */
export async function runRealUntilEqual(
  file: string,
  expected: ProgramResult,
  maxRuns: number,
): Promise<ProgramResult> {
  let real = await runReal(file);
  for (let runs = 1; runs < maxRuns && !isDeepStrictEqual(real, expected); runs += 1)
    real = await runReal(file);
  return real;
}
