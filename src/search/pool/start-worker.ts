import { parentPort, Worker, workerData } from 'node:worker_threads';

import { IsolatedWorker, type WorkerLike } from './isolated-worker.ts';
import { listUserModules } from './loaded-modules.ts';
import {
  addMaskingRules,
  addMemoryFiles,
  listMaskingRules,
  listMemoryFiles,
  reportPhase,
  setPhaseListener,
  takeNewMaskingRules,
  type MaskingRule,
} from '../../util/index.ts';
import { AmbientGuard } from '../../sim/index.ts';
import { switchVariables } from '../../scenario/index.ts';

/** A change of phase. {@link startWorker} handles it, so other listeners must ignore it. */
export interface PhaseMessage {
  readonly phase: string | null;
}

type WorkerMessage = Partial<PhaseMessage> & { readonly masking?: readonly MaskingRule[] };

/**
 * Starts a worker and passes it the user's modules (see {@link receiveModules}). The user's code can
 * allocate anything, so it runs in a child process. The bundled protocols use a plain thread, which
 * starts faster.
 */
export function startWorker(url: URL, data: object = {}): WorkerLike {
  const shared = {
    ...data,
    modules: listUserModules(),
    memoryFiles: listMemoryFiles(),
    masking: listMaskingRules(),
  };
  // The worker inherits the environment, and must not start with that of a test file.
  const current = switchVariables({});
  const worker: WorkerLike =
    shared.modules.length === 0
      ? new Worker(url, { workerData: shared })
      : new IsolatedWorker(url, shared);
  switchVariables(current);
  worker.on('message', ({ masking = [], phase }: WorkerMessage) => {
    addMaskingRules(masking);
    if (phase !== undefined) reportPhase(phase);
  });
  return worker;
}

/** Returns the modules that this worker must load, and makes those in memory readable. */
export function receiveModules(): readonly string[] {
  const { modules, memoryFiles, masking } = workerData as {
    readonly modules: readonly string[];
    readonly memoryFiles: readonly [string, string][];
    readonly masking: readonly MaskingRule[];
  };
  // A copy of a services file may refer to a secret that only `--set` has given.
  addMaskingRules(masking);
  addMemoryFiles(memoryFiles);
  return modules;
}

/** Sends a worker's reply, with the rules that the parent needs in order to mask it. */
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
  parentPort!.postMessage({ ...message, masking: takeNewMaskingRules() });
}
