// Ends the process if one run does not return. The limit is CPU time, so that a busy machine does
// not turn a slow run into a found mutant.
import { workerData as requestCount } from 'node:worker_threads';

const MAX_RUN_CPU_US = 20e6;

let [request, start] = [0, process.cpuUsage()];
setInterval(() => {
  const current = Atomics.load(requestCount, 0);
  if (current !== request) [request, start] = [current, process.cpuUsage()];
  else if (process.cpuUsage(start).user > MAX_RUN_CPU_US) process.kill(process.pid, 'SIGALRM');
}, 500);
