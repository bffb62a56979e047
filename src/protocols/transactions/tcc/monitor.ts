import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { removeItem } from '../../../util/index.ts';
import { fact, phrase, type Fact } from '../../../checker/index.ts';
import { AuditChecker } from '../common/audit-checker.ts';
import { type Kind, type OwnerChanges, type Sums, sumChanges } from '../common/bank.ts';
import { HANDLER_METRICS, measureHandlers } from '../common/handler-metrics.ts';
import { AUDITS, FORCED_WRITES, MESSAGES, TORN_AUDITS } from '../../kit/shared-metrics.ts';
import { createViolation, ViolationReporter } from '../../kit/violations.ts';
import type { InvariantViolation, MetricValues, MonitorContext } from '../../kit/protocol.ts';
import { Spans } from '../common/spans.ts';
import { type RecordName, ShadowLog } from '../../kit/shadow-log.ts';
import type { TccConfig } from './config.ts';
import { TccFeatures } from './features.ts';
import type { TccMessage, Try } from './messages.ts';
import type { TccObserver } from './observer.ts';
import type { CoordinatorRecord, ServiceRecord, TccOutcome } from './records.ts';
import type { Effect, ReservationStore } from './reservation-store.ts';
import { TccWaits } from './waits.ts';

/** Counts how often each effect has happened in one branch. */
interface BranchGhost extends Record<Effect, number> {
  readonly node: NodeId;
  /** True once a Cancel has run, even as an empty rollback. */
  cancelled: boolean;
  /** Key of the span that measures the reservation's duration. */
  readonly span: string;
}

/** One service's part of a transaction. */
interface Work {
  readonly node: NodeId;
  /** Net money and goods that the branch moves when it is confirmed. */
  readonly moves: Readonly<Sums>;
}

interface Ghost {
  readonly gid: string;
  readonly work: readonly Work[];
  decision: TccOutcome | null;
  /** Services that have reported a successful Try. */
  readonly tried: NodeId[];
  /** Services that have reported a successful Confirm or Cancel. */
  readonly acknowledged: NodeId[];
  readonly branches: BranchGhost[];
}

interface ServiceState {
  readonly node: NodeId;
  store: ReservationStore;
  /**
   * Cached difference between the service's current and initial totals, or null if it must be
   * recomputed.
   */
  drift: Readonly<Sums> | null;
}

export const METRICS = {
  messages: MESSAGES,
  'forced-writes': FORCED_WRITES,
  'reserved-mean': { unit: 'us', description: 'mean duration of a reservation' },
  'reserved-max': { unit: 'us', description: 'longest duration of a reservation' },
  audits: AUDITS,
  'torn-audits': TORN_AUDITS,
  ...HANDLER_METRICS,
} as const;

/** Each service implements all three calls itself. */
const HANDLERS = ['Try', 'Confirm', 'Cancel'];

/** Checks the invariants after every event, using the nodes' messages and disk logs. */
export class TccMonitor implements TccObserver {
  readonly messages = new Map<string, number>();
  readonly logs = new Map<NodeId, ShadowLog<CoordinatorRecord> | ShadowLog<ServiceRecord>>();
  readonly features: TccFeatures;
  readonly waits: TccWaits;
  readonly #coordinator: NodeId;
  readonly #reporter: ViolationReporter;
  readonly #nowUs: () => number;
  readonly #audits: AuditChecker;
  /** Spans from a branch's reservation until it is confirmed or released. */
  readonly #reserved = new Spans();
  readonly #ghosts = new Map<string, Ghost>();
  /** Transactions that have not completed. */
  readonly #open = new Set<Ghost>();
  /** Open transactions whose decision is Confirm. */
  readonly #confirming: Ghost[] = [];
  readonly #services: ServiceState[] = [];
  /** For each service, the transactions that it has worked on since its last recovery. */
  readonly #changed = new Map<NodeId, string[]>();

  constructor({ servers, config, nameOf, report, nowUs }: MonitorContext<TccConfig>) {
    this.#coordinator = servers[0]!;
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#nowUs = nowUs;
    this.features = new TccFeatures(config);
    this.waits = new TccWaits({ report, nameOf });
    this.#audits = new AuditChecker(config.balance, config.stock);
  }

