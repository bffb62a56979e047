// Overview: Checks the messaging invariants with ghost state. Each checker covers one topic:
// delivery, durability, half messages, the outbox or account balances.

import { aboutTransaction } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import { addsUp } from '../../../transactions/common/audit-checker.ts';
import { AUDITS, FORCED_WRITES, MESSAGES, TORN_AUDITS } from '../../../kit/shared-metrics.ts';
import { ViolationReporter } from '../../../kit/violations.ts';
import type { InvariantViolation, MetricValues, MonitorContext } from '../../../kit/protocol.ts';
import { type RecordName, ShadowLog } from '../../../kit/shadow-log.ts';
import type { MessagingConfig } from '../config.ts';
import { DeliveryChecker } from './delivery-checker.ts';
import { FlushLosses } from './flush-losses.ts';
import { HalfMessageChecker } from './half-message-checker.ts';
import type { Delivery, MessagingMessage, Pull, Result } from '../messages.ts';
import { MoneyChecker } from './money-checker.ts';
import type { Drift, MessagingObserver } from '../observer.ts';
import type { ConsumerRecord, Content, Entry, ProducerRecord } from '../records.ts';
import { findGroup, type Roles, assignRoles, findService } from '../roles.ts';
import { DurabilityChecker } from './durability-checker.ts';

/** Checks that the messages of an account reach the broker in A's commit order. */
class OutboxChecker {
  readonly #reporter: ViolationReporter;
  readonly #broker: NodeId;
  #commits = 0;
  /** The position of each key in A's commit order. */
  readonly #order = new Map<string, number>();
  /** For each account, the latest commit whose message has reached the broker. */
  #latest = new Map<string, number>();
  #seen = new Set<string>();

  constructor(reporter: ViolationReporter, broker: NodeId) {
    this.#reporter = reporter;
    this.#broker = broker;
  }

  committed(key: string): void {
    this.#commits += 1;
    this.#order.set(key, this.#commits);
  }

  /** Called when the broker has recovered. Messages that are no longer in its log do not count. */
  recovered(entries: readonly Entry[]): void {
    this.#latest = new Map();
    this.#seen = new Set();
    for (const { record } of entries) if (record.kind === 'message') this.arrived(record.content);
  }

  arrived({ key, producer, shardKey }: Content): void {
    const order = this.#order.get(key);
    if (order === undefined || this.#seen.has(key)) return;
    this.#seen.add(key);
    const account = `${producer} ${shardKey}`;
    const latest = this.#latest.get(account) ?? 0;
    if (order < latest)
      this.#reporter.violated(
        'outbox-order',
        [producer, this.#broker],
        aboutTransaction(
          key,
          fact`${key} reached the broker after a message of account ${shardKey} that A had committed later.`,
        ),
      );
    this.#latest.set(account, Math.max(order, latest));
  }
}

export const METRICS = {
  messages: MESSAGES,
  'forced-writes': FORCED_WRITES,
  'window-max': {
    unit: 'us',
    description: "longest time from A's commit to the effect at B",
  },
  audits: AUDITS,
  'torn-audits': TORN_AUDITS,
  alarms: { unit: 'count', description: 'alerts raised for an operator' },
  checks: {
    unit: 'count',
    description: 'check-back requests for unresolved half messages',
  },
  redeliveries: {
    unit: 'count',
    description: 'redeliveries of messages that a consumer failed to process',
  },
  'open-halves-max': {
    unit: 'count',
    description: 'maximum number of unresolved half messages',
  },
  'refused-without-replica': {
    unit: 'count',
    description: 'messages rejected because the replica was unavailable',
  },
} as const;

/** Checks the invariants at every event, using the nodes' messages and logs. */
export class MessagingMonitor implements MessagingObserver {
  readonly logs = new Map<string, { readonly records: number; readonly forces: number }>();
  readonly #config: MessagingConfig;
  readonly #roles: Roles;
  readonly #reporter: ViolationReporter;
  readonly #money: MoneyChecker;
  readonly #halves: HalfMessageChecker;
  readonly #deliveries: DeliveryChecker;
  readonly #durability: DurabilityChecker;
  readonly #losses: FlushLosses | null;
  readonly #outbox: OutboxChecker | null;
  readonly #producers = new Map<NodeId, ShadowLog<ProducerRecord>>();
  readonly #consumers = new Map<NodeId, ShadowLog<ConsumerRecord>>();
  #broker: ShadowLog<Entry> | null = null;
  #replica: ShadowLog<Entry> | null = null;
  readonly #replicaHas = new Set<string>();
  #messages = 0;
  #audits = 0;
  #torn = 0;
  #alarms = 0;
  #withoutReplica = 0;

