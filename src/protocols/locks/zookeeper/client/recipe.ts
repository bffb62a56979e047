import type { NodeEnv, Task } from '../../../../sim/index.ts';
import { toHex32, fact, markSummary } from '../../../../util/index.ts';
import type { HeldLock, LockService } from '../../common/index.ts';
import type { ZookeeperConfig } from '../config.ts';
import { createGrantId, nameOf, parentOf } from '../paths.ts';
import { parseSequence } from '../queue-rules.ts';
import type { ConnectionState, ConnectionStates } from './connection-states.ts';
import type { ZookeeperMonitor } from '../monitor.ts';
import type { ZkSession } from './session.ts';
import type { Stat } from '../server/txn.ts';

/** One of this client's znodes in a lock's queue. */
export interface Contender extends HeldLock {
  readonly path: string;
  readonly session: number;
  /** Whether other shared contenders may hold the lock at the same time. */
  readonly shared: boolean;
  readonly request: LockRequest;
  /** True once another client has requested revocation. */
  revocationRequested: boolean;
  phase: 'waiting' | 'holding' | 'over';
}

/** A caller's request for a lock. Serving it may take several znodes in sequence. */
export interface LockRequest {
  readonly key: string;
  readonly shared: boolean;
  /** The znode's path without the sequence number. */
  readonly prefix: string;
  readonly deadlineUs: number;
  /** For a downgrade, the write lock that the reader continues from. Otherwise null. */
  readonly from: Contender | null;
  readonly then: (lock: Contender | null) => void;
}

export interface CreatedNode {
  readonly path: string;
  readonly czxid: number;
  readonly session: number;
}

/** The dependencies of a recipe. */
export interface RecipeDeps {
  readonly env: NodeEnv;
  readonly config: ZookeeperConfig;
  readonly session: ZkSession;
  readonly states: ConnectionStates;
  readonly monitor: ZookeeperMonitor | null;
}

export const PAUSE_US = 20_000;

/**
 * The base of the lock, the read-write lock and the semaphore. It creates and deletes an ephemeral
 * sequential znode reliably despite lost responses, and stops assuming that it holds a lock once
 * the session may have expired. Each rule is a method, so that a planted bug can override it.
 */
export abstract class Recipe implements LockService<Contender> {
  protected readonly env: NodeEnv;
  protected readonly config: ZookeeperConfig;
  protected readonly session: ZkSession;
  protected readonly monitor: ZookeeperMonitor | null;
  protected readonly states: ConnectionStates;
  protected readonly contenders = new Set<Contender>();
  /** The action at each waiting contender's deadline. Its grant id is also its timer's name. */
  readonly #deadlines = new Map<string, () => Task>();
  #requestCount = 0;

  constructor({ env, config, session, states, monitor }: RecipeDeps) {
    this.env = env;
    this.config = config;
    this.session = session;
    this.states = states;
    this.monitor = monitor;
    states.listeners.push((state) => {
      this.#stateChanged(state);
    });
  }

  abstract acquire(key: string, then: (lock: Contender | null) => void): void;

  get contenderCount(): number {
    return this.contenders.size + this.#deadlines.size;
  }

  onTimer(name: string): void {
    const giveUp = this.#deadlines.get(name);
    this.#deadlines.delete(name);
    if (giveUp !== undefined) this.env.spawn(giveUp());
  }

  findHeld(): Contender | undefined {
    return [...this.contenders].find(({ phase }) => phase === 'holding');
  }

  isHeld(lock: Contender): boolean {
    return lock.phase === 'holding';
  }

  release(lock: Contender, then: () => void): void {
    this.endBelief(lock);
    this.env.spawn(this.leave(lock, then));
  }

  // --- Rules that planted bugs override ---

  /**
   * If the response to a create is lost, search for the name's random prefix before creating
   * another znode.
   */
  protected searchesForCreatedNode(): boolean {
    return this.config.guid;
  }

  /** A znode with this client's prefix may belong to an earlier session and disappear with it. */
  protected isOwn(stat: Stat, session: number): boolean {
    return stat.ephemeralOwner === session;
  }

  /** A delete is retried if its response is lost. */
  protected retriesDelete(): boolean {
    return this.config.guaranteedDelete;
  }

  /**
   * Only the session that created a znode deletes it. If that session has expired, the znode is
   * gone.
   */
  protected mayDelete(contender: Contender): boolean {
    return this.session.id === contender.session;
  }

