// The rows of a transaction's sequence diagram.

import { Kind } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { formatDuration } from '../../../report/text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { readBalances } from '../../model/balances.ts';
import { labelMessage } from '../../model/message-label.ts';
import { findDroppingFault } from '../../model/dropped-messages.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';
import { listIds, readFields, type Transaction } from './find-transactions.ts';
import { explainInterruptedCommit } from './interrupted-commit.ts';
import { describeResult, isTorn, type Request } from './requests.ts';
import { createStep, type Step } from './step.ts';
import { formatOperation } from '../history/operations.ts';

export interface Sequence {
  /** Clients come first. */
  readonly nodes: readonly number[];
  /** One for each event. `mergeSteps` makes rows of them. */
  readonly steps: readonly Step[];
  /** The accounts that the transactions use on each node. */
  readonly accounts: ReadonlyMap<number, ReadonlySet<string>>;
}

/** The next message says the same as these. */
const IMPLIED_MARKS = ['voting', 'trying', 'acting', 'pre-committing', 'local'];
const LATE_FACTOR = 10;
/** In a run with so few, a fault after the last message may be why no other followed. */
const FEW_FAULTS = 2;

export function buildSequence(
  run: OpenRun,
  transactions: readonly (Transaction | Request)[],
): Sequence {
  const { model } = run;
  const {
    head,
    rows: { node, peer },
  } = model.data;
  const rows = [...new Set(transactions.flatMap((one) => one.rows))].sort((a, b) => a - b);
  const arrivals = rows.map((row) => model.outcomeRow[row]!).filter((row) => row >= 0);
  const lastRow = arrivals.reduce((a, b) => Math.max(a, b), rows.at(-1)!);
  const isServer = (id: number): number => Number(head.nodes[id]!.kind === 'server');
  const nodes = [...new Set(rows.flatMap((row) => [node[row]!, peer[row]!]))]
    .filter((id) => id >= 0)
    .sort((a, b) => isServer(a) - isServer(b) || a - b);
  const names = transactions.flatMap((one) => one.names);
  const steps = [
    ...rows.flatMap((row) => describeRow(run, row, names)),
    ...transactions.flatMap((transaction) =>
      'operation' in transaction ? listResult(model, transaction) : [],
    ),
    ...listBalanceChanges(run, rows),
    ...(transactions.length === 1 ? listHalfSeenChanges(run, transactions[0]!) : []),
    ...listDisturbances(model, nodes, rows[0]!, lastRow, arrivals),
  ].sort((a, b) => a.row - b.row);
  const accounts = findAccounts(run, nodes, rows);
  return { nodes, accounts, steps: explainInterruptedCommit(run, steps) };
}

function describeRow({ model, states }: OpenRun, row: number, names: readonly string[]): Step[] {
  const { kind, node, peer } = model.data.rows;
  if (kind[row] === Kind.COMPLETE) return [];
  const fields = readFields(model, row);
  const id = names.length > 1 ? (listIds(fields).find((one) => names.includes(one)) ?? '') : '';
  if (kind[row] === Kind.MARK) {
    const { name } = model.payload(row) as { readonly name: string };
    const { outcome, waiter } = fields as Readonly<Record<string, string | undefined>>;
    const text =
      waiter === undefined
        ? translate(`${name.replaceAll('-', ' ')} ${outcome ?? ''}`.trim())
        : t('blocked {client}', { client: waiter });
    const notes = new Map([[node[row]!, text]]);
    return IMPLIED_MARKS.includes(name)
      ? []
      : [createStep('state', row, { name, notes, remark: id })];
  }
  const outcome = model.outcomeRow[row]!;
  const isLost = kind[outcome] === Kind.DROP;
  const remarks = [
    describeRequest(model, row) || id,
    typeof fields['reason'] === 'string' ? translate(fields['reason']) : '',
    isLost ? describeLoss(model, outcome) : '',
    model.duplicated[row] === 1 ? t('duplicated') : '',
  ];
  const arrows = [{ row, from: node[row]!, to: peer[row]!, count: 1 }];
  const delayUs = isLost ? 0 : model.timeUs(outcome) - model.timeUs(row);
  // A late message matters when it arrives.
  const isLate = delayUs > LATE_FACTOR * model.typicalLatencyUs;
  const meetsRestart = delayUs > 0 && states.at(peer[row]!, row).look.tone === 'down';
  if (isLate)
    remarks.push(t('arrives {time} after it was sent', { time: formatDuration(delayUs) }));
  const remark = remarks.filter((text) => text !== '').join(', ');
  return [
    createStep(isLost ? 'lost' : 'message', isLate || meetsRestart ? outcome : row, {
      name: model.messageType(row),
      isUnusual: isLate || model.duplicated[row] === 1 || isRefusal(fields),
      label: [labelMessage(model, row), fields['account'], fields['amount']]
        .filter((word) => word !== undefined)
        .map(String)
        .join(' '),
      arrows,
      remark,
    }),
  ];
}