  coordinatorLog(node: NodeId): ShadowLog<CoordinatorRecord> {
    const known = this.logs.get(node) as ShadowLog<CoordinatorRecord> | undefined;
    if (known !== undefined) return known;
    const log: ShadowLog<CoordinatorRecord> = new ShadowLog<CoordinatorRecord>(identifyRecord, {
      onDurable: ({ kind, gid }) => {
        if (kind === 'confirm' || kind === 'cancel') {
          this.#decided(gid, kind);
          this.waits.decisionDurable(node, gid);
        } else if (kind === 'done') this.#done(gid);
      },
      onRecovered: () => {
        this.waits.coordinatorRecovered(node);
      },
      onResumed: () => {
        this.waits.coordinatorRecovered(node);
      },
      onAppended: ({ kind, gid }) => {
        this.features.logged(log);
        if (kind === 'done') this.#done(gid);
      },
    });
    this.logs.set(node, log);
    return log;
  }

  serviceLog(node: NodeId): ShadowLog<ServiceRecord> {
    const known = this.logs.get(node) as ShadowLog<ServiceRecord> | undefined;
    if (known !== undefined) return known;
    const log = new ShadowLog<ServiceRecord>(identifyRecord, {
      onAppended: ({ kind, gid }) => {
        this.#changed.get(node)!.push(gid);
        this.features.written(kind, this.#nowUs(), this.#reserved.maxUs);
        if (kind === 'cancelled' || kind === 'suspended')
          getBranch(this.#ghosts.get(gid), node, gid).cancelled = true;
      },
      onRecovered: () => {
        this.#recount(node, this.#ghosts.keys());
      },
      onResumed: () => {
        this.#recount(node, this.#changed.get(node)!);
      },
    });
    this.logs.set(node, log);
    this.#changed.set(node, []);
    return log;
  }

  /** Recounts a service's effects from its recovered log, because a crash may have undone some. */
  #recount(node: NodeId, gids: Iterable<string>): void {
    const log = this.logs.get(node)!;
    for (const gid of gids) {
      const branch = getBranch(this.#ghosts.get(gid), node, gid);
      branch.reserve = Number(log.isDurable('tried', gid));
      branch.confirm = Number(log.isDurable('confirmed', gid));
      branch.release = Number(log.isDurable('cancelled', gid));
      branch.cancelled = branch.release > 0 || log.isDurable('suspended', gid);
    }
    this.#changed.set(node, []);
  }

  began(gid: string, request: string, shares: readonly OwnerChanges[]): void {
    this.features.requested(request);
    const work: Work[] = [];
    for (const { node, changes } of shares) {
      work.push({ node, moves: sumChanges(changes) });
      this.#audits.touches(changes);
    }
    const ghost: Ghost = { gid, work, decision: null, tried: [], acknowledged: [], branches: [] };
    this.#ghosts.set(gid, ghost);
    this.#open.add(ghost);
  }

  audited(amounts: Readonly<Record<string, number>>): void {
    this.#audits.audited(amounts);
  }

  #done(gid: string): void {
    const ghost = this.#ghosts.get(gid);
    if (ghost !== undefined && this.#open.delete(ghost)) removeItem(this.#confirming, ghost);
  }

  #decided(gid: string, outcome: TccOutcome): void {
    const ghost = this.#ghosts.get(gid);
    if (ghost === undefined || ghost.decision === outcome) return;
    if (ghost.decision !== null)
      this.#reporter.violated(
        'decision-once',
        [this.#coordinator],
        aboutTransaction(
          gid,
          fact`${gid} was decided as ${phrase(ghost.decision)} and then as ${phrase(outcome)}.`,
        ),
      );
    if (outcome === 'confirm' && !ghost.work.every(({ node }) => ghost.tried.includes(node)))
      this.#confirmedEarly(ghost);
    ghost.decision = outcome;
    if (outcome === 'confirm' && this.#open.has(ghost)) this.#confirming.push(ghost);
    else removeItem(this.#confirming, ghost);
  }

  #confirmedEarly({ gid, work, tried }: Ghost): void {
    const missing = work.map(({ node }) => node).filter((node) => !tried.includes(node));
    this.#reporter.violated(
      'decision-once',
      [this.#coordinator, ...missing],
      aboutTransaction(
        gid,
        fact`${gid} was confirmed without a successful Try from ${missing.map((node) => this.#reporter.name(node)).join(', ')}.`,
      ),
    );
  }

  sending(from: NodeId, to: NodeId, message: TccMessage): void {
    const { type } = message;
    this.messages.set(type, (this.messages.get(type) ?? 0) + 1);
    if (type === 'Confirm' || type === 'Cancel')
      this.features.called(
        to,
        message,
        this.logs.get(to)?.isDurable('tried', message.gid) === true,
      );
    const missing = findUnsyncedRecord(message, this.logs.get(from)!);
    if (missing !== null)
      this.#reporter.violated(
        type === 'Try' ? 'registered-first' : 'persist-before-send',
        [from],
        aboutTransaction(
          (message as Try).gid,
          fact`${this.#reporter.name(from)} sent ${type} for ${(message as Try).gid} before syncing ${missing} to disk.`,
        ),
      );
    if (type === 'TryReply' && message.ok) addOnce(this.#ghosts.get(message.gid)?.tried, from);
    if ((type === 'ConfirmReply' || type === 'CancelReply') && message.ok)
      addOnce(this.#ghosts.get(message.gid)?.acknowledged, from);
  }

  effect(node: NodeId, gid: string, effect: Effect): void {
    this.#services.find((entry) => entry.node === node)!.drift = null;
    const ghost = this.#ghosts.get(gid);
    const branch = getBranch(ghost, node, gid);
    this.#changed.get(node)?.push(gid);
    const times = (branch[effect] += 1);
    if (times > 1)
      this.#reporter.violated(
        'idempotence',
        [node],
        aboutTransaction(
          gid,
          fact`${this.#where(node, gid)}: ${phrase(effect)} took effect ${times} times.`,
        ),
      );
    if (effect === 'reserve') {
      this.#reserved.begin(branch.span, this.#nowUs());
      if (branch.cancelled)
        this.#reporter.violated(
          'no-suspension',
          [node],
          aboutTransaction(
            gid,
            fact`${this.#where(node, gid)}: a late Try reserved after the Cancel, so the reservation will never be released.`,
          ),
        );
      return;
    }
    this.#reserved.end(branch.span, this.#nowUs());
    if (branch.reserve === 0)
      this.#reporter.violated(
        'no-empty-effect',
        [node],
        aboutTransaction(
          gid,
          fact`${this.#where(node, gid)}: ${phrase(effect)} took effect without a reservation.`,
        ),
      );
    if (ghost !== undefined) this.#checkOneOutcome(ghost, node, effect);
  }

