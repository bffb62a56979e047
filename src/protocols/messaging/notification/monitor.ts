import { aboutTransaction } from '../../kit/violation-subject.ts';
import { HINDERS_MESSAGES, type Exemption } from '../../kit/exemption.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact as say, phrase, type FactOrText } from '../../../checker/index.ts';
import { addsUp } from '../../transactions/common/audit-checker.ts';
import { addTo, type Kind, type Sums } from '../../transactions/common/bank.ts';
import { AUDITS, FORCED_WRITES, MESSAGES, TORN_AUDITS } from '../../kit/shared-metrics.ts';
import { createViolation, withBrokenAssumption, ViolationReporter } from '../../kit/violations.ts';
import type {
  InvariantViolation,
  MetricValues,
  InjectedFaults,
  MonitorContext,
} from '../../kit/protocol.ts';
import { Spans } from '../../transactions/common/spans.ts';
import { type RecordName, ShadowLog } from '../../kit/shadow-log.ts';
import { CallChecker } from './call-checker.ts';
import type { NotificationConfig } from './config.ts';
import { type Fact, type NotificationMessage, nameOf } from './messages.ts';
import type { NotificationObserver } from './observer.ts';
import { assignRoles } from './roles.ts';
import type { ReceiverRecord, SourceRecord, TableRecord } from './records.ts';

export const METRICS = {
  messages: MESSAGES,
  'forced-writes': FORCED_WRITES,
  calls: { unit: 'count', description: 'calls to the receiver' },
  'peak-calls': { unit: 'count', description: 'maximum number of calls within 100 ms' },
  'results-refused': {
    unit: 'count',
    description: 'results rejected because the attempt had lost its claim',
  },
  'window-max': {
    unit: 'us',
    description: "longest time from A's commit until B applied it",
  },
  alarms: { unit: 'count', description: 'alerts raised for an operator' },
  'never-notified': {
    unit: 'count',
    description: 'changes that the receiver is missing at the end, without an alert',
  },
  audits: AUDITS,
  'torn-audits': TORN_AUDITS,
} as const;

/** Checks the invariants at every event, using the nodes' messages and logs. */
export class NotificationMonitor implements NotificationObserver {
  readonly #servers: readonly NodeId[];
  readonly #config: NotificationConfig;
  readonly #reporter: ViolationReporter;
  readonly #nowUs: () => number;
  readonly #callChecker: CallChecker;
  readonly #facts = new Map<string, number>();
  /** The version of each key at its receiver. */
  readonly #applied = new Map<string, number>();
  /** The facts in A's log that have an effect at B, by name. */
  readonly #known = new Map<string, Fact>();
  readonly #drifts = new Map<NodeId, ReadonlyMap<string, number>>();
  /** The time from A's commit until B applies the fact. */
  readonly #window = new Spans();
  /** With `storage: memory`, whether each acknowledged fact has since been lost in a restart. */
  readonly #inMemory = new Map<string, 'held' | 'lost'>();
  readonly #createdUs = new Map<string, number>();
  readonly #injected: InjectedFaults | undefined;
  #audits = 0;
  #torn = 0;
  #messages = 0;
  #alarms = 0;
  #rejectedResults = 0;
  readonly #source: ShadowLog<SourceRecord>;
  readonly #table: ShadowLog<TableRecord>;
  readonly #receivers = new Map<NodeId, ShadowLog<ReceiverRecord>>();
  /** The keys of each receiver. Its recovery must not reset the keys of other receivers. */
  readonly #keys = new Map<NodeId, Set<string>>();

