import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import { AuditWatch } from '../common/audit-watch.ts';
import { addTo, type Kind, type Sums, sumsOf } from '../common/bank.ts';
import { AUDITS, FORCED_WRITES, MESSAGES, TORN_AUDITS } from '../../kit/shared-metrics.ts';
import { broken, Judge } from '../../kit/judge.ts';
import type { InvariantViolation, MetricValues, ReportViolation } from '../../kit/protocol.ts';
import { ShadowLog } from '../../kit/shadow-log.ts';
import type { SagaConfig } from './config.ts';
import type { ActionReply, CompensateReply, SagaMessage } from './messages.ts';
import type { SagaObserver } from './observer.ts';
import {
  type CoordinatorRecord,
  type SagaOutcome,
  type ServiceRecord,
  type Step,
  stepKey,
  type StepState,
} from './records.ts';
import type { StepBook } from './step-book.ts';

interface StepGhost extends Step {
  /** What it moves when it is done. */
  readonly moves: Readonly<Sums>;
  /** As its service's fence says; null: not done yet. */
  state: StepState | null;
}

interface Ghost {
  readonly gid: string;
  readonly steps: readonly StepGhost[];
  outcome: SagaOutcome | null;
  /** Accounts that somebody read while the saga was half done. */
  reads: number;
}

interface Books {
  readonly node: NodeId;
  book: StepBook;
  /** How far all accounts together are from what they began with. */
  readonly drift: Sums;
}

/** The steps of which a service has written a record, for the kinds that may be written once. */
type Written = Record<Exclude<StepState, 'refused'>, Set<string>>;

export const METRICS = {
  messages: MESSAGES,
  'forced-writes': FORCED_WRITES,
  'open-reads': {
    unit: 'count',
    description: 'reads of an account that a saga under way had changed',
  },
  'reads-of-compensated': {
    unit: 'count',
    description: 'such reads whose saga was taken back later: they saw what never was',
  },
  audits: AUDITS,
  'torn-audits': TORN_AUDITS,
} as const;

/** Judges the invariants at every event, from what the nodes say and do. */
export class SagaMonitor implements SagaObserver {
  readonly #coordinator: NodeId;
  readonly #globalLocks: boolean;
  readonly #judge: Judge;
  readonly #audits: AuditWatch;
  readonly #ghosts = new Map<string, Ghost>();
  /** Those that have not ended. */
  readonly #open = new Map<string, Ghost>();
  /** Of all sagas, by {@link stepKey}. */
  readonly #steps = new Map<string, StepGhost>();
  readonly #books: Books[] = [];
  /** What the steps that stand as done have moved. */
  readonly #moved: Sums = { money: 0, goods: 0 };
  readonly #logs = new Map<NodeId, ShadowLog<CoordinatorRecord> | ShadowLog<ServiceRecord>>();
  readonly #records = new Map<NodeId, Written>();
  #messages = 0;
  #openReads = 0;
  #compensatedReads = 0;

  constructor(
    servers: readonly NodeId[],
    config: SagaConfig,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
  ) {
    this.#coordinator = servers[0]!;
    this.#globalLocks = config.globalLocks;
    this.#judge = new Judge(report, nameOf);
    this.#audits = new AuditWatch(config.balance, config.stock);
  }

  coordinatorLog(node: NodeId): ShadowLog<CoordinatorRecord> {
    const known = this.#logs.get(node) as ShadowLog<CoordinatorRecord> | undefined;
    if (known !== undefined) return known;
    const log = new ShadowLog<CoordinatorRecord>(({ kind, gid }) => [kind, gid], {
      onDurable: ({ kind, gid }) => {
        if (kind === 'committed' || kind === 'compensated') this.#ended(gid, kind);
      },
    });
    this.#logs.set(node, log);
    return log;
  }

