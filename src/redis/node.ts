import { fact, markSummary } from '../util/index.ts';
import type { DiskError, Message, NodeEnv, NodeId, NodeProgram } from '../sim/index.ts';
import { AppendOnlyFile, FILE as AOF_FILE, type AofMode } from './persistence/append-only-file.ts';
import { FILE_FAILING, notModelled, SNAPSHOT_FAILING, wrongArity } from './errors.ts';
import { Evictor, type MemoryOptions } from './eviction.ts';
import type { Published, RedisReply, RedisRequest, Replicate } from './messages.ts';
import type { ObservedKey, RedisObserver } from './observer.ts';
import { Neighbour, isNeighbourKey, type NeighbourOptions } from './neighbour.ts';
import { error, type Reply } from './reply.ts';
import { Replication, type ReplicationOptions } from './persistence/replication.ts';
import { Snapshots, type SnapshotOptions } from './persistence/snapshots.ts';
import { RedisStore, type Effect } from './store.ts';
import { listItems, type StoredValue } from './value.ts';

/**
 * Tracks the subscribers of each channel, in memory only: a restart forgets them, and messages
 * published before they resubscribe are lost. Each node counts as one connection. A crashed
 * subscriber stays in the list, like a half-open connection. Only one channel per command is
 * modelled.
 */
class Subscriptions {
  readonly #listeners = new Map<string, Set<NodeId>>();

