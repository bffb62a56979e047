// Overview: A node of a Redis Cluster. It redirects clients by hash slot, detects failed nodes over
// the cluster bus, and replaces a failed master by election. The rules follow `cluster.c` of Redis
// 7.0. The data itself is copied by `../replication`.

import type { ErrorReply } from '../../../../redis/index.ts';
import { Primaries, type Message, type NodeId } from '../../../../sim/index.ts';
import { sortByHash } from '../../../../util/index.ts';
import type { Cluster } from '../../cluster.ts';
import type { RedisServer } from '../redis-server.ts';
import { Replication, type ReplicationSettings } from '../replication/replication.ts';
import type { ServerCommand } from '../server-command.ts';
import type { ServerMode } from '../server-mode.ts';
import type { Session } from '../session.ts';
import { ClusterBus } from './cluster-bus.ts';
import { createClusterCommands } from './cluster-commands.ts';
import {
  ClusterView,
  createInitialView,
  type ClusterNode,
  type SavedView,
} from './cluster-view.ts';
import { Elections } from './elections.ts';
import { FailureDetector } from './failure-detector.ts';
import { getKeySlot } from './hash-slots.ts';
import { KeyMigration, MIGRATION_TIMER } from './key-migration.ts';
import type { BusMessage, Header } from './messages.ts';
import { checkBlockedClient, checkClientCommand, checkScriptCommand } from './redirections.ts';
import { Resharder } from './resharder.ts';
import { SlotOwnership } from './slot-ownership.ts';

const CONFIG_FILE = 'nodes.conf';
const FAILOVER_TIMER = 'planned-failover';

export interface ClusterOptions {
  readonly shards: number;
  readonly reshardEveryMs: number | null;
  readonly replication: Omit<ReplicationSettings, 'primary' | 'replicas'>;
}

export class ClusterMode implements ServerMode {
  readonly name = 'cluster';
  readonly commands: ReadonlyMap<string, ServerCommand> = createClusterCommands(this);
  readonly server: RedisServer;
  readonly primaries: Primaries;
  readonly view: ClusterView;
  readonly replication: Replication;
  readonly bus: ClusterBus;
  readonly detector: FailureDetector;
  readonly elections = new Elections(this);
  readonly ownership = new SlotOwnership(this);
  readonly migration = new KeyMigration(this);
  readonly #resharder: Resharder;

