/**
 * Returns the CPU time of this thread in milliseconds. Before Node.js 23.9, it returns that of the
 * whole process.
 */
export function cpuTimeMs(): number {
  const thread = process as { threadCpuUsage?: () => { user: number; system: number } };
  const { user, system } = thread.threadCpuUsage?.() ?? process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Returns the CPU time of the whole process in seconds, including garbage collection. Unlike
 * wall-clock time, it does not depend on other load.
 */
export function processCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000_000;
}
