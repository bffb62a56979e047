// Overview: A message broker in the style of RocketMQ, with half messages for transactional sends
// (`half-store.ts`), consumer groups (`membership.ts`) and an optional replica.

import type { Message, NodeEnv, NodeId } from '../../../../sim/index.ts';
import { removeItem, fact, markText } from '../../../../util/index.ts';
import { waitingKey } from './broker-state.ts';
import { deliveriesFor } from '../deliveries.ts';
import { HalfStore } from './half-store.ts';
import { Membership } from './membership.ts';
import type { AckOffset, Delivery, Pull, PullReply, SendBack, ToBroker } from '../messages.ts';
import type { Content } from '../records.ts';
import { findGroup, type Roles } from '../roles.ts';
import type { MessagingConfig } from '../config.ts';
import type { MessagingObserver } from '../observer.ts';

const REVERSE_RETRY_US = 200_000;

/** A consumer process that pulls messages. */
interface Reader {
  readonly node: NodeId;
  readonly group: number;
  readonly holdTimer: string;
  /** Its latest pull request. */
  pull: Pull;
}

/**
 * The broker. It stores half messages and the queues that consumer groups pull from, and has a
 * retry table and a dead-letter queue for each group.
 */
export class Broker extends HalfStore {
  protected readonly roles: Roles;
  #members: readonly Membership[] = [];
  #checkCount = 0;
  /** The number of messages in each queue that are durable and therefore readable. */
  #readable: number[] = [];
  readonly #readers: Reader[] = [];
  /** The readers whose long poll is waiting for messages. */
  #held: Reader[] = [];
  /**
   * The positions that each group has sent back in this epoch. A duplicate `SendBack` is ignored.
   */
  readonly #sentBack = new Set<string>();

  constructor(
    env: NodeEnv,
    config: MessagingConfig,
    roles: Roles,
    observer: MessagingObserver | null,
  ) {
    super(env, config, roles.replica, observer);
    this.roles = roles;
  }

