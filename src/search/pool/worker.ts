import { parentPort, workerData } from 'node:worker_threads';

import { PROTOCOLS } from '../../scenario/registry.ts';
import { AmbientGuard } from '../../sim/guard/guard.ts';
import type { Subject } from '../documents/document.ts';
import type { RunPlan } from '../campaign/one-run.ts';
import { loadOwnModule } from '../../testing/modules/own-modules.ts';
import type { WorkerReply } from './pool-worker.ts';
import { HOLDS, TaskPerformer, type Task } from './tasks.ts';

const { subjects, plan, modules } = workerData as {
  subjects: readonly Omit<Subject, 'protocols'>[];
  plan: RunPlan;
  modules: readonly string[];
};
AmbientGuard.stayInPlace();
for (const file of modules) await loadOwnModule(file);
const port = parentPort!;
const performer = new TaskPerformer({
  subjects: subjects.map((subject) => ({ ...subject, protocols: PROTOCOLS })),
  plan,
});
const reply = (message: WorkerReply): void => {
  port.postMessage(message);
};

async function perform(task: Task): Promise<WorkerReply> {
  for (const part of performer.perform(task)) {
    if (part === undefined || part === HOLDS) continue;
    reply({ part });
    if (performer.heap.isHigh() && (await performer.heap.isNearlyFull())) return { isFull: true };
  }
  return { done: true };
}

port.on('message', (task: Task) => {
  perform(task).then(reply, (error: unknown) => {
    reply({ error: (error as Error).stack ?? String(error) });
  });
});
