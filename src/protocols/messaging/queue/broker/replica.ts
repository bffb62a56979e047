import type { Message, NodeEnv, NodeId } from '../../../../sim/index.ts';
import { LoggedNode } from '../../../kit/logged-node.ts';
import { BrokerState } from './broker-state.ts';
import type { MessagingConfig } from '../config.ts';
import { deliveriesFor } from '../deliveries.ts';
import type { Align, MessagingMessage, Pull, Replicate } from '../messages.ts';
import type { MessagingObserver } from '../observer.ts';
import { findGroup, type Roles } from '../roles.ts';
import type { Entry } from '../records.ts';

/**
 * A replica of the broker's log. Consumers read from it while the broker is unreachable. It accepts
 * no writes.
 */
export class Replica extends LoggedNode<Entry> {
  protected readonly config: MessagingConfig;
  readonly #observer: MessagingObserver | null;
  readonly #roles: Roles;
  #entries: Entry[] = [];
  /** The broker epoch that this replica follows, or 0 if there is none yet. */
  #epoch = 0;
  /**
   * True while the log is being rewritten. Entries that arrive meanwhile are dropped and resent.
   */
  #rewriting = false;
  state: BrokerState;

  constructor(
    env: NodeEnv,
    config: MessagingConfig,
    roles: Roles,
    observer: MessagingObserver | null,
  ) {
    super(env, observer?.replicaLog(env.id) ?? null);
    this.config = config;
    this.#observer = observer;
    this.#roles = roles;
    this.state = new BrokerState(config.queues, config.groups);
  }

  protected override replay(entries: readonly Entry[]): void {
    this.#entries = [...entries];
    this.#epoch = 0;
    this.#rewriting = false;
    this.#rebuild();
  }

  #rebuild(): void {
    this.state = new BrokerState(this.config.queues, this.config.groups);
    for (const { record } of this.#entries) this.state.apply(record, 0);
  }

  protected override resume(): void {
    if (this.config.flush === 'async') this.env.setTimer('flush', this.config.flushEveryUs);
  }

  protected override timeout(purpose: string): void {
    if (purpose !== 'flush') return;
    this.log.force(() => undefined);
    this.env.setTimer('flush', this.config.flushEveryUs);
  }

  protected override receive(from: NodeId, message: Message): void {
    if (message.type === 'Align') this.#align(from, message as Align);
    else if (message.type === 'Replicate') this.#replicate(from, message as Replicate);
    else if (message.type === 'Pull') this.#pull(from, message as Pull);
  }

  #align(from: NodeId, { epoch }: Align): void {
    this.#transmit(from, { type: 'Aligned', epoch, entries: [...this.#entries] });
  }

  /**
   * Appends entries, unless that would leave a gap or the replica is not aligned with this epoch.
   */
  #replicate(from: NodeId, { epoch, from: start, entries, first }: Replicate): void {
    if (epoch < Math.max(this.#epoch, this.getLoggedEpoch()) || this.#rewriting) return;
    if (first && epoch > this.#epoch) {
      this.#follow(from, epoch, start, entries);
      return;
    }
    if (epoch !== this.#epoch) {
      this.#transmit(from, { type: 'Replicated', epoch, count: 0, aligned: false });
      return;
    }
    if (start <= this.#entries.length)
      for (const entry of entries.slice(this.#entries.length - start)) {
        this.#entries.push(entry);
        this.state.apply(entry.record, 0);
        this.log.append(entry);
      }
    const confirm = this.#confirmation(from);
    if (this.config.flush === 'sync') this.log.force(confirm);
    else confirm();
  }

  /**
   * A restart forgets the followed epoch, but not the log's. Following an earlier epoch would drop
   * confirmed entries.
   */
  protected getLoggedEpoch(): number {
    return this.#entries.at(-1)?.epoch ?? 0;
  }

  /**
   * Drops the entries that are not in the broker's log. It keeps those from the same epoch, because
   * a delayed message may be out of date.
   */
  #follow(from: NodeId, epoch: number, start: number, entries: readonly Entry[]): void {
    if (start > this.#entries.length) return;
    const since = this.#entries
      .slice(start + entries.length)
      .filter((entry) => entry.epoch === epoch);
    this.#epoch = epoch;
    this.#entries = [...this.#entries.slice(0, start), ...entries, ...since];
    this.#rebuild();
    this.#rewriting = true;
    const confirm = this.#confirmation(from);
    this.log.rewrite(this.#entries, () => {
      this.#rewriting = false;
      confirm();
    });
  }

  #confirmation(to: NodeId): () => void {
    const [epoch, count] = [this.#epoch, this.#entries.length];
    return () => {
      this.#transmit(to, { type: 'Replicated', epoch, count, aligned: true });
    };
  }

  /** Serves reads only. Queue assignments and offsets are managed by the broker. */
  #pull(from: NodeId, { number, epoch, positions, room }: Pull): void {
    if (epoch !== this.#epoch) return;
    const deliveries = deliveriesFor(this.state, findGroup(this.#roles, from), positions, room);
    if (deliveries.length > 0)
      this.#transmit(from, { type: 'PullReply', number, epoch, assigned: null, deliveries });
  }

  #transmit(to: NodeId, message: MessagingMessage): void {
    this.#observer?.sending(this.env.id, to, message);
    this.env.send(to, message);
  }
}
