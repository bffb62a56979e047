import { fact, hasSubsetSum, phrase, type Fact } from '../../../checker/index.ts';
import {
  createViolation,
  aboutTransaction,
  type InvariantDefinition,
  type InvariantViolation,
  type MonitorContext,
  type Outcome,
  type SkippedCheck,
} from '../../../protocols/index.ts';
import type { Isolation } from '../options.ts';
import { describeTransfer, INITIAL_BALANCE, listBranches, type Ledger } from './ledger.ts';
import type { Balances, Transfer } from './types.ts';

const ATOMICITY = 'atomicity';
const CONSERVATION = 'conservation';
const ISOLATION = 'isolation';
const TERMINATION = 'transactions-end';

export const BANK_INVARIANTS: readonly InvariantDefinition[] = [
  {
    name: ATOMICITY,
    statement: 'A transfer changes both accounts once or neither, as its result says.',
    source: 'Gray 1978, §5.8.3.3',
  },
  {
    name: CONSERVATION,
    statement: 'After the faults end, the balances return to their initial total.',
    source: 'bank transfer invariant',
    from: 'healed',
  },
  {
    name: ISOLATION,
    statement: 'Every audit sees the initial total, and no negative balance.',
    source: 'bank transfer invariant',
  },
  {
    name: TERMINATION,
    statement: 'After the faults end, every transaction is committed or rolled back.',
    source: 'Garcia-Molina & Salem 1987, §2',
    from: 'healed',
  },
];

/** One correct inspection is too few, because a late retry can still repeat a step. */
export const CLEAN_INSPECTIONS = 4;
const MAX_SHOWN = 3;

/** The state of the system at one time after the faults. */
export type Inspection =
  | { readonly call: 'audit' | 'listOpen'; readonly error: string }
  | { readonly open: readonly { readonly server: string; readonly id: string }[] }
  | { readonly balances: Balances };

/** Compares the audits with the results of the transfers. */
export class BankMonitor {
  /** The accounts, if the suite keeps them. */
  ledger: Ledger | null = null;
  canListOpen = false;
  isHealed = false;
  /** The client's process that makes the inspections. */
  inspector: { readonly hasEnded: boolean } | null = null;
  readonly #context: MonitorContext;
  readonly #isolation: Isolation;
  readonly #outcomes = new Map<Transfer, Outcome['type']>();
  readonly #finalTransfers = new Set<Transfer>();
  #last: Inspection | null = null;
  /** The findings of the last inspection. */
  #violations: readonly InvariantViolation[] = [];
  #cleanCount = 0;

  constructor(context: MonitorContext, isolation: Isolation) {
    this.#context = context;
    this.#isolation = isolation;
  }