  constructor({
    servers,
    config,
    nameOf: namer,
    report,
    nowUs,
    injected,
  }: MonitorContext<NotificationConfig>) {
    this.#injected = injected;
    this.#servers = servers;
    this.#config = config;
    this.#reporter = new ViolationReporter(report, namer);
    this.#nowUs = nowUs;
    this.#source = new ShadowLog<SourceRecord>(getRecordName, {
      onAppended: (record) => {
        if (record.kind === 'fact') this.#createdUs.set(nameOf(record), this.#nowUs());
        this.#recordFact(record);
      },
      onDurable: (record) => {
        const { kind, key, version } = record;
        if (kind !== 'fact') return;
        this.#facts.set(key, Math.max(version, this.#facts.get(key) ?? 0));
        if (version > (this.#applied.get(key) ?? 0))
          this.#window.begin(nameOf(record), this.#nowUs());
      },
      onRecovered: (records) => {
        this.#known.clear();
        for (const record of records) this.#recordFact(record);
      },
    });
    this.#table = new ShadowLog<TableRecord>(getRecordName, {
      onAppended: (record) => {
        this.#callChecker.written(record);
      },
      onRecovered: (records) => {
        this.#callChecker.recovered(records);
        for (const name of this.#inMemory.keys()) this.#inMemory.set(name, 'lost');
      },
    });
    this.#callChecker = new CallChecker(config, this.#reporter, servers, this.#table);
    for (const receiver of assignRoles(config, servers).receivers)
      this.#receivers.set(receiver, this.#createReceiverLog(receiver));
  }

  #createReceiverLog(receiver: NodeId): ShadowLog<ReceiverRecord> {
    const keys = new Set<string>();
    this.#keys.set(receiver, keys);
    return new ShadowLog<ReceiverRecord>(getRecordName, {
      onAppended: ({ key, version }) => {
        keys.add(key);
        this.#apply(key, version);
      },
      onRecovered: (records) => {
        for (const key of keys) this.#applied.delete(key);
        for (const { key, version } of records) this.#applied.set(key, version);
      },
    });
  }

  #recordFact(record: SourceRecord): void {
    if (record.kind === 'fact' && record.effect.length > 0) this.#known.set(nameOf(record), record);
  }

  sourceLog(): ShadowLog<SourceRecord> {
    return this.#source;
  }
  tableLog(): ShadowLog<TableRecord> {
    return this.#table;
  }
  receiverLog(receiver: NodeId): ShadowLog<ReceiverRecord> {
    return this.#receivers.get(receiver)!;
  }

  #apply(key: string, version: number): void {
    const before = this.#applied.get(key) ?? 0;
    if (version < before)
      this.#violated(
        'never-back',
        aboutTransaction(
          nameOf({ key, version }),
          say`B had ${key} at v${before} and went back to v${version}.`,
        ),
      );
    if (version === before)
      this.#violated(
        'effect-once',
        aboutTransaction(
          nameOf({ key, version }),
          say`B applied ${key} v${version} a second time.`,
        ),
      );
    this.#applied.set(key, version);
    for (let next = before + 1; next <= version; next += 1)
      this.#window.end(nameOf({ key, version: next }), this.#nowUs());
  }

  /** Checks that everything A has debited is either credited at B or pending delivery. */
  amounts(node: NodeId, drift: ReadonlyMap<string, number>): void {
    this.#drifts.set(node, drift);
    if (this.#drifts.size <= this.#receivers.size) return;
    const sums: Sums = { money: 0, goods: 0 };
    const add = (delta: number, account: string): void => {
      addTo(sums, account, delta);
    };
    for (const one of this.#drifts.values()) if (one.size > 0) one.forEach(add);
    if (this.#known.size > 0) this.#addUndelivered(sums);
    if (sums.money !== 0) this.#unbalanced('money', sums.money);
    if (sums.goods !== 0) this.#unbalanced('goods', sums.goods);
  }

  #addUndelivered(sums: Sums): void {
    for (const { key, version, effect } of this.#known.values())
      if ((this.#applied.get(key) ?? 0) < version)
        for (const { account, delta } of effect) addTo(sums, account, delta);
  }

  #unbalanced(kind: Kind, surplus: number): void {
    this.#violated(
      'conservation',
      say`${Math.abs(surplus)} units of ${phrase(kind)} were ${surplus > 0 ? say`created` : say`lost`}.`,
    );
  }

  audited(amounts: Readonly<Record<string, number>>): void {
    this.#audits += 1;
    if (!addsUp(amounts, this.#config.balance, this.#config.stock)) this.#torn += 1;
  }

  sending(from: NodeId, message: NotificationMessage): void {
    this.#messages += 1;
    const { type } = message;
    if (type === 'Publish') this.#requireCommitted(message);
    else if (type === 'ReconcileReply')
      for (const fact of message.facts) this.#requireCommitted({ ...fact, type });
    else if (type === 'PublishAck' && this.#config.storage !== 'memory')
      this.#requireDurable(
        this.#table.isDurable('pending', nameOf(message)),
        message,
        'persist-before-send',
      );
    else if (type === 'PublishAck') this.#inMemory.set(nameOf(message), 'held');
    else if (type === 'CallAck') {
      this.#callChecker.acked(message);
      this.#requireDurable(this.#hasApplied(from, message), message, 'persist-before-send');
    } else if (type === 'Call') this.#callChecker.called(from, message, this.#nowUs());
    else if (type === 'Settled' && !message.written) this.#rejectedResults += 1;
  }

  #requireCommitted(message: Fact & { readonly type: string }): void {
    const isDurable = this.#source.isDurable('fact', nameOf(message));
    this.#requireDurable(isDurable, message, 'committed-facts-only');
  }

  /** Returns whether this version or a later one is durable at the receiver. */
  #hasApplied(receiver: NodeId, { key, version: first }: Fact): boolean {
    const log = this.#receivers.get(receiver)!;
    const last = this.#applied.get(key) ?? 0;
    for (let version = first; version <= last; version += 1)
      if (log.isDurable('applied', nameOf({ key, version }))) return true;
    return false;
  }

  polled(clockUs: number): void {
    this.#callChecker.polled(clockUs);
  }

  #requireDurable(
    durable: boolean,
    message: Fact & { readonly type: string },
    invariant: string,
  ): void {
    if (!durable)
      this.#violated(
        invariant,
        aboutTransaction(
          nameOf(message),
          say`${message.type} for ${nameOf(message)} was sent before its sender had made it durable.`,
        ),
      );
  }

  rejected(request: string): void {
    if (!this.#source.isDurable('rejected', request))
      this.#violated(
        'persist-before-send',
        aboutTransaction(
          request,
          say`A reported ${request} as failed before it had made the rejection durable.`,
        ),
      );
  }

  succeeded(fact: Fact): void {
    this.#callChecker.succeeded(fact);
  }

  alarmed(fact: Fact): void {
    this.#alarms += 1;
    this.#callChecker.alarmed(fact);
    // Without reconciliation, an operator takes over after an alert, so stop measuring.
    if (this.#config.reconcileEveryUs === 0) this.#window.forget((name) => name === nameOf(fact));
  }

  #violated(invariant: string, description: FactOrText): void {
    this.#reporter.violated(invariant, this.#servers, description);
  }

  measure(): MetricValues<typeof METRICS> {
    const logs = [this.#source, this.#table, ...this.#receivers.values()];
    return {
      messages: this.#messages,
      'forced-writes': logs.reduce((sum, { forces }) => sum + forces, 0),
      calls: this.#callChecker.calls,
      'peak-calls': this.#callChecker.peak,
      'results-refused': this.#rejectedResults,
      'window-max': this.#window.measure(this.#nowUs()).maxUs,
      alarms: this.#alarms,
      'never-notified': this.unfinished().length,
      audits: this.#audits,
      'torn-audits': this.#torn,
    };
  }

  /** Lists the facts that B is missing and for which no alert was raised. */
  unfinished(): readonly InvariantViolation[] {
    const undelivered: InvariantViolation[] = [];
    this.#facts.forEach((version, key) => {
      const applied = this.#applied.get(key) ?? 0;
      if (applied >= version) return;
      if (this.#config.reconcileEveryUs === 0 && this.#callChecker.isAlarmed({ key, version }))
        return;
      const description = aboutTransaction(
        nameOf({ key, version }),
        say`the sender has ${key} at v${version} and the receiver has v${applied}, but no alert was raised.`,
      );
      undelivered.push(
        withBrokenAssumption(
          this.#explainLoss(nameOf({ key, version })),
          createViolation('converges', this.#servers, description),
        ),
      );
    });
    return undelivered;
  }

  /** Each setting can lose a fact at one stage only, and reconciliation repairs both losses. */
  #explainLoss(name: string): Exemption | null {
    const { publish, reconcileEveryUs } = this.#config;
    if (reconcileEveryUs > 0) return null;
    const { source, notifiers, database } = assignRoles(this.#config, this.#servers);
    const sinceUs = this.#createdUs.get(name) ?? 0;
    if (this.#inMemory.get(name) === 'lost')
      return {
        reason: `the notifier lost ${name} in a restart, as storage: memory allows`,
        setting: 'storage',
        faults: this.#injected?.list({
          traits: ['restarts', 'fails-fsync'],
          nodes: notifiers,
          sinceUs,
        }),
      };
    const isAccepted = this.#inMemory.has(name) || this.#table.isDurable('pending', name);
    if (publish !== 'afterCommit' || isAccepted) return null;
    const nodes = [source, ...notifiers, ...(database === null ? [] : [database])];
    return {
      reason: `no notifier stored ${name}, and publish: afterCommit does not send it again`,
      setting: 'publish',
      faults: this.#injected?.list({
        traits: [...HINDERS_MESSAGES, 'fails-fsync', 'delays-fsync'],
        nodes,
        // A notifier that has just restarted ignores messages until it has recovered.
        sinceUs: sinceUs - this.#config.callTimeoutUs,
      }),
    };
  }
}

/** Only these kinds of record are ever looked up. */
function getRecordName(record: SourceRecord | TableRecord | ReceiverRecord): RecordName | null {
  if (record.kind === 'rejected') return [record.kind, record.request];
  const { kind } = record;
  const isQueried =
    kind === 'fact' || kind === 'pending' || kind === 'success' || kind === 'applied';
  return isQueried ? [kind, nameOf(record)] : null;
}