  constructor(server: RedisServer, { members, index }: Cluster, options: ClusterOptions) {
    const { env, tcp } = server;
    const { shards, reshardEveryMs } = options;
    this.server = server;
    this.primaries = Primaries.of(tcp.simulation);
    this.view = new ClusterView(
      members.map((node) => ({ node, name: env.nameOf(node), address: tcp.addressOf(node) })),
      index,
      server.config.read<SavedView>(CONFIG_FILE) ?? createInitialView(members.length, shards),
    );
    const [primary, ...replicas] = members.filter((_, at) => at % shards === index % shards);
    this.replication = new Replication(server, {
      ...options.replication,
      primary: primary!,
      replicas,
    });
    this.bus = new ClusterBus(env, {
      createHeader: () => this.#createHeader(),
      whenDurable: (send) => {
        this.saveIfChanged();
        server.config.whenDurable(send);
      },
      onHeader: (from, header) => {
        this.ownership.onHeader(this.#findNode(from), header);
        this.detector.onGossip(this.#findNode(from), header.failing);
      },
      onMessage: (from, message) => {
        this.#handle(this.#findNode(from), message);
      },
    });
    this.detector = new FailureDetector(this, env.incarnation === 1);
    this.#resharder = new Resharder(this, reshardEveryMs);
  }

  /** Failure detection uses the monotonic clock. */
  get nowMs(): number {
    return this.server.env.monotonicUs() / 1_000;
  }

  get nodeTimeoutMs(): number {
    return this.server.parameters.getNumber('cluster-node-timeout');
  }

  onStart(): void {
    const { env } = this.server;
    const { myself } = this.view;
    this.replication.start(myself.master?.node ?? null);
    if (myself.master === null)
      this.primaries.claim(env, { epoch: myself.configEpoch, shard: myself.shard });
    this.primaries.onFailover(env, ({ primary }) => {
      const replicas = this.view.getReplicas(this.#findNode(primary));
      if (replicas.find(({ health }) => health === 'ok') === myself)
        env.setTimer(FAILOVER_TIMER, 0);
    });
  }

  onRound(): void {
    this.bus.retransmit(this.nodeTimeoutMs);
    this.detector.onRound();
    this.elections.advance();
    this.#resharder.onRound();
    this.#redirectBlockedClients();
    this.saveIfChanged();
  }

  onTimer(name: string): void {
    if (name === MIGRATION_TIMER) this.migration.onTimeout();
    else if (name === FAILOVER_TIMER && this.view.myself.master !== null)
      this.elections.startManualFailover(false);
  }

  onMessage(from: NodeId, message: Message): void {
    this.bus.receive(from, message);
    this.saveIfChanged();
  }

  checkCommand(session: Session, argv: readonly string[]): ErrorReply | null {
    return checkClientCommand(this, session, argv);
  }

  checkScriptCommand(
    session: Session,
    argv: readonly string[],
    slotKeys: string[] | null,
  ): ErrorReply | null {
    return checkScriptCommand(this, session, argv, slotKeys);
  }

  /** A message reaches the subscribers of all nodes, and a sharded one those of its shard. */
  onPublish(channel: string, text: string, isSharded: boolean): void {
    const { others, myMaster } = this.view;
    const type = isSharded ? 'ClusterShardPublish' : 'ClusterPublish';
    for (const node of others)
      if (!isSharded || (node.master ?? node) === myMaster)
        this.bus.send(node.node, { type, channel, text });
  }

  broadcast(message: BusMessage): void {
    for (const { node } of this.view.others) this.bus.send(node, message);
  }

  saveIfChanged(): void {
    if (!this.view.isDirty) return;
    this.view.isDirty = false;
    this.server.config.write(CONFIG_FILE, this.view.save());
  }

  /** Returns the nodes in the order of this server's hash table. */
  listNodes(): readonly ClusterNode[] {
    return sortByHash(this.view.nodes, ({ id }) => id, this.server.hashSeed);
  }

  hasKey(key: string): boolean {
    const stored = this.server.store(0).stored(key);
    return stored !== undefined && Number(stored.deadlineMs ?? Infinity) > this.server.nowMs();
  }

  listKeys(slot: number): readonly string[] {
    const names = this.server.store(0).namesAt(this.server.nowMs());
    return names.filter((key) => getKeySlot(key) === slot).reverse();
  }

  #handle(sender: ClusterNode, message: BusMessage): void {
    const { channels } = this.server;
    switch (message.type) {
      case 'ClusterPing':
        this.bus.sendHeartbeat(sender.node, 'ClusterPong');
        break;
      case 'ClusterPong':
        this.detector.onPong(sender);
        break;
      case 'ClusterAnnounce':
        // Its header is all that it carries.
        break;
      case 'ClusterFail':
        this.detector.markFailed(this.view.nodes[message.node]!);
        break;
      case 'ClusterUpdate':
        this.ownership.onUpdate(message);
        break;
      case 'ClusterVoteRequest':
        this.elections.onVoteRequest(sender, message);
        break;
      case 'ClusterVote':
        this.elections.onVote(sender, message.epoch);
        break;
      case 'ClusterPauseRequest':
        this.elections.onPauseRequest(sender);
        break;
      case 'ClusterPaused':
        this.elections.onPaused(sender, message.offset);
        break;
      case 'ClusterPublish':
        channels.publish(message.channel, message.text);
        break;
      case 'ClusterShardPublish':
        channels.publishToShard(message.channel, message.text);
        break;
      case 'ClusterRestore':
        this.migration.onRestore(sender, message);
        break;
      case 'ClusterRestored':
        this.migration.onRestored(message);
        break;
      case 'ClusterOfferSlot':
      case 'ClusterPullSlot':
      case 'ClusterSlotEmpty':
        this.#resharder.onStep(sender, message);
    }
  }

  #createHeader(): Header {
    const { view } = this;
    const { myself, myMaster } = view;
    return {
      currentEpoch: view.currentEpoch,
      master: myself.master?.index ?? null,
      shard: myself.shard,
      configEpoch: myMaster.configEpoch,
      slots: view.getClaimedSlots(myMaster),
      replicationOffset: this.replication.offset,
      failing: view.others.filter(({ health }) => health !== 'ok').map(({ index }) => index),
    };
  }

  #redirectBlockedClients(): void {
    const { sessions, waiting } = this.server;
    if (waiting.count === 0) return;
    for (const session of sessions.values()) {
      const key = session.waiting?.keys[0];
      const redirection = key === undefined ? null : checkBlockedClient(this, session, key);
      if (redirection === null) continue;
      session.waiting = { ...session.waiting!, timeoutReply: redirection };
      waiting.timeOut(session);
    }
  }

  #findNode(id: NodeId): ClusterNode {
    return this.view.nodes.find(({ node }) => node === id)!;
  }
}