  /** Call this with `info` when the transfer starts, and again with its outcome. */
  onTransfer(transfer: Transfer, outcome: Outcome['type']): void {
    if (this.isHealed && !this.#outcomes.has(transfer)) this.#finalTransfers.add(transfer);
    this.#outcomes.set(transfer, outcome);
    this.#cleanCount = 0;
  }

  onLedgerChange(id: string): void {
    const conflict = this.ledger!.findConflict(id);
    if (conflict !== undefined) this.#context.report(createViolation(ATOMICITY, [], conflict));
  }

  onAudit(balances: Balances): void {
    if (this.#isolation === 'none') return;
    const isOverdrawn = Object.values(balances).some((balance) => balance < 0);
    const problem =
      findWrongTotal(balances) ??
      (isOverdrawn ? fact`an overdraft: ${formatBalances(balances)}` : undefined);
    if (problem === undefined) return;
    const advice = fact`The simulation declares isolation: '${this.#isolation}'. Sagas and TCC usually provide only 'none'.`;
    this.#context.report(createViolation(ISOLATION, [], fact`An audit read ${problem}.`, [advice]));
  }

  onInspection(inspection: Inspection): void {
    // Links may stay lossy, so a call that fails does not replace an earlier finding.
    const isFailed = 'error' in inspection;
    if (isFailed && this.#last !== null && this.#cleanCount === 0) return;
    const violations = this.#check(inspection);
    this.#violations = violations;
    if (isFailed) return;
    this.#last = inspection;
    this.#cleanCount = violations.length > 0 ? 0 : this.#cleanCount + 1;
  }

  listPending(): readonly InvariantViolation[] {
    if (!this.isHealed || this.#cleanCount >= CLEAN_INSPECTIONS) return [];
    if (this.#violations.length > 0) return this.#violations;
    return [
      createViolation(
        TERMINATION,
        [],
        fact`The final audits did not finish within the liveness bound.`,
      ),
    ];
  }

  countBacklog(): number {
    const open = this.#last !== null && 'open' in this.#last ? this.#last.open.length : 0;
    return open + Math.max(0, CLEAN_INSPECTIONS - this.#cleanCount);
  }

  /** Counts the transfers of the workload. */
  countTransfers(): number {
    return this.#outcomes.size - this.#finalTransfers.size;
  }

  /** Whether a transfer of the workload had this outcome. */
  hasOutcome(outcome: Outcome['type']): boolean {
    return [...this.#outcomes].some(
      ([transfer, one]) => one === outcome && !this.#finalTransfers.has(transfer),
    );
  }

  listSkipped(): SkippedCheck[] {
    const skipped: SkippedCheck[] = [];
    if (this.#isolation === 'none')
      skipped.push({ property: ISOLATION, reason: "the simulation declares isolation: 'none'" });
    if (!this.canListOpen)
      skipped.push({ property: TERMINATION, reason: 'the adapter has no function listOpen()' });
    // A split commit shows at once, but a missing compensation only at the end.
    const final = this.ledger?.hasCommit() === true ? [CONSERVATION] : [ATOMICITY, CONSERVATION];
    if (this.#last === null || !('balances' in this.#last))
      for (const property of final)
        skipped.push({ property, reason: 'the run ended before its final audit' });
    return skipped;
  }

  #check(inspection: Inspection): InvariantViolation[] {
    if ('error' in inspection) {
      const message = fact`${inspection.call}() still failed when the liveness bound expired: ${inspection.error}`;
      return [createViolation(TERMINATION, [], message)];
    }
    if ('open' in inspection) {
      const { open } = inspection;
      const shown = open.slice(0, MAX_SHOWN).map(({ server, id }) => fact`${id} at ${server}`);
      const message = aboutTransaction(
        open[0]!.id,
        fact`Transactions were still open when the liveness bound expired: ${shown} (${open.length} in all).`,
      );
      return [createViolation(TERMINATION, [], message)];
    }
    const total = findWrongTotal(inspection.balances);
    return [
      ...this.#checkAtomicity(inspection.balances),
      ...(total ? [createViolation(CONSERVATION, [], fact`The final audit read ${total}.`)] : []),
    ];
  }

  #checkAtomicity(balances: Balances): InvariantViolation[] {
    const incomplete = this.ledger?.findIncomplete();
    if (incomplete !== undefined) return [createViolation(ATOMICITY, [], incomplete)];
    return Object.entries(balances)
      .flatMap(([account, balance]) => this.#checkAccount(account, balance))
      .slice(0, 1);
  }

  /** balance = initial + all committed changes + some of the changes whose outcome is unknown */
  #checkAccount(account: string, balance: number): InvariantViolation[] {
    const changes = [...this.#outcomes].flatMap(([transfer, outcome]) =>
      listBranches(transfer)
        .filter((branch) => branch.account === account)
        .map(({ delta }) => ({ transfer, outcome, delta })),
    );
    const unknown = new Map<number, number>();
    let expected = INITIAL_BALANCE;
    for (const { outcome, delta } of changes)
      if (outcome === 'ok') expected += delta;
      else if (outcome === 'info') unknown.set(delta, (unknown.get(delta) ?? 0) + 1);
    if (hasSubsetSum(unknown, balance - expected)) return [];
    const results = { ok: 'committed', fail: 'failed', info: 'has an unknown outcome' };
    const suspects = changes
      .filter(({ transfer }) => transfer.amount === Math.abs(balance - expected))
      .slice(-MAX_SHOWN)
      .map(
        ({ transfer, outcome }) =>
          fact`${describeTransfer(transfer)}, which ${phrase(results[outcome])}, matches the difference.`,
      );
    const message = fact`The final audit read ${account} = ${balance}, but the committed transfers leave ${expected}, and no transfers with an unknown outcome explain the difference.`;
    return [createViolation(ATOMICITY, [], message, suspects)];
  }
}

function findWrongTotal(balances: Balances): Fact | undefined {
  const amounts = Object.values(balances);
  const total = amounts.reduce((sum, amount) => sum + amount, 0);
  const initial = amounts.length * INITIAL_BALANCE;
  return total === initial
    ? undefined
    : fact`a total of ${total} instead of ${initial}: ${formatBalances(balances)}`;
}

function formatBalances(balances: Balances): string {
  return Object.entries(balances)
    .map(([account, balance]) => `${account} = ${balance}`)
    .join(', ');
}