  serviceLog(node: NodeId): ShadowLog<ServiceRecord> {
    const known = this.#logs.get(node) as ShadowLog<ServiceRecord> | undefined;
    if (known !== undefined) return known;
    const written: Written = { acted: new Set(), compensated: new Set() };
    this.#records.set(node, written);
    const log = new ShadowLog<ServiceRecord>(({ kind, key }) => [kind, key], {
      onAppended: (record) => {
        const { kind, key } = record;
        if (kind === 'refused') return;
        if (kind === 'acted' && record.images.length > 0) this.#written(node, record);
        if (written[kind].has(key))
          this.#judge.violated(
            'idempotence',
            [node],
            fact`step ${key} was ${kind} a second time at ${this.#judge.name(node)}.`,
          );
        written[kind].add(key);
      },
      onRecovered: (records) => {
        written.acted.clear();
        written.compensated.clear();
        for (const { kind, key } of records) if (kind !== 'refused') written[kind].add(key);
      },
    });
    this.#logs.set(node, log);
    return log;
  }

  /** AT mode: nobody writes a row of a transaction that has not ended. */
  #written(node: NodeId, { key, images }: ServiceRecord): void {
    const own = this.#steps.get(key);
    for (const { account } of images)
      for (const { gid, steps } of this.#open.values()) {
        if (own !== undefined && steps.includes(own)) continue;
        const open = steps.findIndex((step) => hasChanged(step, node, account));
        if (open >= 0 && this.#globalLocks)
          this.#judge.violated(
            'no-dirty-write',
            [node],
            fact`${key} writes ${account}, which step ${open + 1} of ${gid} has written, and ${gid} has not ended.`,
          );
      }
  }

  dirty(node: NodeId, key: string, account: string): void {
    this.#judge.violated(
      'undo-finds-its-image',
      [node],
      fact`${key} is to be taken back, and ${account} is not as it left it.`,
    );
  }

  began(gid: string, _request: string, steps: readonly Step[]): void {
    const ghosts: StepGhost[] = [];
    for (const { node, changes } of steps) {
      const step: StepGhost = { node, changes, moves: sumsOf(changes), state: null };
      this.#steps.set(stepKey(gid, ghosts.length), step);
      ghosts.push(step);
      this.#audits.touches(changes);
    }
    const ghost: Ghost = { gid, steps: ghosts, outcome: null, reads: 0 };
    this.#ghosts.set(gid, ghost);
    this.#open.set(gid, ghost);
  }

  #ended(gid: string, outcome: SagaOutcome): void {
    const ghost = this.#ghosts.get(gid);
    if (ghost === undefined || ghost.outcome === outcome) return;
    if (ghost.outcome !== null)
      this.#judge.violated(
        'one-outcome',
        [this.#coordinator],
        fact`${gid} ended as ${ghost.outcome} and now as ${outcome}.`,
      );
    ghost.outcome = outcome;
    this.#open.delete(gid);
    const expected = outcome === 'committed' ? 'acted' : 'compensated';
    const wrong = ghost.steps.findIndex(
      ({ state }) => state !== expected && (outcome === 'committed' || state === 'acted'),
    );
    if (wrong >= 0)
      this.#judge.violated(
        'one-outcome',
        [this.#coordinator, ghost.steps[wrong]!.node],
        fact`${gid} is held for ${outcome}, and its step ${wrong + 1} is ${ghost.steps[wrong]!.state ?? 'not done'}.`,
      );
    if (outcome === 'compensated') this.#compensatedReads += ghost.reads;
  }

  sending(from: NodeId, _to: NodeId, message: SagaMessage): void {
    this.#messages += 1;
    const { type } = message;
    if (type === 'Action') this.#needs(from, message, ['began'], message.gid, 'began-first');
    else if (type === 'Compensate') {
      this.#needs(from, message, ['failed'], message.gid, 'durable-before-talk');
      this.#inOrder(message.gid, message.step);
    } else if (type === 'ActionReply' || type === 'CompensateReply') {
      const key = stepKey(message.gid, message.step);
      this.#needs(from, message, recordsBehind(message), key, 'durable-before-talk');
    }
  }

  #needs(
    from: NodeId,
    { type, gid }: SagaMessage & { readonly gid: string },
    kinds: readonly string[],
    key: string,
    invariant: string,
  ): void {
    const log = this.#logs.get(from)!;
    if (!kinds.some((kind) => log.isDurable(kind, key)))
      this.#judge.violated(
        invariant,
        [from],
        fact`${this.#judge.name(from)} sends ${type} of ${gid}, and ${kinds.map((kind) => `${kind}:${key}`).join(' or ')} is not on its disk.`,
      );
  }

  /** A later step that has acted, or may still act, is taken back first. */
  #inOrder(gid: string, step: number): void {
    const ghost = this.#ghosts.get(gid);
    if (ghost === undefined) return;
    const later = ghost.steps.findIndex(({ state }, index) => index > step && state === 'acted');
    const open = ghost.steps[step]!.state === null;
    if (later >= 0 || open)
      this.#judge.violated(
        'compensation-order',
        [this.#coordinator, ghost.steps[open ? step : later]!.node],
        open
          ? fact`step ${step + 1} of ${gid} is taken back, and nobody knows yet whether it was done.`
          : fact`step ${step + 1} of ${gid} is taken back before step ${later + 1}, which came after it.`,
      );
  }

  stepped(node: NodeId, key: string): void {
    const step = this.#steps.get(key);
    if (step?.node === node)
      this.#follow(step, this.#books.find((entry) => entry.node === node)!.book.fence.get(key));
    this.#weigh(node);
  }

  recovered(node: NodeId, book: StepBook): void {
    const known = this.#books.find((entry) => entry.node === node);
    if (known === undefined) this.#books.push({ node, book, drift: { money: 0, goods: 0 } });
    else known.book = book;
    for (const [key, step] of this.#steps)
      if (step.node === node) this.#follow(step, book.fence.get(key));
    this.#weigh(node);
  }

  /** `row`: what its service's fence has of the step now. */
  #follow(step: StepGhost, row: ServiceRecord | undefined): void {
    const state = row?.kind ?? null;
    if (state === step.state) return;
    if (state === 'acted') {
      this.#moved.money += step.moves.money;
      this.#moved.goods += step.moves.goods;
    } else if (step.state === 'acted') {
      this.#moved.money -= step.moves.money;
      this.#moved.goods -= step.moves.goods;
    }
    step.state = state;
  }

  /** Money and goods are constant, with what open sagas have done so far; only at `node` has anything changed. */
  #weigh(node: NodeId): void {
    const { book, drift } = this.#books.find((entry) => entry.node === node)!;
    drift.money = 0;
    drift.goods = 0;
    book.amounts.forEach((amount, account) => {
      addTo(drift, account, amount - book.initial(account));
      if (amount < 0)
        this.#judge.violated('conservation', [node], fact`${account} is overdrawn: ${amount}.`);
    });
    let money = 0;
    let goods = 0;
    for (const books of this.#books) {
      money += books.drift.money;
      goods += books.drift.goods;
    }
    if (money !== this.#moved.money) this.#unbalanced('money', money - this.#moved.money, node);
    if (goods !== this.#moved.goods) this.#unbalanced('goods', goods - this.#moved.goods, node);
  }

  #unbalanced(kind: Kind, surplus: number, seenAt: NodeId): void {
    this.#judge.violated(
      'conservation',
      this.#books.map(({ node }) => node),
      fact`${Math.abs(surplus)} of ${kind} ${surplus > 0 ? 'came from nowhere' : 'are gone'}, seen at ${this.#judge.name(seenAt)}.`,
    );
  }

  read(node: NodeId, account: string): void {
    for (const ghost of this.#open.values()) {
      if (!ghost.steps.some((step) => hasChanged(step, node, account))) continue;
      ghost.reads += 1;
      this.#openReads += 1;
    }
  }

  audited(amounts: Readonly<Record<string, number>>): void {
    this.#audits.audited(amounts);
  }

  /** Sagas that have begun and not ended. */
  unfinished(): readonly InvariantViolation[] {
    for (const { gid, steps } of this.#open.values())
      if (steps.some(({ state }) => state === 'acted'))
        return [
          broken(
            'every-saga-ends',
            [this.#coordinator],
            fact`${gid} is half done: neither committed nor taken back.`,
          ),
        ];
    return [];
  }

  measure(): MetricValues<typeof METRICS> {
    return {
      messages: this.#messages,
      'forced-writes': [...this.#logs.values()].reduce((sum, log) => sum + log.forces, 0),
      'open-reads': this.#openReads,
      'reads-of-compensated': this.#compensatedReads,
      audits: this.#audits.audits,
      'torn-audits': this.#audits.torn,
    };
  }
}

/** One of these is on disk before the answer leaves. */
function recordsBehind(message: ActionReply | CompensateReply): readonly StepState[] {
  if (message.type === 'CompensateReply') return ['compensated', 'refused'];
  return message.ok ? ['acted'] : ['refused', 'compensated'];
}

/** Whether the step stands as done, and has written this account of the service. */
function hasChanged({ node, state, changes }: StepGhost, at: NodeId, account: string): boolean {
  return node === at && state === 'acted' && changes.some((change) => change.account === account);
}
