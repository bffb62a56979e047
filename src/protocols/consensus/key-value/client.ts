import type { NodeId, Task } from '../../../sim/index.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
} from '../../kit/protocol.ts';
import type { ClientReply, ClientRequest } from './messages.ts';
import type { ClientConfig } from './client-config.ts';
import type { Witness } from './witness.ts';

interface ClientMonitor {
  /** Records requests and outcomes. */
  readonly witness: Witness;
  redirected?(client: NodeId, leader: NodeId): void;
}

type Context = ClientContext<ClientConfig, ClientMonitor>;

/** Substitute reply for an attempt or an operation that timed out. */
const UNKNOWN: ClientReply = { type: 'ClientReply', status: 'unknown', value: null, leader: null };

/**
 * Sends one operation at a time to the last known leader and retries after a timeout or rejection.
 * With sessions, a retried command takes effect only once, so the client may retry until it gets a
 * response (Ongaro's dissertation, §6.3).
 */
export class StoreClient implements ClientProgram {
  protected readonly context: Context;
  #session = 0;
  #sequence = 0;
  #hasLostSession = false;
  #leader: NodeId | null = null;
  /** The leader that the last reply named. Unlike `#leader`, follower reads keep it. */
  #lastHint: NodeId | null = null;
  /** Round-robin index into the server list, used while no leader is known. */
  #next: number;
  readonly #witness: Witness | null;
  /** True if any attempt of the current operation may have reached a log, or may yet. */
  protected mayHaveHappened = false;

  constructor(context: Context) {
    this.context = context;
    this.#witness = context.monitor?.witness ?? null;
    this.#next = context.env.random('client').below(context.servers.length);
  }

  perform(operation: OperationRequest, token: number): void {
    this.context.env.spawn(this.#run(operation, token));
  }

  *#run(operation: OperationRequest, token: number): Task {
    const witnessed = this.#witness?.invoked(operation) ?? null;
    const deadlineUs = this.context.env.monotonicUs() + this.context.config.operationTimeoutUs;
    this.mayHaveHappened = false;
    const changes = operation.f !== 'read';
    const inSession =
      this.context.config.sessions && (changes || this.context.config.reads === 'log');
    if (inSession && this.#session === 0) yield* this.#register(deadlineUs);
    if (inSession && this.#session === 0) {
      const outcome: Outcome = { type: 'fail', error: 'no session could be opened' };
      if (witnessed !== null) this.#witness!.completed(witnessed, null, outcome);
      this.report(token, outcome);
      return;
    }
    this.#sequence += 1;
    const request: ClientRequest = {
      type: 'ClientRequest',
      session: inSession ? this.#session : 0,
      sequence: this.#sequence,
      f: operation.f,
      key: operation.key ?? '',
      value: operation.value ?? null,
    };
    if (witnessed !== null) this.#witness!.requested(witnessed, request);
    const response = yield* this.#attempt(request, deadlineUs);
    const outcome = this.outcome(response, changes);
    if (witnessed !== null) this.#witness!.completed(witnessed, request, outcome);
    this.report(token, outcome);
  }

  /** Records the outcome in the history. The witness has already been notified. */
  protected report(token: number, outcome: Outcome): void {
    this.context.complete(token, outcome);
  }

  /** Opens a session. The session id is the index of the log entry that opened it. */
  *#register(deadlineUs: number): Task {
    const request: ClientRequest = {
      type: 'ClientRequest',
      session: 0,
      sequence: 0,
      f: 'register',
      key: '',
      value: null,
    };
    const response = yield* this.#attempt(request, deadlineUs);
    if (response.status === 'ok') this.#session = response.value as number;
    this.#sequence = 0;
    this.mayHaveHappened = false;
  }

  /** Tries the servers in turn until one gives a final response or the deadline passes. */
  *#attempt(request: ClientRequest, deadlineUs: number): Task<ClientReply> {
    const { env, config } = this.context;
    // A write without a session gets one attempt, which the round-robin could always waste.
    if (config.followerReads && !this.mayRepeat(request)) this.#leader ??= this.#lastHint;
    for (;;) {
      const leftUs = deadlineUs - env.monotonicUs();
      if (leftUs <= 0) return UNKNOWN;
      const server = this.#server();
      const result = yield* env.call<ClientReply>(
        server,
        request,
        Math.min(leftUs, config.attemptTimeoutUs),
      );
      const reply = result.ok ? result.message : UNKNOWN;
      this.#lastHint = reply.leader;
      if (reply.status === 'notLeader' && reply.leader !== null && reply.leader !== server)
        this.context.monitor?.redirected?.(env.id, reply.leader);
      if (this.#handleReply(request, server, reply)) return reply;
      if (result.ok && this.#leader === null)
        yield* env.sleep(Math.min(leftUs, config.retryBackoffUs));
    }
  }

  /**
   * Updates the leader hint and session from a reply. Returns true if the client must not retry.
   */
  #handleReply(request: ClientRequest, server: NodeId, { status, leader }: ClientReply): boolean {
    switch (status) {
      case 'ok':
      case 'compare':
        this.#leader = this.context.config.followerReads ? null : server;
        // The next server in turn may be cut off, and each new session would expire during that wait.
        if (request.f === 'register' && this.#hasLostSession) this.#leader = server;
        return true;
      case 'sessionExpired':
        this.mayHaveHappened ||= this.mayHaveAppliedCopy();
        this.#session = 0;
        this.#hasLostSession = true;
        return true;
      case 'unknown':
        this.mayHaveHappened = true;
        this.#leader = leader;
        return !this.mayRepeat(request);
      case 'notLeader':
      case 'busy':
        this.mayHaveHappened ||= this.mayAcceptCopy();
        this.#leader = this.followHint(server, leader);
        return false;
    }
  }

  /** Returns the server to try after a rejection, or null for the next one in turn. */
  protected followHint(server: NodeId, leader: NodeId | null): NodeId | null {
    return leader === server ? null : leader;
  }

  /** A server does not remember what it rejected, so as a leader it would accept a late copy. */
  protected mayAcceptCopy(): boolean {
    return true;
  }

  /** An expired session forgets its results, so the reply may be for a copy of an applied request. */
  protected mayHaveAppliedCopy(): boolean {
    return true;
  }

  /** Reads and registrations are safe to retry, as is a command that its session deduplicates. */
  protected mayRepeat(request: ClientRequest): boolean {
    return request.f === 'read' || request.f === 'register' || request.session > 0;
  }

  #server(): NodeId {
    if (this.#leader !== null) return this.#leader;
    const { servers } = this.context;
    this.#next = (this.#next + 1) % servers.length;
    return servers[this.#next]!;
  }

  /**
   * A timeout does not prove failure: a command that may have reached a log has an unknown outcome.
   */
  protected outcome(response: ClientReply, changes: boolean): Outcome {
    switch (response.status) {
      case 'ok':
        return { type: 'ok', value: response.value };
      case 'compare':
        return { type: 'fail', error: 'compare' };
      case 'sessionExpired':
        return this.mayHaveHappened && changes
          ? { type: 'info', error: 'session expired' }
          : { type: 'fail', error: 'session expired' };
      case 'unknown':
      case 'notLeader':
      case 'busy':
        return this.mayHaveHappened && changes
          ? { type: 'info', error: 'no answer in time' }
          : { type: 'fail', error: 'no leader found in time' };
    }
  }
}