  /** Returns whether a holder must assume that it has lost its lock in this state. */
  protected losesLock(state: ConnectionState): boolean {
    return this.states.losesLock(state);
  }

  /**
   * Returns the writer's sequence number for a downgrade, or null to let the service assign one.
   */
  protected getFixedSequence({ from }: LockRequest): string | null {
    return from === null ? null : from.path.slice(from.request.prefix.length);
  }

  protected getToken(_path: string, czxid: number): number {
    return czxid;
  }

  // --- Steps of the recipe ---

  protected createRequest(
    folder: string,
    kind: string,
    {
      key,
      shared,
      then,
      from = null,
    }: Pick<LockRequest, 'key' | 'shared' | 'then'> & Partial<Pick<LockRequest, 'from'>>,
  ): LockRequest {
    this.#requestCount += 1;
    const random = toHex32(this.env.random('guid').below(0x1_0000_0000));
    const guid = `${random}-${this.env.name}-${this.env.incarnation}-${this.#requestCount}`;
    return {
      from,
      key,
      shared,
      then,
      prefix: `${folder}/${this.config.guid ? guid : ''}-${kind}-`,
      deadlineUs: this.env.monotonicUs() + this.config.acquireTimeoutUs,
    };
  }

  /**
   * Returns true if the request has timed out, or if it is a downgrade and the writer's session is
   * gone.
   */
  protected isLate({ deadlineUs, from }: LockRequest): boolean {
    if (from !== null && from.session !== this.session.id) return true;
    return this.env.monotonicUs() >= deadlineUs;
  }

  /**
   * Creates the request's znode and any missing parents. Returns null if this session has no such
   * znode yet.
   */
  protected *createNode(request: LockRequest): Task<CreatedNode | null> {
    const session = this.session.id;
    if (session === 0 || this.isLate(request)) return null;
    this.monitor?.queues.createBegan(this.env.id, request.prefix);
    const number = this.getFixedSequence(request);
    const result = yield* this.session.write({
      op: 'create',
      session,
      path: request.prefix + (number ?? ''),
      ephemeral: true,
      sequential: number === null,
      data: null,
    });
    if (result.status === 'ok' && result.stat !== null)
      return { path: result.value as string, czxid: result.stat.czxid, session };
    if (result.status === 'NoNode') {
      yield* this.#makeParents(session, parentOf(request.prefix));
      return yield* this.createNode(request);
    }
    if (result.status === 'ConnectionLoss' && this.searchesForCreatedNode())
      return yield* this.findOwn(request);
    if (result.status === 'NodeExists') return yield* this.#findExisting(request, session);
    return null;
  }