function isRefusal({ ok, vote, status }: Readonly<Record<string, unknown>>): boolean {
  return ok === false || vote === 'no' || status === 'refused';
}

function describeLoss(model: RunModel, row: number): string {
  const reason = Kind.DROP_REASONS[model.data.rows.a[row]!];
  if (reason === 'node down') return t('lost (node down)');
  if (reason === 'partition') return t('lost (partition)');
  return reason === 'rule' ? t('dropped by the fault') : t('lost by the network');
}

/** Names the operation for a client's message, or says that the message is a retry. */
function describeRequest(model: RunModel, row: number): string {
  const { node, kind } = model.data.rows;
  const fields = readFields(model, row);
  if (
    model.data.head.nodes[node[row]!]!.kind !== 'client' ||
    !('request' in fields || 'debit' in fields)
  )
    return '';
  for (let at = model.previous[row]!; at >= 0; at = model.previous[at]!) {
    if (kind[at] === Kind.SEND) return t('the client retries');
    if (kind[at] === Kind.INVOKE)
      return formatOperation(model.operation(model.operationOfRow[at]!)!);
  }
  return '';
}

/** Lists the balances that changed in the events of the transaction. */
function listBalanceChanges({ model, states }: OpenRun, rows: readonly number[]): Step[] {
  const { head } = model.data;
  const { kind, cause } = model.data.rows;
  const deliveries = rows
    .map((row) => model.outcomeRow[row]!)
    .filter((row) => kind[row] === Kind.DELIVER);
  // The commit of another transaction can pass a row lock on to this one in the same event.
  const isForeign = (row: number): boolean =>
    kind[row] === Kind.DELIVER && 'gid' in readFields(model, row) && !rows.includes(cause[row]!);
  const starts = [...rows, ...deliveries]
    .map((row) => model.findEventStart(row))
    .filter((row) => !isForeign(row));
  // A node changes an account, and says so only once the change is on its disk.
  const writes = starts
    .filter((row) => kind[row] === Kind.SYNCED && cause[row]! >= 0)
    .map((row) => model.findEventStart(cause[row]!));
  const events = new Map(
    [...starts, ...writes]
      .map((row) => [row, model.getActor(row)])
      .filter(([, node]) => node! >= 0) as [number, number][],
  );
  return [...events].flatMap(([row, node]) => {
    const after = readBalances(head, states.at(node, row).fields);
    const before = readBalances(head, states.before(node, row).fields, after.keys());
    const changes = [...before].filter(
      ([account, amount]) => after.has(account) && after.get(account) !== amount,
    );
    const texts = changes.map(
      ([account, amount]) => `${account} ${amount} → ${after.get(account)!}`,
    );
    const notes = new Map([[node, texts.join(', ')]]);
    return changes
      .slice(0, 1)
      .map(([account]) => createStep('state', row, { name: 'balance', notes, account }));
  });
}