  protected override serve(): void {
    super.serve();
    if (this.env.incarnation > 1) this.#markRestart();
    const { queues, groups, memberTimeoutUs } = this.config;
    this.#members = Array.from(
      { length: groups },
      () => new Membership(queues + 1, memberTimeoutUs),
    );
    this.#readable = this.state.queues.map(({ length }) => length);
    this.#held = [];
    this.#sentBack.clear();
    for (const [group, { waiting }] of this.state.groups.entries())
      for (const { content, attempt } of waiting.values()) this.#pause(group, content.key, attempt);
    for (const content of this.state.toReverse.values()) this.#requestReversal(content);
  }

  protected override handle(from: NodeId, received: Message): void {
    const message = received as ToBroker;
    switch (message.type) {
      case 'SendHalf':
        this.storeHalf(from, message);
        break;
      case 'Send':
        this.#store(from, message.content);
        break;
      case 'EndTx':
        this.endTx(message);
        break;
      case 'Pull':
        this.#pull(from, message);
        break;
      case 'AckOffset':
        this.#acknowledged(from, message);
        break;
      case 'SendBack':
        this.#sendBack(from, message);
        break;
      case 'Reversed':
        if (this.state.toReverse.has(message.key))
          this.write({ kind: 'reversed', key: message.key });
        break;
    }
  }

  protected override timeout(purpose: string, subject: string): void {
    if (purpose === 'hold') this.#holdEnds(Number(subject));
    else if (purpose === 'retry') this.#tryAgain(subject);
    else if (purpose === 'reverse') {
      const content = this.state.toReverse.get(subject);
      if (content !== undefined) this.#requestReversal(content);
    } else super.timeout(purpose, subject);
  }

  protected override checkTarget({ producer }: Content): NodeId {
    const { instances } = this.roles;
    this.#checkCount += 1;
    return instances[this.#checkCount % instances.length] ?? producer;
  }

  #store(from: NodeId, content: Content): void {
    const { key } = content;
    const reply = (): void => {
      this.transmit(from, { type: 'SendReply', key });
    };
    if (this.state.known.has(key)) this.whenDurable(reply);
    else this.put(content, null, reply);
  }

  protected override put(content: Content, half: string | null, safe: () => void): void {
    this.write({ kind: 'message', content, half });
    const queue = this.state.queueOf(content.shardKey);
    const count = this.state.queues[queue]!.length;
    this.whenDurable(() => {
      this.#readable[queue] = Math.max(this.#readable[queue]!, count);
      safe();
      this.#serveHeld();
    });
  }

  /**
   * Handles a long poll. It responds as soon as there are messages or a new assignment, or when
   * `pullHold` expires.
   */
  #pull(from: NodeId, pull: Pull): void {
    const reader =
      this.#readers.find((entry) => entry.node === from) ?? this.#newReader(from, pull);
    reader.pull = pull;
    const { group } = reader;
    const isCurrentEpoch = pull.epoch === this.epoch;
    const holds: number[] = [];
    if (isCurrentEpoch)
      for (const { queue, done } of pull.positions) {
        holds.push(queue);
        this.#finished(group, queue, done);
      }
    const members = this.#members[group]!;
    members.heard(from, holds, this.env.monotonicUs());
    const assignment = members.queuesOf(from, this.config.ordered);
    if (!isCurrentEpoch || !areEqual(assignment, holds)) this.#assign(reader, assignment);
    else if (!this.#deliver(reader)) {
      if (!this.#held.includes(reader)) this.#held.push(reader);
      this.env.setTimer(reader.holdTimer, this.config.pullHoldUs);
    }
  }

  #newReader(node: NodeId, pull: Pull): Reader {
    const reader = { node, group: findGroup(this.roles, node), holdTimer: `hold:${node}`, pull };
    this.#readers.push(reader);
    return reader;
  }

  #respond(reader: Reader, assigned: PullReply['assigned'], deliveries: readonly Delivery[]): void {
    removeItem(this.#held, reader);
    const { number } = reader.pull;
    this.transmit(reader.node, {
      type: 'PullReply',
      number,
      epoch: this.epoch,
      assigned,
      deliveries,
    });
  }

  #assign(reader: Reader, queues: readonly number[]): void {
    const assigned = queues.map((queue) => ({
      queue,
      offset: this.startOffset(reader.group, queue),
    }));
    this.#respond(reader, assigned, []);
  }

  /** A new owner starts at the group's committed offset, not at the previous owner's position. */
  protected startOffset(group: number, queue: number): number {
    return this.state.groups[group]!.offsets[queue]!;
  }

  #deliver(reader: Reader): boolean {
    const { group, pull } = reader;
    const deliveries = deliveriesFor(this.state, group, pull.positions, pull.room, this.#readable);
    if (deliveries.length === 0) return false;
    for (const delivery of deliveries) this.delivered(group, delivery);
    this.env.cancelTimer(reader.holdTimer);
    this.#respond(reader, null, deliveries);
    return true;
  }

  /** Called for each delivered message. Only the consumer's acknowledgement advances the offset. */
  protected delivered(group: number, { queue, offset, content }: Delivery): void {
    this.env.log(
      () => `delivers ${content.key} to group ${group} from queue ${queue}, offset ${offset}`,
    );
  }

  #serveHeld(): void {
    // A successful delivery removes the reader from the list.
    for (let index = 0; index < this.#held.length;)
      if (!this.#deliver(this.#held[index]!)) index += 1;
  }

  #holdEnds(node: NodeId): void {
    const reader = this.#held.find((entry) => entry.node === node);
    if (reader !== undefined) this.#respond(reader, null, []);
  }

  #acknowledged(from: NodeId, { epoch, queue, offset }: AckOffset): void {
    if (epoch === this.epoch) this.#finished(findGroup(this.roles, from), queue, offset);
  }

  /** Commits an offset. It only moves forward, whichever consumer reports it. */
  #finished(group: number, queue: number, offset: number): void {
    if (offset <= this.state.groups[group]!.offsets[queue]!) return;
    if (offset <= this.state.queue(group, queue).length)
      this.write({ kind: 'offset', group, queue, offset });
  }

  /**
   * Step 5: schedules a redelivery. If none is left, it reverses the transfer or raises an alert.
   */
  #sendBack(from: NodeId, { epoch, queue, offset, result }: SendBack): void {
    const group = findGroup(this.roles, from);
    const queued = this.state.queue(group, queue)[offset];
    if (epoch !== this.epoch || queued === undefined) return;
    const position = `${group}/${queue}/${offset}`;
    if (!this.#sentBack.has(position)) {
      this.#sentBack.add(position);
      const { content, attempt } = queued;
      if (result === 'failed' && attempt <= this.config.retryTableUs.length) {
        this.write({ kind: 'waiting', group, attempt: attempt + 1, content });
        this.#pause(group, content.key, attempt + 1);
      } else if (group === 0 && this.config.onDead === 'reverse') this.#toReverse(group, content);
      else
        this.dead(
          group,
          content,
          `dead letter, ${result === 'failed' ? 'no redelivery is left' : 'rejected by the consumer'}`,
        );
    }
    this.whenDurable(() => {
      this.transmit(from, { type: 'SendBackReply', epoch, queue, offset });
    });
  }

  /** Returns the delay before delivery number `attempt`. */
  protected pauseUs(attempt: number): number {
    return this.config.retryTableUs[attempt - 2]!;
  }

  #markRestart(): void {
    const messages = this.state.known.size;
    const text = fact`restarts and recovers ${messages} queued ${messages === 1 ? fact`message` : fact`messages`} from its log`;
    this.env.mark('restarted', markText({ messages }, text));
  }

  #pause(group: number, key: string, attempt: number): void {
    this.env.setTimer(`retry:${group}/${waitingKey(key, attempt)}`, this.pauseUs(attempt));
  }

  #tryAgain(subject: string): void {
    const slash = subject.indexOf('/');
    const group = Number(subject.slice(0, slash));
    const queued = this.state.groups[group]!.waiting.get(subject.slice(slash + 1));
    if (queued === undefined) return;
    this.write({ kind: 'again', group, content: queued.content, attempt: queued.attempt });
    this.#serveHeld();
  }

  protected dead(group: number, content: Content, reason: string): void {
    this.write({ kind: 'dead', group, content });
    this.alarm(content.key, reason);
  }

  #toReverse(group: number, content: Content): void {
    this.write({ kind: 'toReverse', group, content });
    this.whenDurable(() => {
      this.#requestReversal(content);
    });
  }

  #requestReversal(content: Content): void {
    const { key } = content;
    this.transmit(this.checkTarget(content), { type: 'Reverse', key });
    this.env.setTimer(`reverse:${key}`, REVERSE_RETRY_US);
  }
}

function areEqual(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((queue, index) => queue === b[index]);
}
