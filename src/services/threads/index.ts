// Worker threads that a simulation calls synchronously.

export { HostThread } from './host-thread.ts';
export { serveThread } from './serve-thread.ts';