  /** Handles SUBSCRIBE and UNSUBSCRIBE. Returns undefined for any other command. */
  execute(command: readonly string[], client: NodeId): Reply | undefined {
    const commandName = command[0] ?? '';
    // Fast path: every command passes through here, and most names are short.
    if (commandName.length < 'subscribe'.length) return undefined;
    const name = commandName.toLowerCase();
    if (name !== 'subscribe' && name !== 'unsubscribe') return undefined;
    const [, channel, ...more] = command;
    if (channel === undefined)
      return name === 'subscribe' ? wrongArity(name) : notModelled('UNSUBSCRIBE from all channels');
    if (more.length > 0) return notModelled(`${name.toUpperCase()} with more than one channel`);
    if (name === 'subscribe') this.#add(channel, client);
    else this.#remove(channel, client);
    return [name, channel, this.#countChannels(client)];
  }

  get size(): number {
    return [...this.#listeners.values()].reduce((sum, { size }) => sum + size, 0);
  }

  getSubscribers(channel: string): readonly NodeId[] {
    return [...(this.#listeners.get(channel) ?? [])];
  }

  #add(channel: string, client: NodeId): void {
    const listeners = this.#listeners.get(channel) ?? new Set();
    this.#listeners.set(channel, listeners.add(client));
  }

  #remove(channel: string, client: NodeId): void {
    const listeners = this.#listeners.get(channel);
    listeners?.delete(client);
    if (listeners?.size === 0) this.#listeners.delete(channel);
  }

  #countChannels(client: NodeId): number {
    return [...this.#listeners.values()].filter((listeners) => listeners.has(client)).length;
  }
}

export interface RedisOptions {
  readonly aof: AofMode;
  /** RDB settings. They apply only if the append-only file is off. */
  readonly snapshots: SnapshotOptions;
  readonly memory: MemoryOptions;
  /** Another application that shares the server, or null. */
  readonly neighbour: NeighbourOptions | null;
  /** Time for which a restarted server ignores requests, in µs. */
  readonly restartDelayUs: number;
  /** Null for a standalone server. */
  readonly replication: ReplicationOptions | null;
  /** Interval of the active expiry cycle in µs. Redis' `hz 10` corresponds to 100,000. */
  readonly activeExpiryUs: number;
  /**
   * Clock that TTLs are measured on. Redis always uses `wall`; `monotonic` exists for comparison.
   */
  readonly expiryClock: 'wall' | 'monotonic';
}

/** The append-only file is rewritten in the first expiry cycle that finds this many records. */
export const MAX_AOF_RECORDS = 100;
const EXPIRY_TIMER = 'active-expiry';
const OPEN_TIMER = 'open';
const READ_ONLY = error("READONLY You can't write against a read only replica.");

/**
 * A simulated Redis server. As in Redis, TTLs use the wall clock, which can jump. Its guarantees
 * are implemented in the protected methods, so that a subclass can plant bugs in them.
 */
export class RedisNode implements NodeProgram {
  readonly store: RedisStore;
  readonly replication: Replication | null;
  readonly #env: NodeEnv;
  readonly #options: RedisOptions;
  readonly #observer: RedisObserver | null;
  readonly #aof: AppendOnlyFile;
  /** Null if the append-only file is enabled. */
  readonly #snapshots: Snapshots | null;
  readonly #memory: Evictor;
  readonly #neighbour: Neighbour | null;
  #open = false;
  #client: NodeId | null = null;
  /** Changes made so far by the current command. Null between commands. */
  #effects: Effect[] | null = null;
  readonly #subscriptions = new Subscriptions();
  /** Messages published so far by the current command. */
  #published: { readonly to: NodeId; readonly message: Published }[] = [];
  /** Time of the last active expiry cycle, or null before the first one. */
  #cycleUs: number | null = null;

  constructor(env: NodeEnv, options: RedisOptions, observer: RedisObserver | null) {
    this.#env = env;
    this.#options = options;
    this.#observer = observer;
    this.#aof = this.createAppendOnlyFile(env, options.aof);
    this.store = new RedisStore(
      (effect, before) => {
        this.#onChange(effect, before);
      },
      (channel, text) => this.#publish(channel, text),
      {
        writeError: () => {
          if (this.#aof.rejectsWrites) return FILE_FAILING;
          return this.#snapshots?.rejectsWrites === true ? SNAPSHOT_FAILING : null;
        },
        makeRoom: () => this.#memory.makeRoom(),
        used: (key) => {
          this.#memory.used(key);
        },
      },
    );
    const { store } = this;
    this.#snapshots =
      options.aof === 'off' ? new Snapshots(env, options.snapshots, () => store.entries()) : null;
    this.#memory = new Evictor(options.memory, {
      entries: () => store.entries(),
      stored: (key) => store.stored(key),
      evict: (key) => {
        if (!isNeighbourKey(key)) env.mark('evicted', { key });
        store.evict(key);
      },
      nowMs: () => this.#nowMs(),
      random: env.random('eviction'),
    });
    this.#neighbour = options.neighbour === null ? null : new Neighbour(env, options.neighbour);
    this.replication =
      options.replication === null ? null : new Replication(env, options.replication, this.store);
  }

  protected createAppendOnlyFile(env: NodeEnv, mode: AofMode): AppendOnlyFile {
    return new AppendOnlyFile(env, mode);
  }

  onStart(): void {
    const onRecovered = this.#observer?.savedKeys?.recovering(this.#env);
    for (const effect of this.recovered()) this.store.apply(effect);
    onRecovered?.(this.store);
    this.#memory.onDataReplaced();
    if (this.#env.incarnation > 1) this.#markRestart();
    this.#neighbour?.start();
    const silenceUs = this.#env.incarnation > 1 ? this.silenceUs() : 0;
    if (silenceUs > 0) this.#env.setTimer(OPEN_TIMER, silenceUs);
    else this.#startServing();
    this.#env.setTimer(EXPIRY_TIMER, this.#options.activeExpiryUs);
    this.replication?.start();
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Replicate') this.#applyReplication(message as Replicate);
    else if (this.#open) {
      const { command } = message as RedisRequest;
      const reply = this.role === 'replica' ? READ_ONLY : this.#executeCommand(command, from);
      this.whenSafe(() => {
        this.#observer?.onReply(this.#env.id, command, reply, this.#sinceCycleMs());
        this.#env.reply(from, replyTo, { type: 'RedisReply', reply });
      });
    }
  }

  #applyReplication(message: Replicate): void {
    this.#aof.write(this.replication?.receive(message) ?? []);
    this.#memory.onDataReplaced();
    for (const { channel, text } of message.published) this.#queueForSubscribers(channel, text);
    this.#flushPublished();
    // No reply is waiting, but `appendfsync always` must still fsync.
    this.#aof.whenSafe(() => undefined);
    for (const [key] of this.store.entries()) this.#reportStored(key, null);
  }

  #executeCommand(command: readonly string[], from: NodeId): RedisReply['reply'] {
    this.#client = from;
    this.#observer?.onCommand(this.#env.id, command, from);
    this.#effects = [];
    const reply =
      this.#subscriptions.execute(command, from) ?? this.store.execute(command, this.#nowMs());
    this.#aof.write(this.#effects);
    this.#effects = null;
    this.#client = null;
    this.#flushPublished();
    return reply;
  }

