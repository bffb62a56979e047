import { parentPort, Worker } from 'node:worker_threads';

import { IsolatedWorker, type WorkerLike } from './isolated-worker.ts';
import { listUserModules } from './loaded-modules.ts';
import {
  addVariables,
  reportPhase,
  setPhaseListener,
  takeNewVariables,
  type EnvEntry,
} from '../../util/index.ts';
import { AmbientGuard } from '../../sim/index.ts';
import { switchVariables } from '../../scenario/index.ts';

/** A change of phase. {@link startWorker} handles it, so other listeners must ignore it. */
export interface PhaseMessage {
  readonly phase: string | null;
}

type WorkerMessage = Partial<PhaseMessage> & { readonly variables?: readonly EnvEntry[] };

/**
 * Starts a worker and passes it the user's modules as `workerData.modules`. The user's code can
 * allocate anything, so it runs in a child process. The bundled protocols use a plain thread, which
 * starts faster.
 */
export function startWorker(url: URL, data: object = {}): WorkerLike {
  const workerData = { ...data, modules: listUserModules() };
  // The worker inherits the environment, and must not start with that of a test file.
  const current = switchVariables({});
  const worker: WorkerLike =
    workerData.modules.length === 0
      ? new Worker(url, { workerData })
      : new IsolatedWorker(url, workerData);
  switchVariables(current);
  worker.on('message', ({ variables = [], phase }: WorkerMessage) => {
    addVariables(variables);
    if (phase !== undefined) reportPhase(phase);
  });
  return worker;
}

/** Sends a worker's reply, with the variables that the parent needs in order to mask it. */
export function replyToParent(reply: object): void {
  if (isForwarding) post({ phase: null });
  isForwarding = false;
  post(reply);
}

let isForwarding = false;

/** Sends this worker's phases to its parent until the next reply. Later runs only repeat them. */
export function forwardPhases(): void {
  isForwarding = true;
  setPhaseListener((phase) => {
    if (!isForwarding) return;
    AmbientGuard.runUnguarded(() => {
      post({ phase });
    });
  });
}

function post(message: object): void {
  parentPort!.postMessage({ ...message, variables: takeNewVariables() });
}
