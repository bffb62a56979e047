// Joins transactions with the operations of the history, which adds reads, audits and results.

import { AuditChecker } from '../../../protocols/index.ts';
import { Kind } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';
import { readFields, type Transaction } from './find-transactions.ts';

export interface Request extends Transaction {
  readonly operation: OperationData;
  /** For an audit of all accounts, how much its total exceeds the true one. */
  readonly surplus: number | undefined;
}

export function findRequests(model: RunModel, transactions: readonly Transaction[]): Request[] {
  const byRow = new Map(
    transactions.flatMap((transaction) =>
      transaction.rows.map((row) => [row, transaction] as const),
    ),
  );
  const calls = findCalls(model);
  const surpluses = checkAudits(model);
  return [...calls].map(([operation, own]) => {
    const parts = [...new Set(own.flatMap((row) => byRow.get(row) ?? []))];
    const rows = [...new Set([...own, ...parts.flatMap((part) => part.rows)])].sort(
      (a, b) => a - b,
    );
    const surplus = surpluses.get(operation);
    const concurrent =
      (surplus ?? 0) === 0
        ? []
        : transactions.filter(
            (other) => other.rows[0]! < rows.at(-1)! && rows[0]! < other.rows.at(-1)!,
          );
    return { operation, names: parts.flatMap(({ names }) => names), rows, surplus, concurrent };
  });
}

/** Returns the rows of each operation's calls, of their responses and of its result. */
function findCalls(model: RunModel): Map<OperationData, number[]> {
  const { kind, node, peer, a: call } = model.data.rows;
  const rows = new Map<OperationData, number[]>();
  const running = new Map<number, OperationData | undefined>();
  const callers = new Map<string, OperationData>();
  for (let row = 0; row < model.count; row += 1) {
    if (kind[row] === Kind.INVOKE)
      running.set(node[row]!, model.operation(model.operationOfRow[row]!));
    if (kind[row] !== Kind.SEND && kind[row] !== Kind.COMPLETE) continue;
    const operation = running.get(node[row]!) ?? callers.get(`${peer[row]!} ${-call[row]!}`);
    if (operation === undefined) continue;
    getOrCreate(rows, operation, () => []).push(row);
    if (kind[row] === Kind.COMPLETE) running.delete(node[row]!);
    else if (call[row]! > 0) callers.set(`${node[row]!} ${call[row]!}`, operation);
  }
  return rows;
}

/** Applies the checks' rule for audits to the protocols whose clients list their changes. */
function checkAudits(model: RunModel): Map<OperationData, number> {
  const { head, rows } = model.data;
  const surpluses = new Map<OperationData, number>();
  let checker: AuditChecker | undefined;
  for (let row = 0; row < model.count; row += 1) {
    if (rows.kind[row] === Kind.DELIVER && model.messageType(row) === 'Begin') {
      checker ??= new AuditChecker(head.bank!.balance, head.bank!.stock);
      checker.touches(readFields(model, row)['changes'] as Parameters<AuditChecker['touches']>[0]);
    }
    const operation =
      rows.kind[row] === Kind.COMPLETE ? model.operation(model.operationOfRow[row]!) : undefined;
    if (operation?.f !== 'audit' || operation.status !== 'ok') continue;
    const surplus = checker?.audited(operation.output as Record<string, number>);
    if (surplus) surpluses.set(operation, surplus.money || surplus.goods);
  }
  return surpluses;
}

export function isTorn({ surplus = 0 }: Request): boolean {
  return surplus !== 0;
}

/** If the scenario is about isolation, returns its torn audits, or all audits if none is torn. */
export function listFeaturedAudits({ data }: RunModel, requests: readonly Request[]): Request[] {
  if (!data.head.figures?.some(({ name, isRequired }) => isRequired && name === 'torn-audits'))
    return [];
  return requests.some(isTorn)
    ? requests.filter(isTorn)
    : requests.filter(({ surplus }) => surplus === 0);
}

/** Says what a client learned. */
export function describeResult({
  operation: { f, key, status, output, error },
  surplus,
}: Request): [text: string, remark?: string] {
  if (status === 'fail') return [t('request failed'), translate(error ?? '')];
  if (status !== 'ok') return [t('outcome unknown')];
  if (f === 'read')
    return [t('sees {amounts}', { amounts: `${String(key)} = ${JSON.stringify(output)}` })];
  if (f !== 'audit') return [t('request succeeded')];
  const amounts = Object.entries(output as Readonly<Record<string, number>>);
  const seen = t('sees {amounts}', {
    amounts: amounts.map((entry) => entry.join(' = ')).join(' · '),
  });
  if (surplus === undefined) return [seen];
  return [
    surplus === 0
      ? t('the total is right')
      : t('the total is off by {amount}', { amount: surplus }),
    seen,
  ];
}
