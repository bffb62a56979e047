// Starts the exports of a `transactions` adapter, calls its operations and validates their results.

import { describeValue, isMapping } from '../../../util/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import { startPeer } from '../leaders.ts';
import { callOperation, noteUnused } from '../store/operations.ts';
import type { Reply, Request } from '../transport.ts';
import type { BankMonitor } from './bank-monitor.ts';
import { INITIAL_BALANCE, listBranches } from './ledger.ts';
import { PARTICIPANT_CALL, SuppliedAccounts } from './participants.ts';
import type { BankOperations, TransactionCoordinator, Transfer } from './types.ts';

type BankNode = AdapterNode<BankMonitor>;
export type Attempt = (server: string, request: Request) => Promise<Reply>;

const REQUIRED = ['transfer', 'audit'];

export function toTransfer({ id, key, value }: Request): Transfer {
  return { id, from: key!, ...(value as Pick<Transfer, 'to' | 'amount'>) };
}

export async function startBankServer(node: BankNode, accounts: readonly string[]): Promise<void> {
  if (await node.hasExport('coordinator')) return startCoordinator(node, accounts);
  if (!(await node.hasExport('server')))
    node.reject(
      'it exports neither `coordinator` nor `server`',
      "Add `export function coordinator({ participants }) { return { transfer }; }` to use the suite's accounts, or `export function server(context) { return { transfer, audit }; }` to use your own",
    );
  const isEmbedded = !(await node.hasExport('client'));
  const required = isEmbedded ? REQUIRED : [];
  const bank = await startPeer<BankOperations>(node, 'server', toMembers(accounts), required);
  if (!isEmbedded) return;
  const attempt = bindOperations(node, bank, accounts);
  node.transport.onRequest = (request) => attempt(node.env.name, request);
}

export async function startOwnClient(
  node: BankNode,
  accounts: readonly string[],
): Promise<Attempt> {
  const bank = await node.start<BankOperations>('client', toMembers(accounts), REQUIRED);
  return bindOperations(node, bank, accounts);
}

function toMembers(accounts: readonly string[]): object {
  return { accounts: [...accounts], initialBalance: INITIAL_BALANCE };
}

async function startCoordinator(node: BankNode, accounts: readonly string[]): Promise<void> {
  for (const name of ['server', 'client'])
    if (await node.hasExport(name))
      node.reject(
        `it exports both \`coordinator\` and \`${name}\``,
        `Keep \`coordinator\` to use the suite's accounts, or \`${name}\` to use your own`,
      );
  const supplied = new SuppliedAccounts(node, accounts);
  let attempt: Attempt | null = null;
  node.transport.unhandledReason = 'coordinator() has not returned';
  const serve = async (request: Request): Promise<Reply> =>
    request.f === PARTICIPANT_CALL ? supplied.serve(request) : attempt!(node.env.name, request);
  // A coordinator may call the participants while it recovers, so they start first.
  node.transport.onRequest = (request) =>
    request.f !== PARTICIPANT_CALL && attempt === null ? null : serve(request);
  const members = { participants: supplied.participants };
  const coordinator = await startPeer<TransactionCoordinator>(node, 'coordinator', members, [
    'transfer',
  ]);
  noteUnused(node, coordinator, ['transfer'], 'Export `server` to use your own accounts');
  attempt = bindOperations(node, supplied.toBank(coordinator), accounts);
}

function bindOperations(
  node: BankNode,
  bank: BankOperations,
  accounts: readonly string[],
): Attempt {
  noteUnused(
    node,
    bank,
    [...REQUIRED, 'listOpen'],
    'The operations are transfer, audit and listOpen',
  );
  if (node.monitor !== null && bank.listOpen !== undefined) node.monitor.canListOpen = true;
  return async (server, request) => {
    const { f } = request;
    const reply = await callOperation(node, f, server, (attempt) => {
      if (f === 'audit') return bank.audit(attempt);
      if (f === 'listOpen') return bank.listOpen === undefined ? [] : bank.listOpen(attempt);
      const transfer = toTransfer(request);
      return bank.transfer({ ...attempt, ...transfer, branches: listBranches(transfer) });
    });
    if (reply.type !== 'ok') return reply;
    if (f === 'audit') return parseBalances(node, reply.value, accounts);
    return f === 'listOpen' ? parseOpen(node, reply.value) : parseResult(node, reply.value);
  };
}

function parseResult(node: BankNode, result: unknown): Reply {
  if (typeof result !== 'boolean')
    node.reject(
      `transfer() returned ${describeValue(result)}`,
      'Return true if it commits and false if it is rolled back, or throw if the outcome is unknown',
    );
  return result ? { type: 'ok' } : { type: 'fail', error: 'rolled back' };
}

function parseBalances(node: BankNode, result: unknown, accounts: readonly string[]): Reply {
  const reject = (got: string): never =>
    node.reject(
      `audit() returned ${got}`,
      `Return a number for each account, such as { ${accounts.map((account) => `${account}: ${INITIAL_BALANCE}`).join(', ')} }, or throw if the audit failed`,
    );
  if (!isMapping(result)) return reject(describeValue(result));
  const wrong = accounts.find((account) => !Number.isFinite(result[account]));
  if (wrong !== undefined) reject(`${describeValue(result[wrong])} for the account ${wrong}`);
  return { type: 'ok', value: Object.fromEntries(accounts.map((name) => [name, result[name]])) };
}

function parseOpen(node: BankNode, result: unknown): Reply {
  if (!Array.isArray(result))
    node.reject(
      `listOpen() returned ${describeValue(result)}`,
      'Return an array with the ids of the unfinished transactions',
    );
  const ids = result.map((id: unknown) => (isMapping(id) ? JSON.stringify(id) : String(id)));
  return { type: 'ok', value: [...new Set(ids)] };
}
