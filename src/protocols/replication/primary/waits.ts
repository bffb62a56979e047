import { fact, type Fact } from '../../../checker/index.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { NeedlessWaits } from '../../kit/needless-waits.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import type { StoreConfig } from '../config.ts';
import type { ReplicaMessage } from './messages.ts';
import type { Replica } from './replica.ts';
import { shipsAfterSync } from './sync-rules.ts';

/** A running replica, and what it has sent. */
interface Watched {
  readonly replica: Replica;
  /** For each other server, the log position at which the last shipment ended. */
  readonly shipped: number[];
  /** The most writes that it has acknowledged since it last asked to catch up. */
  reported: number;
}

/** Checks that log shipping leaves nothing to a heartbeat that it can do at once. */
export class ReplicaWaits extends NeedlessWaits<ReplicaMessage> {
  readonly #config: StoreConfig;
  readonly #servers: readonly NodeId[];
  readonly #watched = new Map<NodeId, Watched>();

  constructor(context: MonitorContext<StoreConfig>) {
    super(context);
    this.#config = context.config;
    this.#servers = context.servers;
  }

  watch(replica: Replica): void {
    this.#watched.set(replica.env.id, { replica, shipped: [], reported: 0 });
  }

  override interrupted(node: NodeId): void {
    super.interrupted(node);
    this.#watched.delete(node);
  }

  override onSend(from: NodeId, to: NodeId, message: Message): void {
    super.onSend(from, to, message);
    const watched = this.#watched.get(from);
    if (watched === undefined) return;
    const sent = message as ReplicaMessage;
    if (sent.type === 'Ship') watched.shipped[to] = sent.after + sent.entries.length;
    else if (sent.type === 'Copy') watched.shipped[to] = sent.common + sent.entries.length;
    else if (sent.type === 'Follow') watched.reported = 0;
    else if (sent.type === 'Have') watched.reported = Math.max(watched.reported, sent.length);
  }

  protected override expect(
    from: NodeId,
    to: NodeId,
    message: ReplicaMessage,
  ): (() => Fact | null) | null {
    if (message.type !== 'Ship' || message.entries.length === 0) return null;
    const replica = this.#watched.get(to)?.replica;
    if (replica?.isFollowing !== true || replica.epoch !== message.epoch) return null;
    const { length } = replica.writes;
    if (message.after <= length) return null;
    // A replica that appends the writes despite the gap violates `same-order` instead.
    return () =>
      replica.writes.length > length || this.findSent(from, ({ type }) => type === 'Follow')
        ? null
        : fact`${this.name(to)} has missed writes of ${this.name(from)}, but did not ask to catch up.`;
  }

  protected override findOpenStep(node: NodeId): Fact | null {
    const watched = this.#watched.get(node);
    if (watched?.replica.isServing !== true) return null;
    const { replica, reported } = watched;
    if (replica.role === 'primary') return this.#findUnshipped(watched);
    if (!replica.isFollowing) return null;
    const length = this.#countHeld(replica);
    return reported >= length
      ? null
      : fact`${this.name(node)} has write ${length} of the log, but did not acknowledge it to ${this.name(replica.primary!)}.`;
  }

  #findUnshipped({ replica, shipped }: Watched): Fact | null {
    const config = this.#config;
    // These settings batch writes on purpose.
    if (config.shipEveryUs > 0 || config.flush === 'buffered') return null;
    const { env, writes, flushed } = replica;
    const length = shipsAfterSync(config, this.#servers.length) ? flushed : writes.length;
    for (const id of this.#servers)
      if (id !== env.id && (shipped[id] ?? 0) < length)
        return fact`${this.name(env.id)} can ship write ${length} of the log, but did not send it to ${this.name(id)}.`;
    return null;
  }

  /** Counts the writes that a replica has in the sense of `copyHas`. */
  #countHeld({ writes, flushed, applied }: Replica): number {
    const { copyHas, flush } = this.#config;
    if (copyHas === 'received') return writes.length;
    const stored = flush === 'always' ? flushed : writes.length;
    return copyHas === 'flushed' ? stored : Math.min(stored, applied.length);
  }
}
