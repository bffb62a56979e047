// Overview: Asynchronous Redis replication, after `replication.c` of Redis 7.0. A primary streams
// the effects of its commands to its replicas, which continue from their offset or load a snapshot.
// Nothing here decides a failover: Sentinel, the cluster or `member.ts` call `promote` and `follow`.

import {
  readUndamaged,
  CHECK_INVARIANTS,
  IncarnationEnv,
  invariant,
  type Message,
  type NodeEnv,
  type NodeId,
} from '../../../../sim/index.ts';
import { error, type Effect, type ErrorReply, type RedisStore } from '../../../../redis/index.ts';
import { Backlog, type BacklogEntry } from './backlog.ts';
import { Payload, type FullSync, type ReplicationMessage, type Stream } from './messages.ts';
import { LINK_TIMEOUT_US, ReplicaLinks, type Lag, type ReplicaLink } from './replica-links.ts';
import { WriteLedger } from './write-ledger.ts';

export interface ReplicationSettings {
  /** The roles at time 0. */
  readonly primary: NodeId;
  readonly replicas: readonly NodeId[];
  readonly lagMs: Lag;
  readonly minReplicasToWrite: number;
  readonly minReplicasMaxLagS: number;
}

/** The parts of the Redis server that replication uses. */
interface ReplicatedServer {
  readonly env: NodeEnv;
  readonly stores: readonly RedisStore[];
  readonly waiting: { disconnectAll(): void };
  holdClients(): void;
  releaseClients(): void;
  applyEffects(effects: readonly Effect[]): void;
  publish(channel: string, text: string): number;
  publishToShard(channel: string, text: string): number;
}

/** A point in a history of the data. */
interface Position {
  readonly replicationId: string;
  readonly offset: number;
}

const READ_ONLY = error("READONLY You can't write against a read only replica.");
const NO_REPLICAS = error('NOREPLICAS Not enough good replicas to write.');
const FIRST_LINK = 'first';
/** The position of the RDB snapshot that a graceful shutdown wrote. */
const POSITION_FILE = 'dump.rdb.position';
/** The interval of Redis' `replicationCron`. */
const CRON_EVERY_US = 1_000_000;

/** Returns a run ID or replication ID, which is 40 hexadecimal digits. */
export function createId(env: NodeEnv): string {
  const random = env.random('redis-id');
  return Array.from({ length: 10 }, () => random.between(0x1000, 0xffff).toString(16)).join('');
}

export class Replication {
  readonly settings: ReplicationSettings;
  /** The node that this one follows, or null if it is a primary. */
  primary: NodeId | null = null;
  isLinkUp = false;
  /** Whether the link to a primary has been up since the process started. */
  hasSynced = false;
  replicationId: string;
  /** The end of the previous history. A replica that is not past it can continue. */
  previous: Position | null = null;
  backlog = new Backlog(0);
  /** The time at which the primary last sent something. */
  lastReceivedUs = 0;
  readonly #server: ReplicatedServer;
  readonly #env: NodeEnv;
  readonly #replicas: ReplicaLinks;
  readonly #ledger: WriteLedger;
  #link = FIRST_LINK;
  #linkCount = 0;
  #linkDownSinceUs: number;
  #cronUs = 0;
  #published: BacklogEntry['published'][number][] = [];
  #drain: { readonly untilUs: number; readonly callbacks: readonly (() => void)[] } | null = null;

  constructor(server: ReplicatedServer, settings: ReplicationSettings) {
    this.settings = settings;
    this.#server = server;
    this.#env = server.env;
    this.#ledger = WriteLedger.of(server.env);
    this.#replicas = new ReplicaLinks(server.env, this, settings.lagMs);
    this.#linkDownSinceUs = server.env.monotonicUs();
    const isFirstBoot = server.env.incarnation === 1;
    this.replicationId = isFirstBoot
      ? String(settings.primary).padStart(40, 'a')
      : createId(server.env);
  }

  get offset(): number {
    return this.backlog.offset;
  }

