import { stat } from 'node:fs/promises';

/** How late a timer may be for stories whose sockets have timeouts of their own. */
const LATE_MS = 10;
const ATTEMPTS = 10;

export interface HostStage {
  readonly log: (line: string) => void;
  readonly later: (delayMs: number, action: () => void) => void;
  readonly opened: (what: { close(): void } | { destroy(): void }) => void;
}

/**
 * Milliseconds in each of which sockets and files had their turn, however busy the machine is:
 * with plain timers, those of a story would all be due before its first byte has arrived.
 */
class PatientClock {
  readonly #due = new Map<number, (() => void)[]>();
  #nowMs = 0;

  readonly later = (delayMs: number, action: () => void): void => {
    const atMs = this.#nowMs + delayMs;
    this.#due.set(atMs, [...(this.#due.get(atMs) ?? []), action]);
  };

  /** The latest that a millisecond was. */
  async run(untilMs: number): Promise<number> {
    let latestMs = 0;
    while (this.#nowMs < untilMs) {
      const beganMs = performance.now();
      await new Promise((resolve) => {
        setTimeout(resolve, 1);
      });
      await stat(import.meta.filename);
      latestMs = Math.max(latestMs, performance.now() - beganMs);
      this.#nowMs += 1;
      for (const action of this.#due.get(this.#nowMs) ?? []) action();
    }
    return latestMs;
  }
}

/** What each story saw on the modules of this Node, all played at once; again while the machine is too busy for it. */
export async function playOnHost<Modules extends object>(
  stories: Readonly<Record<string, (stage: HostStage & Modules) => void>>,
  modules: Modules,
  untilMs: number,
): Promise<Map<string, string[]>> {
  for (let left = ATTEMPTS; ; left -= 1) {
    const clock = new PatientClock();
    const opened: ({ close(): void } | { destroy(): void })[] = [];
    const logs = new Map<string, string[]>();
    for (const [name, story] of Object.entries(stories)) {
      const log: string[] = [];
      logs.set(name, log);
      story({
        ...modules,
        log: (line) => log.push(line),
        later: clock.later,
        opened: (what) => opened.push(what),
      });
    }
    const latestMs = await clock.run(untilMs);
    const seen = new Map([...logs].map(([name, log]) => [name, [...log]]));
    for (const what of opened)
      if ('destroy' in what) what.destroy();
      else what.close();
    if (latestMs < LATE_MS || left === 1) return seen;
  }
}

/** What each end saw: how the ends interleave is a matter of latency. */
export const endsOf = (log: readonly string[]): Record<string, string[]> =>
  Object.fromEntries(
    [...new Set(log.map((line) => line.split(' ')[0]!))]
      .sort((a, b) => (a < b ? -1 : 1))
      .map((end) => [end, log.filter((line) => line.startsWith(`${end} `))]),
  );
