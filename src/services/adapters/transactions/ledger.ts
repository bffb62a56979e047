import { aboutTransaction } from '../../../protocols/index.ts';
import { fact, phrase, type Fact } from '../../../checker/index.ts';
import type { Balances, Transfer, TransferBranch } from './types.ts';

export const INITIAL_BALANCE = 100;

type BranchState =
  | 'not started'
  | 'refused'
  | 'prepared'
  | 'committed'
  | 'aborted'
  | 'applied'
  | 'compensated';

interface Transition {
  readonly from: readonly BranchState[];
  readonly to: BranchState;
  /** The other states in which the call succeeds, without an effect. */
  readonly doneIn: readonly BranchState[];
}

const TRANSITIONS = {
  prepare: { from: ['not started'], to: 'prepared', doneIn: ['committed'] },
  commit: { from: ['prepared'], to: 'committed', doneIn: [] },
  abort: { from: ['not started', 'prepared'], to: 'aborted', doneIn: ['refused'] },
  apply: { from: ['not started'], to: 'applied', doneIn: [] },
  compensate: { from: ['not started', 'applied'], to: 'compensated', doneIn: ['refused'] },
} satisfies Record<string, Transition>;

export type Step = keyof typeof TRANSITIONS;

interface Row extends TransferBranch {
  state: BranchState;
  /** The node that started the branch. */
  caller?: string;
}

interface Entry {
  readonly transfer: Transfer;
  readonly rows: readonly Row[];
  /** The result of `transfer()`. */
  result?: boolean;
}

export function listBranches({ id, from, to, amount }: Transfer): TransferBranch[] {
  return [
    { id, account: from, delta: -amount },
    { id, account: to, delta: amount },
  ];
}

export function describeTransfer({ id, from, to, amount }: Transfer): Fact {
  return fact`Transfer ${id} of ${amount} from ${from} to ${to}`;
}

const hasEffect = ({ state }: Row): boolean => state === 'committed' || state === 'applied';
const isUndone = ({ state }: Row): boolean =>
  state === 'refused' || state === 'aborted' || state === 'compensated';
const isCommitted = ({ rows, result }: Entry): boolean =>
  result === true || rows.some(({ state }) => state === 'committed');

/** The accounts that the suite keeps for a coordinator. No fault damages them. */
export class Ledger {
  readonly #entries = new Map<string, Entry>();

  begin(transfer: Transfer): void {
    if (this.#entries.has(transfer.id)) return;
    const rows = listBranches(transfer).map((branch): Row => ({ ...branch, state: 'not started' }));
    this.#entries.set(transfer.id, { transfer, rows });
  }

  setResult(id: string, result: boolean): void {
    this.#entries.get(id)!.result = result;
  }

  hasCommit(): boolean {
    return [...this.#entries.values()].some(({ rows }) =>
      rows.some(({ state }) => state === 'committed'),
    );
  }

  has(branch: TransferBranch): boolean {
    const row = this.#findRow(branch);
    return row !== undefined && row.delta === branch.delta;
  }

  /**
   * Returns null if the step succeeds, and otherwise the state that prevents it.
   * @param isWilling False makes the participant refuse a new branch.
   */
  execute(step: Step, branch: TransferBranch, caller: string, isWilling: boolean): string | null {
    const row = this.#findRow(branch)!;
    const { from, to, doneIn }: Transition = TRANSITIONS[step];
    if (from.includes(row.state)) {
      const isStart = step === 'prepare' || step === 'apply';
      row.state = isStart && !(isWilling && this.#isCovered(row)) ? 'refused' : to;
      row.caller ??= caller;
    }
    return row.state === to || doneIn.includes(row.state) ? null : row.state;
  }

  /** A reader would wait for the lock of a prepared branch, so it sees one that must commit. */
  audit(accounts: readonly string[]): Balances {
    return Object.fromEntries(
      accounts.map((account) => [account, this.#sum(account, (_row, entry) => isCommitted(entry))]),
    );
  }

  listPrepared(caller: string): TransferBranch[] {
    return [...this.#entries.values()]
      .flatMap(({ rows }) => rows)
      .filter((row) => row.state === 'prepared' && row.caller === caller)
      .map(({ id, account, delta }) => ({ id, account, delta }));
  }

  /** Describes the transfer if no further call can make it atomic. */
  findConflict(id: string): Fact | undefined {
    const entry = this.#entries.get(id)!;
    const isRolledBack = entry.result === false || entry.rows.some(isUndone);
    return isCommitted(entry) && isRolledBack ? describeEntry(entry) : undefined;
  }

  /** Describes the first transfer whose branches disagree with each other or with its result. */
  findIncomplete(): Fact | undefined {
    const entry = [...this.#entries.values()].find(({ rows, result }) =>
      rows.some((row) => hasEffect(row) !== (result ?? hasEffect(rows[0]!))),
    );
    return entry && describeEntry(entry);
  }

  #findRow({ id, account }: TransferBranch): Row | undefined {
    return this.#entries.get(id)?.rows.find((row) => row.account === account);
  }

  /** A prepared debit reserves its money. */
  #isCovered({ account, delta }: Row): boolean {
    return delta > 0 || this.#sum(account, (row) => row.delta < 0) + delta >= 0;
  }

  #sum(account: string, countsIfPrepared: (row: Row, entry: Entry) => boolean): number {
    let balance = INITIAL_BALANCE;
    for (const entry of this.#entries.values())
      for (const row of entry.rows) {
        if (row.account !== account) continue;
        if (row.state === 'prepared' ? countsIfPrepared(row, entry) : hasEffect(row))
          balance += row.delta;
      }
    return balance;
  }
}

function describeEntry({ transfer, rows: [debit, credit], result }: Entry): Fact {
  const states = fact`its debit is ${phrase(debit!.state)} and its credit is ${phrase(credit!.state)}`;
  return result === undefined
    ? aboutTransaction(transfer.id, fact`${describeTransfer(transfer)} is not atomic: ${states}.`)
    : aboutTransaction(
        transfer.id,
        fact`${describeTransfer(transfer)} returned ${String(result)}, but ${states}.`,
      );
}