  get linkDownMs(): number {
    if (this.isLinkUp || this.primary === null) return 0;
    return Math.floor((this.#env.monotonicUs() - this.#linkDownSinceUs) / 1_000);
  }

  /** The error for write commands, or null if they are allowed. */
  get writeError(): ErrorReply | null {
    if (this.primary !== null) return READ_ONLY;
    const { minReplicasToWrite, minReplicasMaxLagS } = this.settings;
    if (minReplicasToWrite === 0 || minReplicasMaxLagS === 0) return null;
    return this.countGoodReplicas() < minReplicasToWrite ? NO_REPLICAS : null;
  }

  /** Redis' `refreshGoodSlavesCount`. */
  countGoodReplicas(): number {
    const limitUs = this.#env.monotonicUs() - (this.settings.minReplicasMaxLagS + 1) * 1_000_000;
    return this.listReplicas().filter(({ lastAckUs }) => lastAckUs > limitUs).length;
  }

  /** Returns the replicas that are online. */
  listReplicas(): readonly ReplicaLink[] {
    return this.#replicas.listOnline();
  }

  /** Returns the connected replicas, including those that wait for a snapshot. */
  listConnected(): readonly ReplicaLink[] {
    return this.#replicas.list();
  }

  /** Starts as a replica of `primary`, or as a primary if that is null. */
  start(primary: NodeId | null): void {
    this.#ledger.onLoaded(this.#server.stores);
    this.#closeLinksOnExit();
    this.primary = primary;
    if (this.#env.incarnation === 1) {
      this.isLinkUp = this.hasSynced = primary !== null;
      if (primary === null)
        for (const node of this.settings.replicas) this.#replicas.add(node, FIRST_LINK, 0);
      return;
    }
    const [saved] = readUndamaged(this.#env.disk, POSITION_FILE) as readonly (
      | Position
      | undefined
    )[];
    if (saved !== undefined) {
      this.#env.disk.remove(POSITION_FILE);
      this.backlog = new Backlog(saved.offset);
      if (primary === null) this.previous = saved;
      else this.replicationId = saved.replicationId;
    }
    if (primary !== null) this.#connect();
  }

  /** Returns a function that stores the current position beside a snapshot of the current data. */
  preparePosition(): () => void {
    const position: Position = { replicationId: this.replicationId, offset: this.offset };
    return () => {
      this.#env.disk.put(POSITION_FILE, position);
    };
  }

  /** `REPLICAOF NO ONE`. */
  promote(): void {
    if (this.primary === null) return;
    WriteLedger.of(this.#env, this.primary).reportMissingFrom(this.#ledger.head, this.#env);
    this.#disconnect();
    this.primary = null;
    this.#switchHistory(createId(this.#env));
  }

  /** `REPLICAOF host port`. */
  follow(primary: NodeId): void {
    if (this.primary === primary) return;
    this.#server.waiting.disconnectAll();
    this.#disconnect();
    if (this.primary === null) this.#linkDownSinceUs = this.#env.monotonicUs();
    this.primary = primary;
    this.#connect();
  }

  /** Holds the clients' commands until all replicas have the whole stream, or the time is up. */
  drain(timeoutMs: number, done: () => void): void {
    // A shutdown and a planned failover can overlap.
    const callbacks = [...(this.#drain?.callbacks ?? []), done];
    this.#drain = { untilUs: this.#env.monotonicUs() + timeoutMs * 1_000, callbacks };
    this.#server.holdClients();
    this.requestAcks();
    this.#checkDrain();
  }

  requestAcks(): void {
    this.#replicas.requestAcks();
  }

  /** Adds a message to the next entry of the stream. A replica's own messages stay local. */
  publish(channel: string, text: string, isSharded = false): void {
    if (this.primary === null) this.#published.push([channel, text, isSharded]);
  }

  /** Adds the changes of one command to the stream. */
  append(effects: readonly Effect[], argv: readonly string[] | null): void {
    if (this.primary !== null || effects.length + this.#published.length === 0) return;
    const write = this.#ledger.record(effects, argv);
    this.backlog.append({ effects, published: this.#published, write });
    this.#published = [];
  }

  flush(): void {
    this.#replicas.flush();
  }

  takeSnapshot(): FullSync['snapshot'] {
    const effects = this.#server.stores.flatMap((store, database) =>
      store.entries().map(([key, stored]): Effect => ({ op: 'set', key, ...stored, database })),
    );
    return new Payload({ effects, head: this.#ledger.head });
  }

  onRound(): void {
    this.#replicas.onRound();
    this.#checkDrain();
    const nowUs = this.#env.monotonicUs();
    if (this.primary === null || nowUs - this.#cronUs < CRON_EVERY_US) return;
    this.#cronUs = nowUs;
    if (this.isLinkUp && nowUs - this.lastReceivedUs > LINK_TIMEOUT_US) this.#disconnect();
    if (this.isLinkUp) this.#acknowledge();
    else this.#requestSync();
  }

  /** Returns false if the message is not about replication. */
  onMessage(from: NodeId, received: Message): boolean {
    const message = received as ReplicationMessage;
    const isFromPrimary = from === this.primary && message.link === this.#link;
    switch (message.type) {
      case 'redis-psync':
        // A replica without a link of its own replies NOMASTERLINK, and is asked again.
        if (this.primary === null || this.isLinkUp)
          this.#replicas.onPsync(from, message, this.#canContinue(message));
        return true;
      case 'redis-ack':
        this.#replicas.onAck(from, message);
        this.#checkDrain();
        return true;
      case 'redis-close':
        if (isFromPrimary) this.#dropLink();
        else this.#replicas.onClose(from, message.link);
        return true;
      case 'redis-stream':
      case 'redis-full-sync':
        if (!isFromPrimary) this.#env.send(from, { type: 'redis-close', link: message.link });
        else if (message.type === 'redis-stream') this.#onStream(message);
        else this.#onFullSync(message);
        return true;
      default:
        return false;
    }
  }

  /** Redis' `masterTryPartialResynchronization`. */
  #canContinue({ replicationId, offset }: Position): boolean {
    const isSameHistory =
      replicationId === this.replicationId ||
      (replicationId === this.previous?.replicationId && offset <= this.previous.offset);
    return isSameHistory && offset >= this.backlog.firstOffset && offset <= this.offset;
  }

  #onStream({ replicationId, offset, entries, wantsAck }: Stream): void {
    if (replicationId !== this.replicationId) this.#switchHistory(replicationId);
    this.#markLinkUp();
    for (const entry of entries.open()) {
      if (entry.start !== this.offset) continue;
      this.backlog.push(entry);
      this.#ledger.head = entry.write;
      this.#server.applyEffects(entry.effects);
      for (const [channel, text, isSharded] of entry.published)
        if (isSharded) this.#server.publishToShard(channel, text);
        else this.#server.publish(channel, text);
    }
    if (CHECK_INVARIANTS) invariant(offset <= this.offset, 'Redis: received <= applied');
    if (wantsAck) this.#acknowledge();
  }

  #onFullSync({ replicationId, offset, snapshot }: FullSync): void {
    if (!this.isLinkUp || offset > this.offset) {
      const { effects, head } = snapshot.open();
      const removals = this.#server.stores.flatMap((store, database) =>
        store.entries().map(([key]): Effect => ({ op: 'del', key, why: 'deleted', database })),
      );
      this.#ledger.reportMissingFrom(head, this.#env);
      this.#ledger.head = head;
      this.#server.applyEffects([...removals, ...effects]);
      this.#replicas.closeAll();
      this.replicationId = replicationId;
      this.previous = null;
      this.backlog = new Backlog(offset);
    }
    this.#markLinkUp();
    this.#acknowledge();
  }

  /** Redis' `shiftReplicationId`. The replicas reconnect, and so learn the new ID. */
  #switchHistory(replicationId: string): void {
    this.previous = { replicationId: this.replicationId, offset: this.offset };
    this.replicationId = replicationId;
    this.#replicas.closeAll();
  }

  #markLinkUp(): void {
    this.isLinkUp = this.hasSynced = true;
    this.lastReceivedUs = this.#env.monotonicUs();
  }

  #connect(): void {
    this.#dropLink();
    this.#requestSync();
  }

  #disconnect(): void {
    if (this.primary !== null)
      this.#env.send(this.primary, { type: 'redis-close', link: this.#link });
    this.#dropLink();
  }

  #dropLink(): void {
    if (this.isLinkUp) this.#linkDownSinceUs = this.#env.monotonicUs();
    this.isLinkUp = false;
    this.#linkCount += 1;
    this.#link = `${this.#env.name} ${this.#env.incarnation}.${this.#linkCount}`;
  }

  #requestSync(): void {
    const { replicationId, offset } = this;
    this.#env.send(this.primary!, { type: 'redis-psync', link: this.#link, replicationId, offset });
  }

  #acknowledge(): void {
    this.#env.send(this.primary!, { type: 'redis-ack', link: this.#link, offset: this.offset });
  }

  #checkDrain(): void {
    if (this.#drain === null) return;
    const { untilUs, callbacks } = this.#drain;
    const isBehind = this.listReplicas().some(({ offset }) => offset < this.offset);
    if (isBehind && this.#env.monotonicUs() < untilUs) return;
    this.#drain = null;
    for (const done of callbacks) done();
    this.#server.releaseClients();
  }

  /** The kernel closes the connections of a process that ends, unless the machine loses power. */
  #closeLinksOnExit(): void {
    const host = IncarnationEnv.hostOf(this.#env);
    host.onNextCrash((cause) => {
      if (cause === 'power-loss') return;
      const upstream = this.primary === null ? [] : [{ node: this.primary, link: this.#link }];
      for (const { node, link } of [...upstream, ...this.#replicas.list()]) {
        const message: ReplicationMessage = { type: 'redis-close', link };
        host.simulation.transport.send(host.id, node, message, 0);
      }
    });
  }
}
