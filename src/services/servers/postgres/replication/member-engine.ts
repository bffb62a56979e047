import type { NodeEnv } from '../../../../sim/engine/env.ts';
import type { UnsupportedFeature } from '../../../../sim/engine/limits.ts';
import type { EngineResponse } from '../../steps/engine.ts';
import type { ServerCall, Step } from '../../steps/serve-steps.ts';
import { ServerEngine } from '../../steps/server-engine.ts';
import { getSql, splitMessages } from '../messages.ts';
import type { ControlPlane, MemberState, WalEntry } from './control-plane.ts';
import type { MemberCall } from './physical/calls.ts';
import { findUnsupportedSql } from './replication-limits.ts';
import { describeStatus } from './replication-status.ts';

const WRITE = /^\s*(?:insert|update|delete|merge|with|call|create|alter|drop|truncate|copy)\b/i;
const NO_STEP: Step = { responses: [], waits: [] };

export interface MemberEvents {
  /** A transaction that wrote has ended on the primary. */
  onEntry(commit: WalEntry['commit']): void;
  /** Reports a connection's use of something that is not simulated. */
  reject(connection: number, feature: string, advice: string): void;
}

/** Connects one incarnation of a member to its real server, and observes what it commits. */
export class MemberEngine {
  readonly engine: ServerEngine;
  /** The position that the member replayed before it was promoted. */
  promotedAt: number | null = null;
  readonly #env: NodeEnv;
  readonly #control: ControlPlane;
  readonly #state: MemberState;
  readonly #events: MemberEvents;
  /** The last statement of each connection that may have written. */
  readonly #writes = new Map<number, string>();
  /** Responses that wait until the synchronous replicas have `position`. */
  #held: { readonly position: number; readonly response: EngineResponse }[] = [];
  #hasWaits = false;
  #wallUs = 0;

  constructor(env: NodeEnv, control: ControlPlane, state: MemberState, events: MemberEvents) {
    this.#env = env;
    this.#control = control;
    this.#state = state;
    this.#events = events;
    // eslint-disable-next-line @typescript-eslint/no-unnecessary-type-parameters
    const call = <T>(request: object): T => this.#step(request as ServerCall) as T;
    this.engine = new ServerEngine({ call }, control.engine.version);
  }

  /** True for a primary that has been replaced and has not yet noticed. It must not respond. */
  get isFenced(): boolean {
    return this.#state.isPrimary && this.#control.primary !== this.#state;
  }

  promote(): void {
    this.#call({ call: 'promote' });
    this.promotedAt = this.#state.applied;
  }

  discard(): void {
    this.#control.engine.discard(this.#control.members.indexOf(this.#state));
    this.promotedAt = null;
  }

  /**
   * Replay is otherwise deferred until the next request, but a waiting query may need it now.
   * Closing a connection that does not exist resumes such queries.
   */
  resumeWaiting(): readonly EngineResponse[] {
    if (!this.#hasWaits) return [];
    this.#call({ call: 'replay' });
    return this.engine.close(0, this.#wallUs);
  }

  /** Returns the held responses that the synchronous replicas have caught up with. */
  release(): EngineResponse[] {
    const { acknowledged } = this.#control;
    const released = this.#held.filter(({ position }) => position <= acknowledged);
    this.#held = this.#held.slice(released.length);
    return released.map(({ response }) => response);
  }

  #step(request: ServerCall): unknown {
    // The control plane begins the run for all members.
    if (request.call === 'begin' || this.isFenced) return NO_STEP;
    if ('nowUs' in request) this.#wallUs = request.nowUs;
    if (request.call === 'run') this.#inspect(request.connection, request.bytes);
    if (request.call === 'close') this.#writes.delete(request.connection);
    if (request.call === 'crash') this.#held = [];
    const result = this.#call(request);
    if (!['run', 'close', 'cancel'].includes(request.call)) return result;
    const step = result as Step;
    this.#hasWaits = step.waits.length > 0;
    return this.#holdResponses(step);
  }

  #call(request: MemberCall['request']): unknown {
    const state = this.#state;
    const { result, ended, hasConflict } = this.#control.engine.callMember({
      member: this.#control.members.indexOf(state),
      request,
      applied: { epoch: state.epoch, position: state.applied },
      status: describeStatus(
        this.#control,
        state,
        state.isPrimary ? this.promotedAt : state.applied,
      ),
    });
    if (hasConflict) this.#control.simulation.limits.reject(describeConflict(this.#env.name));
    if (ended === 'abort') this.#events.onEntry(null);
    if (ended === 'commit') {
      const example = 'connection' in request ? this.#writes.get(request.connection) : undefined;
      this.#events.onEntry({ wallUs: this.#wallUs, example });
    }
    return result;
  }

  #inspect(connection: number, bytes: Uint8Array): void {
    for (const sql of splitMessages(Buffer.from(bytes)).map(getSql)) {
      if (WRITE.test(sql)) this.#writes.set(connection, sql);
      const unsupported = findUnsupportedSql(sql, this.#control.isSynchronous);
      if (unsupported !== null)
        this.#events.reject(connection, unsupported.feature, unsupported.advice);
    }
  }

  /**
   * PostgreSQL hides a synchronous commit from other sessions until the standby has it. Here it is
   * visible at once, so every response waits, and no client sees data that a failover could lose.
   */
  #holdResponses(step: Step): Step {
    const { isSynchronous, acknowledged } = this.#control;
    const { isPrimary, received: position } = this.#state;
    if (!isSynchronous || !isPrimary || position <= acknowledged) return step;
    for (const { connection, bytes } of step.responses)
      this.#held.push({ position, response: { connection, bytes: Buffer.from(bytes), tookUs: 0 } });
    return { ...step, responses: [] };
  }
}

function describeConflict(node: string): UnsupportedFeature {
  const feature = 'a recovery conflict';
  const message = `${node} has ${feature}, which is not simulated: a transaction on the replica uses a table that the primary has altered, dropped or truncated. Change the schema before the clients start.`;
  return { node, feature, message };
}