  constructor(context: MonitorContext<MessagingConfig>) {
    const { servers, config, nameOf, report, nowUs } = context;
    this.#config = config;
    this.#roles = assignRoles(config, servers);
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#losses = config.flush === 'async' ? new FlushLosses(context, this.#roles) : null;
    this.#money = new MoneyChecker(this.#reporter, servers, this.#roles, nowUs);
    const ended = (group: number, key: string): boolean => {
      const log = this.#consumers.get(this.#roles.consumers[group]!);
      return log?.isDurable('credited', key) === true || log?.isDurable('refused', key) === true;
    };
    this.#deliveries = new DeliveryChecker(
      config,
      this.#reporter,
      this.#roles.broker,
      ended,
      nowUs,
    );
    this.#halves = new HalfMessageChecker(
      this.#reporter,
      this.#roles.broker,
      config,
      () => this.#deliveries.state,
    );
    this.#outbox =
      config.mode === 'outbox' ? new OutboxChecker(this.#reporter, this.#roles.broker) : null;
    this.#durability = new DurabilityChecker(this.#reporter, config, {
      producer: (node, kind, key) =>
        this.#producers.get(findService(this.#roles, node))?.isDurable(kind, key) === true,
      broker: (kind, key) => this.#broker?.isDurable(kind, key) === true,
      // With asynchronous flush, the replica confirms before its fsync.
      replica: (kind, key) =>
        this.#replica?.isDurable(kind, key) === true ||
        (config.flush === 'async' && this.#replicaHas.has(`${kind}:${key}`)),
      consumer: (node, kind, key) => this.#consumers.get(node)?.isDurable(kind, key) === true,
    });
  }

  /** The longest time from A's commit to B's effect, in µs. */
  get windowMaxUs(): number {
    return this.#money.windowMaxUs;
  }

  producerLog(node: NodeId): ShadowLog<ProducerRecord> {
    const known = this.#producers.get(node);
    if (known !== undefined) return known;
    const log = new ShadowLog<ProducerRecord>(keyedName, {
      onAppended: (record) => {
        this.#money.producerAppended(node, record);
        if (record.kind === 'debit') this.#outbox?.committed(record.key);
      },
      onDurable: ({ kind, key }) => {
        if (kind === 'debit') this.#money.debitDurable(key);
      },
      onRecovered: (records) => {
        this.#money.producerRecovered(node, records);
      },
    });
    this.#producers.set(node, log);
    this.logs.set(`producer ${node}`, log);
    return log;
  }

  brokerLog(): ShadowLog<Entry> {
    this.#broker ??= new ShadowLog<Entry>(entryName, {
      onAppended: (entry) => {
        this.#brokerAppended(entry);
        this.#losses?.broker.appended(entry);
      },
      onDurable: (entry) => this.#losses?.broker.durable(entry),
      onRecovered: (entries) => {
        this.#losses?.broker.recovered();
        this.#outbox?.recovered(entries);
        this.#deliveries.brokerRecovered(entries);
      },
    });
    this.logs.set('broker', this.#broker);
    return this.#broker;
  }

  #brokerAppended(entry: Entry): void {
    const { record } = entry;
    if (record.kind === 'message') {
      const { key, producer } = record.content;
      if (this.#producers.get(producer)?.isDurable('debit', key) !== true)
        this.#reporter.violated(
          'no-phantom',
          [producer, this.#roles.broker],
          aboutTransaction(
            key,
            fact`${key} is visible to B, but A has not committed its local transaction.`,
          ),
        );
      this.#outbox?.arrived(record.content);
    }
    this.#halves.appended(record);
    this.#deliveries.brokerAppended(entry);
  }

  replicaLog(): ShadowLog<Entry> {
    this.#replica ??= new ShadowLog<Entry>(entryName, {
      onAppended: (entry) => {
        const name = this.#config.flush === 'async' ? entryName(entry) : null;
        if (name !== null) this.#replicaHas.add(name.join(':'));
        this.#losses?.replica.appended(entry);
      },
      onDurable: (entry) => this.#losses?.replica.durable(entry),
      onRecovered: () => this.#losses?.replica.recovered(),
    });
    this.logs.set('replica', this.#replica);
    return this.#replica;
  }

  consumerLog(node: NodeId): ShadowLog<ConsumerRecord> {
    const known = this.#consumers.get(node);
    if (known !== undefined) return known;
    const group = findGroup(this.#roles, node);
    const log = new ShadowLog<ConsumerRecord>(keyedName, {
      onAppended: ({ kind, key }) => {
        if (kind !== 'credited') return;
        this.#money.credited(group, key);
        this.#deliveries.credited(node, group, key);
      },
      onRecovered: (records) => {
        const keys = records.filter(({ kind }) => kind === 'credited').map(({ key }) => key);
        this.#money.consumerRecovered(group, keys);
        this.#deliveries.databaseRecovered(group, keys, node);
      },
    });
    this.#consumers.set(node, log);
    this.logs.set(`consumer ${node}`, log);
    return log;
  }

  sending(from: NodeId, to: NodeId, message: MessagingMessage): void {
    this.#messages += 1;
    this.#durability.sending(from, message);
    const roles = this.#roles;
    const { type } = message;
    if (type === 'Pull') {
      if (to === roles.broker) this.#pulls(from, message);
    } else if (type === 'PullReply') {
      if (from === roles.broker) this.#deliveries.epochAnnounced(message.epoch);
    } else if (type === 'AckOffset')
      this.#deliveries.finished(
        from,
        findGroup(roles, from),
        message.epoch,
        message.queue,
        message.offset,
      );
    else if (type === 'SendBack') this.#deliveries.sentBack(from, findGroup(roles, from), message);
    else if (type === 'CheckTx') this.#halves.checking(message.half);
    else if (type === 'SendHalfReply' && message.status === 'replica-away')
      this.#withoutReplica += 1;
  }

  #pulls(from: NodeId, { epoch, positions }: Pull): void {
    const group = findGroup(this.#roles, from);
    for (const { queue, done } of positions)
      this.#deliveries.finished(from, group, epoch, queue, done);
  }

  applied(node: NodeId, delivery: Delivery, result: Result): void {
    this.#durability.applied(node, delivery, result);
    this.#deliveries.applied(findGroup(this.#roles, node), delivery, result);
  }

  alarmed(key: string): void {
    this.#alarms += 1;
    this.#money.alarmed(key);
  }

  rejected(key: string): void {
    this.#money.rejected(key);
  }

  audited(amounts: Readonly<Record<string, number>>): void {
    this.#audits += 1;
    if (!addsUp(amounts, this.#config.balance, this.#config.stock)) this.#torn += 1;
  }

  amounts(node: NodeId, drift: Drift): void {
    this.#money.amounts(node, drift);
  }

  measure(): MetricValues<typeof METRICS> {
    return {
      messages: this.#messages,
      'forced-writes': [...this.logs.values()].reduce((sum, { forces }) => sum + forces, 0),
      'window-max': this.windowMaxUs,
      audits: this.#audits,
      'torn-audits': this.#torn,
      alarms: this.#alarms,
      checks: this.#halves.checks,
      redeliveries: this.#deliveries.redeliveries,
      'open-halves-max': this.#halves.openMax,
      'refused-without-replica': this.#withoutReplica,
    };
  }

  unfinished(): readonly InvariantViolation[] {
    const lost = this.#config.mode === 'outbox' ? 'every-row-sent' : 'no-loss';
    return this.#money.unfinished(lost, this.#deliveries.state.known, this.#losses);
  }

  countBacklog(): number {
    return this.#money.countBacklog();
  }
}

function keyedName(record: ProducerRecord | ConsumerRecord): RecordName {
  return [record.kind, record.kind === 'receipt' ? record.id : record.key];
}

/** Only half messages and messages are ever looked up. */
function entryName({ record }: Entry): RecordName | null {
  if (record.kind === 'half') return [record.kind, record.half];
  return record.kind === 'message' ? [record.kind, record.content.key] : null;
}
