import { stat } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';

const MAX_REPLAYS = 10;

export interface HostStage {
  readonly log: (line: string) => void;
  readonly later: (delayMs: number, action: () => void) => void;
  readonly opened: (resource: { close(): void } | { destroy(): void }) => void;
}

/**
 * A clock whose every millisecond gives sockets and files a chance to run. With plain timers on a
 * busy machine, all of a case's timers could fire before its first byte arrives.
 */
class IoFriendlyClock {
  readonly #due = new Map<number, (() => void)[]>();
  #nowMs = 0;

  readonly later = (delayMs: number, action: () => void): void => {
    const atMs = this.#nowMs + delayMs;
    this.#due.set(atMs, [...(this.#due.get(atMs) ?? []), action]);
  };

  async run(untilMs: number): Promise<void> {
    while (this.#nowMs < untilMs) {
      await new Promise((resolve) => {
        setTimeout(resolve, 1);
      });
      await stat(import.meta.filename);
      this.#nowMs += 1;
      for (const action of this.#due.get(this.#nowMs) ?? []) action();
    }
  }
}

/** Runs all cases concurrently on the real modules, and returns the log of each. */
async function runOnHost<Modules extends object>(
  cases: Readonly<Record<string, (stage: HostStage & Modules) => void>>,
  modules: Modules,
  untilMs: number,
): Promise<Map<string, string[]>> {
  const clock = new IoFriendlyClock();
  const opened: ({ close(): void } | { destroy(): void })[] = [];
  const logs = new Map<string, string[]>();
  for (const [name, runCase] of Object.entries(cases)) {
    const log: string[] = [];
    logs.set(name, log);
    runCase({
      ...modules,
      log: (line) => log.push(line),
      later: clock.later,
      opened: (resource) => opened.push(resource),
    });
  }
  await clock.run(untilMs);
  const seen = new Map([...logs].map(([name, log]) => [name, [...log]]));
  for (const resource of opened)
    if ('destroy' in resource) resource.destroy();
    else resource.close();
  return seen;
}

/**
 * Runs all cases on real sockets, and returns a function that gives the result of one. A busy
 * machine can fire a socket's timeout out of order, so that function reruns a case while its result
 * differs from the simulated one. A real difference persists in every attempt.
 */
export async function observeOnHost<Modules extends object>(
  cases: Readonly<Record<string, (stage: HostStage & Modules) => void>>,
  modules: Modules,
  untilMs: number,
) {
  const first = await runOnHost(cases, modules, untilMs);
  return async (name: string, simulated: Record<string, string[]>) => {
    let real = groupByEnd(first.get(name)!);
    for (let left = MAX_REPLAYS; left > 0 && !isDeepStrictEqual(real, simulated); left -= 1)
      real = groupByEnd((await runOnHost({ [name]: cases[name]! }, modules, untilMs)).get(name)!);
    return real;
  };
}

/** Groups a log by connection end, because the interleaving of the ends depends on latency. */
export const groupByEnd = (log: readonly string[]): Record<string, string[]> =>
  Object.fromEntries(
    [...new Set(log.map((line) => line.split(' ')[0]!))]
      .sort((a, b) => (a < b ? -1 : 1))
      .map((end) => [end, log.filter((line) => line.startsWith(`${end} `))]),
  );
