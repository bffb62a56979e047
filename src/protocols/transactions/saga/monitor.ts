import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { Exemption } from '../../kit/exemption.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact, phrase, type FactOrText } from '../../../checker/index.ts';
import { AuditChecker } from '../common/audit-checker.ts';
import { addTo, type Kind, type Sums, sumChanges } from '../common/bank.ts';
import { AUDITS, FORCED_WRITES, MESSAGES, TORN_AUDITS } from '../../kit/shared-metrics.ts';
import { createViolation, withBrokenAssumption, ViolationReporter } from '../../kit/violations.ts';
import type { InvariantViolation, MetricValues, MonitorContext } from '../../kit/protocol.ts';
import { ShadowLog } from '../../kit/shadow-log.ts';
import type { SagaConfig } from './config.ts';
import type { ActionReply, CompensateReply, SagaMessage } from './messages.ts';
import type { SagaObserver } from './observer.ts';
import {
  stepKey,
  getSagaId,
  type CoordinatorRecord,
  type SagaOutcome,
  type ServiceRecord,
  type Step,
  type StepState,
} from './records.ts';
import type { StepStore } from './step-store.ts';

interface StepGhost extends Step {
  /** Net money and goods that the step moves. */
  readonly moves: Readonly<Sums>;
  /** State in the service's fence table, or null if the step has not run. */
  state: StepState | null;
  isSent: boolean;
  /** True once the service has acknowledged the compensation. */
  isRolledBack: boolean;
  /** The last step of another transaction that wrote this step's row, without global locks. */
  overwrittenBy: string | null;
}

interface Ghost {
  readonly gid: string;
  readonly steps: readonly StepGhost[];
  outcome: SagaOutcome | null;
  /** Number of reads that saw this saga's intermediate state. */
  reads: number;
  /** The step that cannot be undone at present. */
  stuckAt: StepGhost | undefined;
}

interface ServiceState {
  readonly node: NodeId;
  store: StepStore;
  /** Difference between the current and initial totals of this service's accounts. */
  readonly drift: Sums;
}

/**
 * Keys of the steps that a service has logged, for each record kind that may be written only once.
 */
type Written = Record<Exclude<StepState, 'refused'>, Set<string>>;

export const METRICS = {
  messages: MESSAGES,
  'forced-writes': FORCED_WRITES,
  'open-reads': {
    unit: 'count',
    description: 'reads of an account that an open saga had changed',
  },
  'reads-of-compensated': {
    unit: 'count',
    description: 'reads that saw a change that was later compensated (dirty reads)',
  },
  audits: AUDITS,
  'torn-audits': TORN_AUDITS,
} as const;

/** Checks the invariants after every event, using the nodes' messages and disk logs. */
export class SagaMonitor implements SagaObserver {
  readonly #coordinator: NodeId;
  readonly #globalLocks: boolean;
  readonly #reporter: ViolationReporter;
  readonly #audits: AuditChecker;
  readonly #ghosts = new Map<string, Ghost>();
  /** Sagas that have not ended. */
  readonly #open = new Map<string, Ghost>();
  /** The steps of all sagas, by {@link stepKey}. */
  readonly #steps = new Map<string, StepGhost>();
  readonly #services: ServiceState[] = [];
  /** Net amounts moved by the steps that have run and are not compensated. */
  readonly #moved: Sums = { money: 0, goods: 0 };
  readonly #logs = new Map<NodeId, ShadowLog<CoordinatorRecord> | ShadowLog<ServiceRecord>>();
  readonly #records = new Map<NodeId, Written>();
  #messages = 0;
  #openReads = 0;
  #compensatedReads = 0;