  onTimer(name: string): void {
    if (name === OPEN_TIMER) this.#startServing();
    else if (name === EXPIRY_TIMER) {
      if (this.role !== 'replica') this.expireOverdue();
      if (this.#snapshots === null) this.#aof.rewriteAt(MAX_AOF_RECORDS);
      else this.#snapshots.onRound();
      this.#env.setTimer(EXPIRY_TIMER, this.#options.activeExpiryUs);
    } else if (this.#neighbour?.isTimer(name) === true) this.#serveNeighbour();
    else if (!this.#aof.onTimer(name) && this.#snapshots?.onTimer(name) !== true)
      this.replication?.onTimer(name);
  }

  onSynced(token: number, failure: DiskError | null): void {
    if (this.#snapshots === null) this.#aof.onSynced(token, failure);
    // The shutdown snapshot failed, so the server keeps running.
    else if (this.#snapshots.onSynced(token, failure)) this.#open = true;
  }

  /** Handles SHUTDOWN or SIGTERM: stops serving requests, persists the data and exits. */
  onStop(): void {
    this.#open = false;
    this.replication?.handOver();
    const end = (): void => {
      this.#observer?.savedKeys?.shutDown(this.#env, this.store);
      this.#env.exit('asked to end');
    };
    if (this.#snapshots === null) this.#aof.close(end);
    else this.#snapshots.close(end);
  }

  get subscriptionCount(): number {
    return this.#subscriptions.size;
  }

  get aofRecordCount(): number {
    return this.#env.disk.read(AOF_FILE).length;
  }

  get role(): 'starting' | 'primary' | 'replica' {
    if (!this.#open) return 'starting';
    return this.replication?.isReplica === true ? 'replica' : 'primary';
  }

  /**
   * Starts serving requests. Before this point the server cannot grant a lock, even if it has lost
   * data.
   */
  #markRestart(): void {
    const keys = [...this.store.entries()].length;
    const summary = fact`restarted and recovered ${keys} ${keys === 1 ? fact`key` : fact`keys`}`;
    this.#env.mark('restarted', markSummary({ keys }, summary));
  }

  #startServing(): void {
    this.#open = true;
    this.#observer?.started(this.#env.id, (key) => this.#peek(key));
    for (const [key] of this.store.entries()) this.#reportStored(key, null);
  }

  /** Runs the active expiry cycle, which removes expired keys even if no client accesses them. */
  protected expireOverdue(): void {
    this.store.expire(this.#nowMs());
    this.#cycleUs = this.#env.monotonicUs();
  }

  /** Returns the changes recovered from disk, oldest first. */
  protected recovered(): readonly Effect[] {
    return this.#snapshots === null ? this.#aof.load() : this.#snapshots.load();
  }

  /** Returns the time for which a restarted server ignores requests, in µs. */
  protected silenceUs(): number {
    return this.#options.restartDelayUs;
  }

  /** Sends the reply once the append-only file is as durable as the fsync policy requires. */
  protected whenSafe(sendReply: () => void): void {
    this.#aof.whenSafe(sendReply);
  }

  /** The neighbour's commands bypass the simulated network. */
  #serveNeighbour(): void {
    if (this.role === 'primary') {
      this.#effects = [];
      this.store.execute(this.#neighbour!.command(), this.#nowMs());
      this.#aof.write(this.#effects);
      this.#effects = null;
      this.#aof.whenSafe(() => undefined);
    }
    this.#neighbour!.start();
  }

  #publish(channel: string, text: string): number {
    this.replication?.published({ type: 'Published', channel, text });
    return this.#queueForSubscribers(channel, text);
  }

  /** Queues the message for local subscribers and returns their number. */
  #queueForSubscribers(channel: string, text: string): number {
    const listeners = this.#subscriptions.getSubscribers(channel);
    const message: Published = { type: 'Published', channel, text };
    this.#published.push(...listeners.map((to) => ({ to, message })));
    return listeners.length;
  }

  /**
   * Sends queued pub/sub messages no earlier than replies. Redis writes to no client until the
   * append-only file satisfies the fsync policy.
   */
  #flushPublished(): void {
    if (this.#published.length === 0) return;
    const published = this.#published;
    this.#published = [];
    this.whenSafe(() => {
      for (const { to, message } of published) this.#env.send(to, message);
    });
  }

  #nowMs(): number {
    const { expiryClock } = this.#options;
    return Math.floor(
      (expiryClock === 'wall' ? this.#env.wallUs() : this.#env.monotonicUs()) / 1_000,
    );
  }

  /** Upper bound on how long a key can have been expired, regardless of clock jumps. */
  #sinceCycleMs(): number {
    return this.#cycleUs === null ? Infinity : (this.#env.monotonicUs() - this.#cycleUs) / 1_000;
  }

  #peek(key: string): ObservedKey | null {
    const stored = this.store.stored(key);
    if (stored === undefined) return null;
    const { value, deadlineMs } = stored;
    if (typeof value !== 'string') return null;
    if (deadlineMs === null) return { value, remainingMs: null };
    return {
      value,
      remainingMs: Math.max(Number(deadlineMs) - this.#nowMs(), -this.#sinceCycleMs()),
    };
  }

  #onChange(effect: Effect, before: StoredValue | undefined): void {
    const isCommand = effect.op === 'set' || (effect.why !== 'expired' && effect.why !== 'evicted');
    if (effect.op === 'del' && effect.why === 'expired')
      this.#env.tell?.(() => fact`expires key ${effect.key}`);
    this.#snapshots?.changed(effect, before);
    this.#memory.changed(effect.key, before?.value, effect.op === 'set' ? effect.value : undefined);
    // An expiry or eviction gets its own AOF record, separate from the command that triggered it.
    if (this.#effects === null || !isCommand) this.#aof.write([effect]);
    else this.#effects.push(effect);
    this.replication?.changed();
    if (this.#observer === null || isNeighbourKey(effect.key)) return;
    const { id } = this.#env;
    this.#reportQueue(effect);
    if (
      typeof before?.value === 'string' &&
      (effect.op === 'del' || before.value !== effect.value)
    ) {
      const overdueMs =
        before.deadlineMs === null
          ? 0
          : Math.min(this.#nowMs() - Number(before.deadlineMs), this.#sinceCycleMs());
      const why = effect.op === 'del' ? effect.why : 'overwritten';
      const by = why === 'evicted' ? null : this.#client;
      this.#observer.removed(id, effect.key, before.value, why, by, overdueMs);
    }
    if (effect.op === 'set') this.#reportStored(effect.key, this.#client);
  }

  #reportQueue(effect: Effect): void {
    const items = effect.op === 'del' ? [] : listItems(effect.value);
    if (items !== null) this.#observer?.queued(this.#env.id, effect.key, items);
  }

  #reportStored(key: string, by: NodeId | null): void {
    const copy = this.#observer === null || isNeighbourKey(key) ? null : this.#peek(key);
    if (copy !== null) this.#observer!.stored(this.#env.id, key, copy, by);
  }
}
