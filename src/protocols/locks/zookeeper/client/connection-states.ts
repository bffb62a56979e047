import type { NodeEnv, Task } from '../../../../sim/index.ts';
import type { ZookeeperConfig } from '../config.ts';
import type { SessionState, ZkSession } from './session.ts';

/** The connection states of Apache Curator, which the recipes react to. */
export type ConnectionState = 'connected' | 'suspended' | 'reconnected' | 'lost';

/**
 * Translates session states into Curator's connection states. In `suspended`, the connection is
 * lost and the session may or may not be alive. In `lost`, the session has expired, according to a
 * server or, with `onSuspended: deadline`, to the client's clock. The client then opens a new
 * session.
 */
export class ConnectionStates {
  readonly listeners: ((state: ConnectionState) => void)[] = [];
  protected readonly env: NodeEnv;
  protected readonly session: ZkSession;
  readonly #policy: ZookeeperConfig['onSuspended'];
  #state: ConnectionState | null = null;

  constructor(env: NodeEnv, session: ZkSession, policy: ZookeeperConfig['onSuspended']) {
    this.env = env;
    this.session = session;
    this.#policy = policy;
    session.listeners.push((state) => {
      this.#sessionBecame(state);
    });
  }

  /**
   * Returns the earliest time on the monotonic clock at which a server may expire the session: one
   * timeout after the last acknowledged request was sent. Called on a disconnect.
   */
  protected deadlineUs(): number {
    return this.session.aliveSinceUs + this.session.timeoutUs;
  }

  /** Returns whether a holder must assume that it has lost its lock in this state. */
  losesLock(state: ConnectionState): boolean {
    return state === 'lost' || (state === 'suspended' && this.#policy === 'assume-lost');
  }

  #sessionBecame(state: SessionState): void {
    if (state === 'connected') this.#become(this.#state === 'suspended' ? 'reconnected' : state);
    else if (state === 'disconnected') {
      this.#become('suspended');
      if (this.#policy === 'deadline') this.env.spawn(this.#countDown(this.deadlineUs()));
    } else if (state === 'expired') this.#become('lost');
  }

  *#countDown(deadlineUs: number): Task {
    const { id } = this.session;
    yield* this.env.sleep(Math.max(0, deadlineUs - this.env.monotonicUs()));
    if (this.#state === 'suspended' && this.session.id === id) this.session.abandon();
  }

  #become(state: ConnectionState): void {
    this.#state = state;
    if (state !== 'connected') this.env.mark(state === 'lost' ? 'sessionLost' : state);
    for (const listener of this.listeners) listener(state);
  }
}
