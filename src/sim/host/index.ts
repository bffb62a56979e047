// The private Node.js functions that the engine needs.

export { executionAsyncId, unwindAsyncContexts } from './async-contexts.ts';
export { withoutDeprecationWarnings } from './deprecations.ts';
export { overrideRequire } from './module-loading.ts';
export {
  createWeakGetter,
  HostDate,
  HostFinalizer,
  hostNextTick,
  hostQueueMicrotask,
  hostStructuredClone,
} from './originals.ts';
export { isStdio } from './stdio.ts';
export { suspendStrictRejections } from './strict-rejections.ts';
export { findQueueRunner, withoutNewTicks } from './tick-queue.ts';
