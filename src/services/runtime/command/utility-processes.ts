import type * as nodeFs from 'node:fs';
import type * as nodeNet from 'node:net';
import type * as nodeTimers from 'node:timers';

import type { ServiceStart } from '../service-process.ts';
import type { UtilityStep } from './command-plan.ts';

type Load = (name: string) => unknown;

const RETRY_MS = 250;
const ATTEMPT_MS = 3_000;

/** Returns the process that does the work of a utility. */
export function createUtilityStart(step: UtilityStep): ServiceStart {
  return {
    entry: `/usr/bin/${step.kind}`,
    main: (load) => {
      const own = load('process') as NodeJS.Process;
      const end = (problem?: string): void => {
        if (problem !== undefined) own.stderr.write(`${problem}\n`);
        own.exit(problem === undefined ? 0 : 1);
      };
      if (step.kind === 'connect') connect(step, load, end);
      else end(makeDirectories(step, load));
    },
  };
}

function makeDirectories(
  { paths, isRecursive }: Extract<UtilityStep, { kind: 'mkdir' }>,
  load: Load,
): string | undefined {
  try {
    for (const path of paths)
      (load('fs') as typeof nodeFs).mkdirSync(path, { recursive: isRecursive });
    return undefined;
  } catch (error) {
    return `mkdir: ${(error as Error).message}`;
  }
}

function connect(
  { host, port, timeoutMs }: Extract<UtilityStep, { kind: 'connect' }>,
  load: Load,
  end: (problem?: string) => void,
): void {
  const timers = load('timers') as typeof nodeTimers;
  const giveUp = (): void => {
    end(`${host}:${port} does not accept connections`);
  };
  const attempt = (): void => {
    const socket = (load('net') as typeof nodeNet).connect({ host, port, timeout: ATTEMPT_MS });
    socket.on('connect', () => {
      end();
    });
    socket.on('timeout', () => socket.destroy(new Error('timeout')));
    socket.on('error', () => {
      if (timeoutMs === 0) giveUp();
      else timers.setTimeout(attempt, RETRY_MS);
    });
  };
  if (timeoutMs !== null && timeoutMs > 0) timers.setTimeout(giveUp, timeoutMs);
  attempt();
}
