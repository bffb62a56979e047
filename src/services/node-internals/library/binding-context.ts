import type { AsyncResource } from 'node:async_hooks';

import type {
  CallOrigin,
  NodeEnv,
  NodeHost,
  SimulatedTcp,
  TcpEnd,
  TcpMachine,
} from '../../../sim/index.ts';

/** The async context in which a timer or an immediate was created. */
export interface TimerScope {
  readonly resource: AsyncResource;
  /** Returns the user's line that created it. The costly part happens only in this call. */
  readonly findSite?: () => string | null;
}

/** Follows the user's code through callbacks and promises. */
export interface CallSites {
  /** Returns the line of user code and the request that led to the current operation. */
  now(): CallOrigin;
  /** Call this while a timer or an immediate with this callback is created. */
  createTimerScope(callback: unknown): TimerScope;
  /** Runs `work`, which hands the process the bytes that it has just read from a socket. */
  read(end: TcpEnd, work: () => void): void;
}

/**
 * The context of a simulated process that the bindings need. `src/services/runtime` implements it.
 */
export interface BindingContext {
  readonly env: NodeEnv;
  readonly host: NodeHost;
  readonly network: SimulatedTcp;
  readonly tcp: TcpMachine;
  /** Null when lines are not recorded. */
  readonly callSites: CallSites | null;
  /** Returns the line of user code that is running now, whether or not lines are recorded. */
  findUserLine(): string | null;
  /** True once the process has ended. */
  readonly hasEnded: boolean;
  /** Reports a host name or an address that no node has. */
  onUnknownHost(host: string): void;
  /** Registers a reset for when the process is reused in another run. */
  onReuse(reset: () => void): void;
}