  constructor({ servers, config, nameOf, report }: MonitorContext<SagaConfig>) {
    this.#coordinator = servers[0]!;
    this.#globalLocks = config.globalLocks;
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#audits = new AuditChecker(config.balance, config.stock);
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
        if (record.images.length > 0) this.#checkDirtyWrite(node, record);
        if (written[kind].has(key))
          this.#reporter.violated(
            'idempotence',
            [node],
            aboutTransaction(
              getSagaId(key),
              fact`${this.#reporter.name(node)} recorded step ${key} as ${phrase(kind)} a second time.`,
            ),
          );
        else if (kind === 'acted' && this.#steps.get(key)?.isRolledBack === true)
          this.#reportLateAction(node, key);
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

  /** Checks that, in AT mode, no step writes a row of another open transaction. */
  #checkDirtyWrite(node: NodeId, { kind, key, images }: ServiceRecord): void {
    const ownStep = this.#steps.get(key);
    for (const { account } of images)
      for (const { gid, steps } of this.#open.values()) {
        if (ownStep !== undefined && steps.includes(ownStep)) continue;
        const open = steps.findIndex((step) => hasChanged(step, node, account));
        if (!this.#globalLocks) {
          for (const step of steps) if (hasChanged(step, node, account)) step.overwrittenBy = key;
        } else if (open >= 0 && kind === 'acted')
          this.#reporter.violated(
            'no-dirty-write',
            [node],
            aboutTransaction(
              gid,
              fact`Dirty write: ${key} wrote ${account}, which step ${open + 1} of the open transaction ${gid} had written.`,
            ),
          );
      }
  }

  dirty(node: NodeId, key: string, account: string): void {
    const step = this.#steps.get(key);
    const ghost = this.#ghosts.get(getSagaId(key));
    if (ghost !== undefined) ghost.stuckAt = step;
    this.#reporter.violated(
      'undo-finds-its-image',
      [node],
      aboutTransaction(
        getSagaId(key),
        fact`${key} cannot be undone, because ${account} no longer matches its after image.`,
      ),
      [],
      explainFailedUndo(step),
    );
  }

  began(gid: string, _request: string, steps: readonly Step[]): void {
    const ghosts: StepGhost[] = [];
    for (const { node, changes } of steps) {
      const step: StepGhost = {
        node,
        changes,
        moves: sumChanges(changes),
        state: null,
        isSent: false,
        isRolledBack: false,
        overwrittenBy: null,
      };
      this.#steps.set(stepKey(gid, ghosts.length), step);
      ghosts.push(step);
      this.#audits.touches(changes);
    }
    const ghost: Ghost = { gid, steps: ghosts, outcome: null, reads: 0, stuckAt: undefined };
    this.#ghosts.set(gid, ghost);
    this.#open.set(gid, ghost);
  }

  #ended(gid: string, outcome: SagaOutcome): void {
    const ghost = this.#ghosts.get(gid);
    if (ghost === undefined || ghost.outcome === outcome) return;
    if (ghost.outcome !== null)
      this.#reporter.violated(
        'one-outcome',
        [this.#coordinator],
        aboutTransaction(
          gid,
          fact`${gid} ended as ${phrase(ghost.outcome)} and then again as ${phrase(outcome)}.`,
        ),
      );
    ghost.outcome = outcome;
    this.#open.delete(gid);
    if (outcome === 'compensated') this.#checkNoneSkipped(ghost, 0);
    const expected = outcome === 'committed' ? 'acted' : 'compensated';
    const wrong = ghost.steps.findIndex(
      ({ state }) => state !== expected && (outcome === 'committed' || state === 'acted'),
    );
    if (wrong >= 0)
      this.#reporter.violated(
        'one-outcome',
        [this.#coordinator, ghost.steps[wrong]!.node],
        aboutTransaction(
          gid,
          fact`${gid} ended as ${phrase(outcome)}, but the state of its step ${wrong + 1} is "${phrase(ghost.steps[wrong]!.state ?? 'not run')}".`,
        ),
      );
    if (outcome === 'compensated') this.#compensatedReads += ghost.reads;
  }

  sending(from: NodeId, _to: NodeId, message: SagaMessage): void {
    this.#messages += 1;
    const { type } = message;
    if (type === 'Action') {
      this.#checkDurable(from, message, ['began'], message.gid, 'began-first');
      const step = this.#ghosts.get(message.gid)?.steps[message.step];
      if (step !== undefined) step.isSent = true;
    } else if (type === 'Compensate') {
      this.#checkDurable(from, message, ['failed'], message.gid, 'persist-before-send');
      this.#checkCompensationOrder(message.gid, message.step);
    } else if (type === 'ActionReply' || type === 'CompensateReply') {
      const key = stepKey(message.gid, message.step);
      const step = this.#steps.get(key);
      if (type === 'CompensateReply' && step !== undefined) {
        step.isRolledBack = true;
        if (step.state === 'acted') this.#reportLateAction(from, key);
        // Without a fence row, the service has nothing that it could have synced.
        if (step.state === null || step.state === 'acted') return;
      }
      this.#checkDurable(from, message, requiredRecords(message), key, 'persist-before-send');
    }
  }

  #reportLateAction(node: NodeId, key: string): void {
    this.#reporter.violated(
      'no-late-action',
      [node],
      aboutTransaction(
        getSagaId(key),
        fact`Late action: ${this.#reporter.name(node)} executed step ${key} after its compensation, so the change is never undone.`,
      ),
    );
  }

  #checkDurable(
    from: NodeId,
    { type, gid }: SagaMessage & { readonly gid: string },
    kinds: readonly string[],
    key: string,
    invariant: string,
  ): void {
    const log = this.#logs.get(from)!;
    if (!kinds.some((kind) => log.isDurable(kind, key)))
      this.#reporter.violated(
        invariant,
        [from],
        aboutTransaction(
          gid,
          fact`${this.#reporter.name(from)} sent ${type} for ${gid} before syncing ${kinds.map((kind): FactOrText => `${kind}:${key}`).reduce((a, b) => fact`${a} or ${b}`)} to disk.`,
        ),
      );
  }

  /** Checks that a step is compensated only after all later steps. */
  #checkCompensationOrder(gid: string, step: number): void {
    const ghost = this.#ghosts.get(gid);
    if (ghost === undefined) return;
    const later = ghost.steps.findIndex(({ state }, index) => index > step && state === 'acted');
    if (later < 0) this.#checkNoneSkipped(ghost, step + 1);
    else
      this.#reporter.violated(
        'compensation-order',
        [this.#coordinator, ghost.steps[later]!.node],
        aboutTransaction(
          gid,
          fact`Step ${step + 1} of ${gid} is being compensated before the later step ${later + 1}.`,
        ),
      );
  }

  /** Checks that no action from step `first` on is still in flight without a compensation. */
  #checkNoneSkipped({ gid, steps }: Ghost, first: number): void {
    const skipped = steps.findIndex(
      ({ state, isSent, isRolledBack }, index) =>
        index >= first && isSent && state === null && !isRolledBack,
    );
    if (skipped >= 0)
      this.#reporter.violated(
        'compensation-order',
        [this.#coordinator, steps[skipped]!.node],
        aboutTransaction(
          gid,
          fact`The rollback of ${gid} skipped step ${skipped + 1}, whose action was sent and may still take effect.`,
        ),
      );
  }

  stepped(node: NodeId, key: string): void {
    const step = this.#steps.get(key);
    if (step?.node === node)
      this.#syncStep(
        step,
        this.#services.find((entry) => entry.node === node)!.store.fence.get(key),
      );
    this.#checkConservation(node);
  }

  recovered(node: NodeId, store: StepStore): void {
    const known = this.#services.find((entry) => entry.node === node);
    if (known === undefined) this.#services.push({ node, store, drift: { money: 0, goods: 0 } });
    else known.store = store;
    for (const [key, step] of this.#steps)
      if (step.node === node) this.#syncStep(step, store.fence.get(key));
    this.#checkConservation(node);
  }

  /** Updates the ghost state of a step from its row in the service's fence table. */
  #syncStep(step: StepGhost, row: ServiceRecord | undefined): void {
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

  /**
   * Checks conservation of money and goods, allowing for the steps that have run. Only `node` has
   * changed.
   */
  #checkConservation(node: NodeId): void {
    const { store, drift } = this.#services.find((entry) => entry.node === node)!;
    drift.money = 0;
    drift.goods = 0;
    store.amounts.forEach((amount, account) => {
      addTo(drift, account, amount - store.initial(account));
      if (amount < 0)
        this.#reporter.violated(
          'conservation',
          [node],
          fact`${account} is overdrawn: its balance is ${amount}.`,
        );
    });
    let money = 0;
    let goods = 0;
    for (const service of this.#services) {
      money += service.drift.money;
      goods += service.drift.goods;
    }
    if (money !== this.#moved.money) this.#unbalanced('money', money - this.#moved.money, node);
    if (goods !== this.#moved.goods) this.#unbalanced('goods', goods - this.#moved.goods, node);
  }

  #unbalanced(kind: Kind, surplus: number, seenAt: NodeId): void {
    this.#reporter.violated(
      'conservation',
      this.#services.map(({ node }) => node),
      fact`${Math.abs(surplus)} units of ${phrase(kind)} were ${surplus > 0 ? fact`created` : fact`lost`} (detected at ${this.#reporter.name(seenAt)}).`,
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

  /** Returns a violation if a saga has run a step and has not ended. An excused one comes last. */
  unfinished(): readonly InvariantViolation[] {
    const open = [...this.#open.values()].filter(({ steps }) =>
      steps.some(({ state }) => state === 'acted'),
    );
    const ghost = open.find(({ stuckAt }) => explainFailedUndo(stuckAt) === null) ?? open[0];
    if (ghost === undefined) return [];
    const { gid, stuckAt } = ghost;
    const message = fact`${gid} is incomplete: it was neither committed nor compensated.`;
    return [
      withBrokenAssumption(
        explainFailedUndo(stuckAt),
        createViolation('every-saga-ends', [this.#coordinator], aboutTransaction(gid, message)),
      ),
    ];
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

/** Returns the record kinds, one of which must be durable before this reply is sent. */
function requiredRecords(message: ActionReply | CompensateReply): readonly StepState[] {
  if (message.type === 'CompensateReply') return ['compensated', 'refused'];
  return message.ok ? ['acted'] : ['refused', 'compensated'];
}

/** Returns true if the step has run, is not compensated, and wrote this account on this service. */
function hasChanged({ node, state, changes }: StepGhost, at: NodeId, account: string): boolean {
  return node === at && state === 'acted' && changes.some((change) => change.account === account);
}

function explainFailedUndo(step: StepGhost | undefined): Exemption | null {
  return step?.state === 'acted' && step.overwrittenBy !== null
    ? {
        reason: `${step.overwrittenBy} overwrote the row, as globalLocks: false allows`,
        setting: 'globalLocks',
      }
    : null;
}
