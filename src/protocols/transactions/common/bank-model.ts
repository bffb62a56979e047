import { type Call, type Model, trustModel } from '../../../checker/index.ts';
import { compareText, visible, fact, type Fact } from '../../../util/index.ts';
import { auditedAccounts, type Change, initialAmount, toRowChanges, withFee } from './bank.ts';

/** The settings that determine what the bank's clients may see. */
export interface BankSettings {
  readonly balance: number;
  readonly stock: number;
  readonly fee?: number;
}

interface BankState extends BankSettings {
  /** The net change of each account. Zeros are left out, so that equal states have equal fields. */
  readonly deltas: Readonly<Record<string, number>>;
}

type BankCall = Pick<Call, 'f' | 'key' | 'input' | 'output'>;

const isQuery = ({ f }: BankCall): boolean => f === 'read' || f === 'audit';

/**
 * All accounts as one object, so linearizability means that the transactions are strictly
 * serializable. An overdraft is rejected when it is read, which lets transfers commute.
 */
export const bankModel: Model = trustModel<BankState>({
  name: 'accounts',
  functions: ['transfer', 'order', 'audit', 'read'],
  partition: null,
  usesInitial: true,
  init: (initial) => ({ ...(initial as BankSettings), deltas: {} }),
  step(state, call) {
    if (!isQuery(call)) return applyChanges(state, listChanges(call, state));
    const isRight = listBalances(call).every(
      ([account, balance]) => balance >= 0 && balance === getBalance(state, account),
    );
    return isRight && isComplete(call) ? state : undefined;
  },
  identity: ({ deltas }) => JSON.stringify(deltas),
  isPure: isQuery,
  isTotal: (call) => !isQuery(call),
  commutes: (call) => !isQuery(call),
  observes: isQuery,
  createCallFact,
  describeState(state) {
    const changed = Object.keys(state.deltas).map((name) => `${name} = ${getBalance(state, name)}`);
    return changed.length === 0 ? 'the initial balances' : `{ ${changed.join(', ')} }`;
  },
});

/** Returns the initial state for {@link bankModel}. */
export function selectBankSettings({ balance, stock, fee = 0 }: BankSettings): BankSettings {
  return { balance, stock, fee };
}

/** Lists the changes that an operation makes if it takes effect. */
export function listChanges(call: BankCall, { fee = 0 }: BankSettings): readonly Change[] {
  return withFee(toRowChanges(call.f, getAccount(call), call.input) ?? [], fee);
}

/** Lists the balances that an operation returned. */
export function listBalances(call: BankCall): (readonly [account: string, balance: number])[] {
  const { f, output } = call;
  if (!isQuery(call) || output === undefined || output === null) return [];
  if (f === 'read') return [[getAccount(call), output as number]];
  return Object.entries(output as Readonly<Record<string, number>>);
}

/** An audit that returns at all returns every account that it names. */
function isComplete(call: BankCall): boolean {
  const { f, input, output } = call;
  if (f !== 'audit' || output === undefined || output === null) return true;
  return auditedAccounts(getAccount(call), input).every((name) => Object.hasOwn(output, name));
}

export function getAccount({ key }: Pick<BankCall, 'key'>): string {
  return (key as string | null | undefined) ?? 'x';
}

function getDelta(deltas: BankState['deltas'], account: string): number {
  return Object.hasOwn(deltas, account) ? deltas[account]! : 0;
}

function getBalance({ balance, stock, deltas }: BankState, account: string): number {
  return initialAmount(account, balance, stock) + getDelta(deltas, account);
}

function applyChanges(state: BankState, changes: readonly Change[]): BankState {
  const sums = new Map(Object.entries(state.deltas));
  for (const { account, delta } of changes) sums.set(account, (sums.get(account) ?? 0) + delta);
  const entries = [...sums].filter(([, sum]) => sum !== 0).sort(([a], [b]) => compareText(a, b));
  return { ...state, deltas: Object.fromEntries(entries) };
}

function createCallFact(call: Call): Fact {
  const account = getAccount(call);
  if (isQuery(call)) {
    const balances = listBalances(call).map(([name, balance]) => `${name} = ${balance}`);
    const shown = balances.length > 0 ? balances : auditedAccounts(account, call.input);
    return fact`read ${visible(shown.join(', '))}`;
  }
  const { to, amount, price } = call.input as { to: string; amount: number; price: number };
  return call.f === 'order'
    ? fact`placed an order for ${visible(account)} at a price of ${price}`
    : fact`transferred ${amount} from ${visible(account)} to ${visible(to)}`;
}
