import { takeCoverage } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';

import { toSavedRun } from '../../report/index.ts';
import { PROTOCOLS, SetupError } from '../../scenario/index.ts';
import { AmbientGuard, NodeOutput, onNextMacrotask } from '../../sim/index.ts';
import {
  BLOCKING_STEP,
  forwardPhases,
  receiveModules,
  replyToParent,
  TaskPerformer,
  type RunPlan,
  type Subject,
  type Task,
  type WorkerReply,
} from '../../search/index.ts';
import { loadUserModule } from '../inputs/module-loader.ts';

const { subjects, plan } = workerData as {
  subjects: readonly Omit<Subject, 'protocols'>[];
  plan: RunPlan;
};
const reply: (message: WorkerReply) => void = replyToParent;

async function start(): Promise<void> {
  AmbientGuard.keepInstalled();
  NodeOutput.isEchoed = false;
  forwardPhases();
  // The main thread has already accepted these files.
  for (const file of receiveModules()) await loadUserModule(file, () => undefined);
  const performer = new TaskPerformer({
    subjects: subjects.map((subject) => ({ ...subject, protocols: PROTOCOLS })),
    plan,
    keepRun: toSavedRun,
  });
  parentPort!.on('message', (task: Task) => {
    perform(performer, task).then(reply, (error: unknown) => {
      if (error instanceof SetupError) reply({ setupError: error.message });
      else reply({ error: (error as Error).stack ?? String(error) });
    });
  });
}

async function perform(performer: TaskPerformer, task: Task): Promise<WorkerReply> {
  const steps = performer.perform(task);
  const runToPart = (): IteratorResult<unknown, void> => {
    for (;;) {
      const step = steps.next();
      if (step.done === true || (step.value !== undefined && step.value !== BLOCKING_STEP))
        return step;
    }
  };
  try {
    for (;;) {
      const step = await onNextMacrotask(runToPart);
      if (step.done === true) return { done: true };
      reply({ part: step.value });
      if (performer.heap.isHigh() && (await performer.heap.isNearlyFull())) return { isFull: true };
    }
  } finally {
    // A worker is killed when the campaign ends, so Node.js would not write its coverage for c8.
    if (process.env['NODE_V8_COVERAGE']) takeCoverage();
  }
}

void start();
