/** Milliseconds of processor time: this thread's where Node tells them (23.9 on), else the whole process'. */
export function cpuTimeMs(): number {
  const thread = process as { threadCpuUsage?: () => { user: number; system: number } };
  const { user, system } = thread.threadCpuUsage?.() ?? process.cpuUsage();
  return (user + system) / 1_000;
}

/** Of the whole process, its collector of garbage included: what a clock says depends on who else uses the machine. */
export function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000_000;
}