function listResult(model: RunModel, request: Request): Step[] {
  const { completeRow, node, status } = request.operation;
  if (model.data.rows.kind[completeRow] !== Kind.COMPLETE) return [];
  const [text, remark = ''] = describeResult(request);
  return [
    createStep('result', completeRow, {
      name: isTorn(request) ? 'torn' : status,
      notes: new Map([[node, text]]),
      remark,
    }),
  ];
}

/** Lists the changes of the transactions of which an audit saw only a part. */
function listHalfSeenChanges(run: OpenRun, { rows, concurrent = [] }: Transaction): Step[] {
  const { model } = run;
  const readRows = new Map(
    rows.map((row) => [readFields(model, row)['account'], model.outcomeRow[row]!]),
  );
  const isSeen = ({ row, account }: Step): boolean => row < (readRows.get(account) ?? -1);
  return concurrent.flatMap((other) => {
    const changes = listBalanceChanges(run, other.rows);
    if (new Set(changes.map(isSeen)).size < 2) return [];
    return changes.map((step) => ({
      ...step,
      remark: `${other.names[0]!}, ${isSeen(step) ? t('seen by the audit') : t('missed by the audit')}`,
    }));
  });
}

function listDisturbances(
  model: RunModel,
  nodes: readonly number[],
  firstRow: number,
  lastRow: number,
  arrivals: readonly number[],
): Step[] {
  const { head, rows } = model.data;
  const dropping = new Set(arrivals.map((row) => findDroppingFault(model, row)));
  const steps = head.faults
    .filter(
      ({ effect, startRow, endRow }) =>
        effect > 0 &&
        startRow >= 0 &&
        (startRow <= lastRow || head.faults.length <= FEW_FAULTS) &&
        (endRow < 0 || endRow >= firstRow),
    )
    .filter(
      (fault) =>
        dropping.has(fault) ||
        (head.past?.faults.includes(fault.id) !== false &&
          fault.targets.some((target) => nodes.includes(target))),
    )
    .map(({ startRow, action, actionFact }) =>
      createStep('fault', startRow, { label: translate(actionFact ?? action) }),
    );
  const lastRestartRow = head.faults.length <= FEW_FAULTS ? model.count - 1 : lastRow;
  for (let row = firstRow; row <= lastRestartRow; row += 1)
    if (rows.kind[row] === Kind.START && rows.a[row]! > 1 && nodes.includes(rows.node[row]!))
      steps.push(
        createStep('fault', row, {
          label: t('{node} restarts', { node: model.names[rows.node[row]!]! }),
        }),
      );
  const violated = head.properties[head.told];
  if (violated?.verdict === 'violated' && head.violationRow >= 0)
    steps.push(
      createStep('violation', model.lastRowOfEvent[head.violationRow]!, {
        label: t('{property} is violated', {
          property: translate(violated.checked ?? violated.name),
        }),
      }),
    );
  return steps;
}

/** Returns the accounts that the transaction asks each node to change. */
function findAccounts(
  { model, states }: OpenRun,
  nodes: readonly number[],
  rows: readonly number[],
): Map<number, Set<string>> {
  const {
    head,
    rows: { node, peer },
  } = model.data;
  const accounts = new Map<number, Set<string>>();
  const add = (owner: number, changes: unknown): void => {
    if (!Array.isArray(changes) || owner < 0) return;
    for (const { account } of changes as readonly { readonly account: string }[])
      getOrCreate(accounts, owner, () => new Set()).add(account);
  };
  const payee =
    nodes.find((id) =>
      [rows[0]!, model.count - 1].some((row) => 'credited' in states.at(id, row).fields),
    ) ?? -1;
  for (const row of rows) {
    const { changes, debit, credit, effect, account, reads } = readFields(model, row);
    add(peer[row]!, head.nodes[node[row]!]!.kind === 'server' ? (changes ?? debit) : debit);
    if (typeof account === 'string') add(peer[row]!, [{ account }]);
    if (Array.isArray(reads) && head.nodes[node[row]!]!.kind === 'server')
      add(
        peer[row]!,
        reads.map((name: unknown) => ({ account: name })),
      );
    add(payee, credit ?? effect);
  }
  return accounts;
}
