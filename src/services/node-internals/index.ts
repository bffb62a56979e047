// Node's own `net`, `http` and `fs` modules on simulated bindings.

export { createFs } from './fs/fs.ts';
export { createHostProject } from './fs/host-project.ts';
export { createPathModule, createUrlFunctions, fileUrlToPosixPath } from './fs/posix-modules.ts';
export { SystemCalls } from './fs/system-calls.ts';
export { createSystemError } from './fs/system-error.ts';
export type { CallSites, TimerScope } from './library/binding-context.ts';
export type { EventLoop } from './library/event-loop.ts';
export { LibraryModules } from './library/library-modules.ts';
export { LockTable } from './library/locks-binding.ts';
export { TIMERS, type LoopPhases } from './library/loop-phases.ts';
export { reportMissingPartsTo } from './library/missing-parts.ts';
export { NoopRegistry, StrongRef } from './library/primordials.ts';
export { loadReadline } from './library/readline-library.ts';
export {
  cloneError,
  createNodeError,
  parseFileMode,
  receiveReadableStream,
  receiveWritableStream,
  sendStream,
  validate,
} from './library/shared-library.ts';
export type { StreamSocketClass } from './library/stream-socket.ts';
export type { PendingTimer, TimersBinding, WaitingInterval } from './library/timers-binding.ts';
export { isTestedRelease, NEWEST_TESTED_RELEASES } from './releases.ts';
export type { Pem } from './tls/certificates.ts';
export { decodeMessage, encodeMessage, type ClientHello } from './tls/handshake.ts';
export { SecureContexts } from './tls/secure-contexts.ts';
export {
  defineTlsSocket,
  readConnectedHost,
  type SimulatedTlsSocket,
  type TlsOptions,
  type TlsSocketClass,
} from './tls/tls-socket.ts';
