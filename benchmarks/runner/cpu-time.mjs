import { readdirSync, readFileSync } from 'node:fs';

/** The unit of the times in /proc, which is the same on all common architectures. */
const TICKS_PER_SECOND = 100;

function readProcess(pid) {
  try {
    // The fields follow the program's name, which may contain spaces and parentheses.
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .split(') ')
      .at(-1)
      .split(' ')
      .map(Number);
    const [user, system, childUser, childSystem] = fields.slice(11);
    return [{ pid, parent: fields[1], ticks: user + system + childUser + childSystem }];
  } catch {
    return []; // The process has ended.
  }
}

/** Returns the CPU time of a running process and of its running and finished descendants. */
export function readCpuSeconds(rootPid) {
  const processes = readdirSync('/proc').map(Number).filter(Number.isInteger).flatMap(readProcess);
  const sum = (selected) =>
    selected.reduce(
      (total, { pid, ticks }) =>
        total + ticks + sum(processes.filter(({ parent }) => parent === pid)),
      0,
    );
  return sum(processes.filter(({ pid }) => pid === rootPid)) / TICKS_PER_SECOND;
}