  #where(node: NodeId, gid: string): Fact {
    return fact`${gid} at ${this.#reporter.name(node)}`;
  }

  #checkOneOutcome({ gid, branches }: Ghost, node: NodeId, effect: 'confirm' | 'release'): void {
    const other = effect === 'confirm' ? 'release' : 'confirm';
    const branch = branches.find((one) => one[other] > 0);
    if (branch !== undefined)
      this.#reporter.violated(
        'one-outcome',
        [node, branch.node],
        aboutTransaction(
          gid,
          fact`${gid} had mixed outcomes: ${phrase(effect)} at ${this.#reporter.name(node)} but ${phrase(other)} at ${this.#reporter.name(branch.node)}.`,
        ),
      );
  }

  stepped(node: NodeId): void {
    this.#checkConservation(node);
  }

  recovered(node: NodeId, store: ReservationStore): void {
    const known = this.#services.find((entry) => entry.node === node);
    if (known === undefined) this.#services.push({ node, store, drift: null });
    else {
      known.store = store;
      known.drift = null;
    }
    this.#checkConservation(node);
  }

  /**
   * Checks that available and reserved amounts, plus the pending moves of confirmed transactions,
   * are conserved.
   */
  #checkConservation(seenAt: NodeId): void {
    let money = 0;
    let goods = 0;
    for (const service of this.#services) {
      service.drift ??= this.#computeDrift(service);
      money += service.drift.money;
      goods += service.drift.goods;
    }
    for (const { gid, work } of this.#confirming)
      for (const { node, moves } of work)
        if (this.#isReserved(node, gid)) {
          money += moves.money;
          goods += moves.goods;
        }
    if (money !== 0) this.#unbalanced('money', money, seenAt);
    if (goods !== 0) this.#unbalanced('goods', goods, seenAt);
  }

  #unbalanced(kind: Kind, surplus: number, seenAt: NodeId): void {
    this.#reporter.violated(
      'conservation',
      [seenAt],
      aboutTransaction(
        this.#getLatest(seenAt),
        fact`${Math.abs(surplus)} units of ${phrase(kind)} were ${surplus > 0 ? fact`created` : fact`lost`} (detected at ${this.#reporter.name(seenAt)}).`,
      ),
    );
  }

  /** Returns the transaction that a service worked on last, or null right after a recovery. */
  #getLatest(node: NodeId): string | null {
    return this.#changed.get(node)?.at(-1) ?? null;
  }

  #computeDrift({ node, store }: ServiceState): Sums {
    store.available.forEach((amount, account) => {
      if (amount < 0)
        this.#reporter.violated(
          'conservation',
          [node],
          aboutTransaction(
            this.#getLatest(node),
            fact`${account} is overdrawn: its balance is ${amount}.`,
          ),
        );
    });
    return store.drift();
  }

  #isReserved(node: NodeId, gid: string): boolean {
    return this.#services.find((entry) => entry.node === node)?.store.frozen.has(gid) === true;
  }

  used(feature: 'cleanUp' | 'alert' | 'databaseError'): void {
    this.features.used.add(feature);
  }

  measure(): MetricValues<typeof METRICS> {
    const messages = [...this.messages.values()].reduce((sum, sent) => sum + sent, 0);
    const reserved = this.#reserved.measure(this.#nowUs(), (key) => {
      const [node, gid] = key.split(' ') as [string, string];
      return this.#isReserved(Number(node), gid);
    });
    return {
      messages,
      'forced-writes': [...this.logs.values()].reduce((sum, log) => sum + log.forces, 0),
      'reserved-mean': reserved.meanUs,
      'reserved-max': reserved.maxUs,
      audits: this.#audits.audits,
      'torn-audits': this.#audits.torn,
      ...measureHandlers(HANDLERS, this.messages),
    };
  }

  /** Returns violations for transactions that have not ended and reservations that remain. */
  unfinished(): readonly InvariantViolation[] {
    const found: InvariantViolation[] = [];
    for (const ghost of this.#open)
      if (ghost.decision !== null || ghost.tried.length > 0) {
        found.push(this.#notEnded(ghost));
        break;
      }
    for (const service of this.#services)
      if (service.store.frozen.size > 0) found.push(this.#reportRemainingReservations(service));
    return found;
  }

  #notEnded({ gid, decision, work, acknowledged }: Ghost): InvariantViolation {
    const silent = work.map(({ node }) => node).filter((node) => !acknowledged.includes(node));
    const names = silent.map((node) => this.#reporter.name(node));
    const state =
      decision === null
        ? fact`it was never decided`
        : silent.length > 0
          ? fact`the ${phrase(decision)} decision was not acknowledged by ${names}`
          : fact`every branch acknowledged the ${phrase(decision)} decision, but the coordinator has not recorded the end`;
    return createViolation(
      'every-transaction-ends',
      [this.#coordinator, ...(decision === null ? [] : silent)],
      aboutTransaction(gid, fact`${gid} has not ended: ${state}.`),
    );
  }

  #reportRemainingReservations({ node, store }: ServiceState): InvariantViolation {
    return createViolation(
      'no-lost-reservation',
      [node],
      aboutTransaction(
        store.frozen.keys().next().value!,
        fact`${this.#reporter.name(node)} still holds reservations for ${[...store.frozen.keys()].join(', ')}.`,
      ),
    );
  }
}

function addOnce(nodes: NodeId[] | undefined, node: NodeId): void {
  if (nodes?.includes(node) === false) nodes.push(node);
}

/** `done` records need no name, because no check depends on their durability. */
function identifyRecord({ kind, gid }: CoordinatorRecord | ServiceRecord): RecordName | null {
  return kind === 'done' ? null : [kind, gid];
}

/**
 * Returns the branch's ghost state. For an unknown transaction it returns a fresh one that is not
 * stored.
 */
function getBranch(ghost: Ghost | undefined, node: NodeId, gid: string): BranchGhost {
  const known = ghost && ghost.branches.find((entry) => entry.node === node);
  if (known !== undefined) return known;
  const span = `${node} ${gid}`;
  const branch = { node, reserve: 0, confirm: 0, release: 0, cancelled: false, span };
  ghost?.branches.push(branch);
  return branch;
}

/** Names the record that must be durable before this message is sent, or returns null if it is. */
function findUnsyncedRecord(
  message: TccMessage,
  log: Pick<ShadowLog<unknown>, 'isDurable'>,
): Fact | null {
  switch (message.type) {
    case 'Try':
      return log.isDurable('registered', message.gid) ? null : fact`the registration`;
    case 'Confirm':
      return log.isDurable('confirm', message.gid) ? null : fact`the decision`;
    case 'Cancel':
      return log.isDurable('cancel', message.gid) ? null : fact`the decision`;
    case 'TryReply':
      return !message.ok || log.isDurable('tried', message.gid) ? null : fact`the reservation`;
    case 'ConfirmReply':
      return !message.ok || log.isDurable('confirmed', message.gid) ? null : fact`the effect`;
    case 'CancelReply':
      return !message.ok ||
        log.isDurable('cancelled', message.gid) ||
        log.isDurable('suspended', message.gid)
        ? null
        : fact`the cancellation`;
    case 'Begin':
    case 'BeginReply':
    case 'Read':
    case 'ReadReply':
      return null;
  }
}