  *#makeParents(session: number, folder: string): Task {
    const names = folder.split('/').slice(1);
    for (const [index] of names.entries())
      yield* this.session.write({
        op: 'create',
        session,
        path: `/${names.slice(0, index + 1).join('/')}`,
        ephemeral: false,
        sequential: false,
        data: null,
      });
  }

  /**
   * Handles NodeExists: an earlier create with a lost response succeeded. This can only happen with
   * an explicit sequence number.
   */
  *#findExisting(request: LockRequest, session: number): Task<CreatedNode | null> {
    const name = nameOf(request.prefix) + (this.getFixedSequence(request) ?? '');
    const found = yield* this.#findOwnedBySession(parentOf(request.prefix), [name], session);
    return found === 'unknown' ? null : found;
  }

  /**
   * Returns this session's znode with the request's random prefix, or null if it was not created.
   * It ignores the deadline, because a client that gives up must know what to delete.
   */
  protected *findOwn(request: LockRequest): Task<CreatedNode | null> {
    const folder = parentOf(request.prefix);
    const name = nameOf(request.prefix);
    for (;;) {
      const session = this.session.id;
      // Sync first, because this server may not have applied the lost create yet.
      const synced = yield* this.session.write({ op: 'sync', session });
      if (synced.status === 'ConnectionLoss') continue;
      const list = yield* this.session.read('GetChildren', folder);
      if (list.status === 'ConnectionLoss') continue;
      if (list.status !== 'ok') return null;
      const named = (list.value as readonly string[]).filter((child) => child.startsWith(name));
      const found = yield* this.#findOwnedBySession(folder, named, session);
      if (found !== 'unknown') return found;
    }
  }

  /** Checks the owner, because an earlier session may have left a znode with the same prefix. */
  *#findOwnedBySession(
    folder: string,
    names: readonly string[],
    session: number,
  ): Task<CreatedNode | null | 'unknown'> {
    for (const name of names) {
      const path = `${folder}/${name}`;
      const { status, stat } = yield* this.session.read('GetData', path);
      if (status === 'ConnectionLoss') return 'unknown';
      if (stat !== null && this.isOwn(stat, session)) return { path, czxid: stat.czxid, session };
    }
    return null;
  }

  protected contend(request: LockRequest, { path, czxid, session }: CreatedNode): Contender {
    const { key, shared } = request;
    const token = this.config.fence === 'none' ? null : this.getToken(path, czxid);
    const contender: Contender = {
      key,
      grant: createGrantId(path, czxid),
      token,
      path,
      session,
      shared,
      request,
      revocationRequested: false,
      phase: 'waiting',
    };
    this.contenders.add(contender);
    this.monitor?.queues.contends(this.env.id, request.prefix, path);
    return contender;
  }

  /** Runs `giveUp` if the contender still waits at its deadline. Unlike a sleep, a timer can be cancelled. */
  protected setDeadline({ grant, phase, request }: Contender, giveUp: () => Task): void {
    if (phase !== 'waiting') return;
    this.#deadlines.set(grant, giveUp);
    this.env.setTimer(grant, Math.max(0, request.deadlineUs - this.env.monotonicUs()));
  }

  #cancelDeadline({ grant }: Contender): void {
    if (this.#deadlines.delete(grant)) this.env.cancelTimer(grant);
  }

  protected granted(contender: Contender): void {
    if (contender.phase !== 'waiting') return;
    contender.phase = 'holding';
    this.#cancelDeadline(contender);
    const { key, grant, token, shared, request } = contender;
    const continues = request.from?.grant;
    this.monitor?.granted({ id: grant, key, client: this.env.id, token, shared, continues });
    const sequence = parseSequence(contender.path);
    const summary = fact`acquired lock ${key} with znode ${sequence}`;
    this.env.mark('acquired', markSummary({ key, token, sequence }, summary));
    request.then(contender);
  }

  protected endBelief(contender: Contender): void {
    if (contender.phase === 'holding') this.monitor?.checker.beliefEnded(contender.grant);
    contender.phase = 'over';
  }

  /** Fails a request that has no znode. */
  protected drop({ prefix, then }: LockRequest): void {
    this.monitor?.queues.createAbandoned(this.env.id, prefix);
    then(null);
  }

  /**
   * Handles a znode that disappeared with its session. It retries if `retryWhenGone` is set, and
   * otherwise fails the request.
   */
  protected giveUp(contender: Contender): void {
    if (contender.phase !== 'waiting') return;
    contender.phase = 'over';
    this.forget(contender);
    const { request } = contender;
    if (this.config.retryWhenGone && !this.isLate(request)) this.retry(request);
    else request.then(null);
  }

  protected abstract retry(request: LockRequest): void;

  protected *leave(contender: Contender, then: () => void): Task {
    this.contenders.delete(contender);
    this.monitor?.queues.busy(contender.path);
    while (this.mayDelete(contender)) {
      const result = yield* this.session.write({
        op: 'delete',
        session: this.session.id,
        path: contender.path,
        version: -1,
      });
      if (result.status !== 'ConnectionLoss' || !this.retriesDelete()) break;
    }
    this.forget(contender);
    if (this.config.cleanParent && this.session.id !== 0) yield* this.#cleanParent(contender);
    then();
  }

  /** Deletes the parent znode. The service rejects this if the parent has children. */
  *#cleanParent({ path }: Contender): Task {
    const session = this.session.id;
    yield* this.session.write({ op: 'delete', session, path: parentOf(path), version: -1 });
  }

  /** Stops tracking a znode. */
  protected forget(contender: Contender): void {
    this.#cancelDeadline(contender);
    this.contenders.delete(contender);
    this.monitor?.queues.leaves(contender.path);
  }

  #stateChanged(state: ConnectionState): void {
    for (const contender of [...this.contenders]) {
      if (contender.phase === 'holding' && this.losesLock(state)) {
        this.env.mark('lost', { key: contender.key });
        this.endBelief(contender);
      }
      if (contender.phase === 'waiting' && state === 'lost') this.giveUp(contender);
    }
  }
}
