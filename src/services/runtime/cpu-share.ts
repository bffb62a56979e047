/** Older measurements fade once this much real time has been measured. */
const WINDOW_MS = 2_000;
/** Bounds the wait for a service that is blocked and uses no CPU time at all. */
const MAX_SLOWDOWN = 10;
const MAX_INITIAL_SLOWDOWN = 3;

/** Captured at load time, because `process.cpuUsage` is replaced during a run. */
const cpuUsage = (
  (process as { threadCpuUsage?: () => NodeJS.CpuUsage }).threadCpuUsage ?? process.cpuUsage
).bind(process);

/** Returns the CPU time of this thread, or of the whole process before Node.js 23.9. */
export function readCpuMs(): number {
  const { user, system } = cpuUsage();
  return (user + system) / 1_000;
}

/** Measures how much real time this thread currently needs for a unit of CPU time. */
export class CpuShare {
  #cpuMs = 0;
  #realMs = 0;

  /** Starts from the thread's share since it began, within a bound because it may have been idle. */
  static measureSoFar(): CpuShare {
    const share = new CpuShare();
    const cpuMs = readCpuMs();
    share.add(cpuMs, Math.min(performance.now(), cpuMs * MAX_INITIAL_SLOWDOWN));
    return share;
  }

  add(cpuMs: number, realMs: number): void {
    const weight = Math.min(1, WINDOW_MS / (this.#realMs + realMs));
    this.#cpuMs = (this.#cpuMs + cpuMs) * weight;
    this.#realMs = (this.#realMs + realMs) * weight;
  }

  /** Returns the real time in which the thread can expect to get this much CPU time. */
  toRealMs(cpuMs: number): number {
    const slowdown = this.#cpuMs > 0 ? this.#realMs / this.#cpuMs : MAX_SLOWDOWN;
    return cpuMs * Math.min(Math.max(slowdown, 1), MAX_SLOWDOWN);
  }
}
