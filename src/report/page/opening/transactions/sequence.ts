// The rows of a transaction's sequence diagram.

import { Kind } from '../../../../sim/index.ts';
import { displayName, getOrCreate } from '../../../../util/index.ts';
import { formatDuration } from '../../../text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { listReservations, readBalances } from '../../model/balances.ts';
import { labelMessage } from '../../model/message-label.ts';
import { describeDrop, findDroppingFault } from '../../model/related-faults.ts';
import type { RunModel } from '../../model/run-model.ts';
import { listIds, readFields, type Transaction } from './find-transactions.ts';

/** One row. Equal messages to or from several nodes share it, and so do their repetitions. */
export interface Step {
  readonly kind: 'message' | 'lost' | 'state' | 'fault' | 'violation';
  /** The first trace row that it stands for. */
  readonly row: number;
  readonly label: string;
  readonly arrows: { readonly from: number; readonly to: number; count: number }[];
  /** The text on each node's lifeline. */
  readonly notes: Map<number, string>;
  /** The text beside the diagram. */
  readonly remark: string;
}

export interface Sequence {
  /** Clients come first. */
  readonly nodes: readonly number[];
  readonly steps: readonly Step[];
  /** The balances of each node before the first step, and after the last. */
  readonly before: ReadonlyMap<number, string>;
  readonly after: ReadonlyMap<number, string>;
}

/** The next message says the same as these. */
const IMPLIED_MARKS = ['voting', 'trying', 'acting', 'pre-committing', 'local'];
const LATE_FACTOR = 10;
/** In a run with so few, a fault after the last message may be why no other followed. */
const FEW_FAULTS = 2;

export function buildSequence(run: OpenRun, transactions: readonly Transaction[]): Sequence {
  const { model } = run;
  const {
    head,
    rows: { node, peer, kind },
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
    ...listBalanceChanges(run, [...rows, ...arrivals.filter((row) => kind[row] === Kind.DELIVER)]),
    ...listDisturbances(model, nodes, rows[0]!, lastRow, arrivals),
  ].sort((a, b) => a.row - b.row);
  const accounts = findAccounts(run, nodes, rows);
  const readAll = (row: number): Map<number, string> =>
    new Map([...accounts].map(([id, own]) => [id, formatBalances(run, id, row, own)]));
  return { nodes, steps: mergeSteps(steps), before: readAll(rows[0]!), after: readAll(lastRow) };
}

function createStep(kind: Step['kind'], row: number, parts: Partial<Step>): Step {
  return { kind, row, label: '', arrows: [], notes: new Map(), remark: '', ...parts };
}

function describeRow({ model, states }: OpenRun, row: number, names: readonly string[]): Step[] {
  const { kind, node, peer } = model.data.rows;
  const fields = readFields(model, row);
  const id = names.length > 1 ? (listIds(fields).find((one) => names.includes(one)) ?? '') : '';
  if (kind[row] === Kind.MARK) {
    const { name } = model.payload(row) as { readonly name: string };
    const { outcome, waiter } = fields as Readonly<Record<string, string | undefined>>;
    const notes = new Map([
      [node[row]!, `${name.replaceAll('-', ' ')} ${outcome ?? waiter ?? ''}`.trim()],
    ]);
    return IMPLIED_MARKS.includes(name)
      ? []
      : [createStep('state', row, { label: name, notes, remark: id })];
  }
  const outcome = model.outcomeRow[row]!;
  const isLost = kind[outcome] === Kind.DROP;
  const remarks = [
    describeRequest(model, row) || id,
    typeof fields['reason'] === 'string' ? fields['reason'] : '',
    isLost ? `lost (${describeDrop(model, outcome)})` : '',
    model.duplicated[row] === 1 ? 'delivered twice' : '',
  ];
  const arrows = [{ from: node[row]!, to: peer[row]!, count: 1 }];
  const delayUs = isLost ? 0 : model.timeUs(outcome) - model.timeUs(row);
  // A late message matters when it arrives.
  const isLate = delayUs > LATE_FACTOR * model.typicalLatencyUs;
  const meetsRestart = delayUs > 0 && states.at(peer[row]!, row).look.tone === 'down';
  if (isLate) remarks.push(`arrives ${formatDuration(delayUs)} after it was sent`);
  const remark = remarks.filter((text) => text !== '').join(', ');
  return [
    createStep(isLost ? 'lost' : 'message', isLate || meetsRestart ? outcome : row, {
      label: labelMessage(model, row),
      arrows,
      remark,
    }),
  ];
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
    if (kind[at] === Kind.SEND) return 'the client retries';
    if (kind[at] === Kind.INVOKE) return model.describe(at).replace(/^.*?: /, '');
  }
  return '';
}

/** Lists the balances that changed in the events of the transaction. */
function listBalanceChanges({ model, states }: OpenRun, rows: readonly number[]): Step[] {
  const { head } = model.data;
  const { kind, cause } = model.data.rows;
  const starts = rows.map((row) => model.findEventStart(row));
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
    const changes = [...before]
      .filter(([account, amount]) => after.has(account) && after.get(account) !== amount)
      .map(([account, amount]) => `${account} ${amount} → ${after.get(account)!}`);
    const notes = new Map([[node, changes.join(', ')]]);
    return changes.length === 0 ? [] : [createStep('state', row, { label: 'balance', notes })];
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
      (fault) => dropping.has(fault) || fault.targets.some((target) => nodes.includes(target)),
    )
    .map(({ startRow, id, action }) =>
      createStep('fault', startRow, { label: `Fault ${id}: ${action}` }),
    );
  for (let row = firstRow; row <= lastRow; row += 1)
    if (rows.kind[row] === Kind.START && rows.a[row]! > 1 && nodes.includes(rows.node[row]!))
      steps.push(createStep('fault', row, { label: `${model.names[rows.node[row]!]!} restarts` }));
  const violated = head.properties[head.told];
  if (violated?.verdict === 'violated' && head.violationRow >= 0)
    steps.push(
      createStep('violation', model.lastRowOfEvent[head.violationRow]!, {
        label: `${displayName(violated.name)} is violated`,
      }),
    );
  return steps;
}

/** Moves each step into an equal one shortly before it, unless that would reorder what a node did. */
function mergeSteps(steps: readonly Step[]): Step[] {
  const merged: Step[] = [];
  for (const step of steps) {
    const index = merged.findLastIndex(
      ({ kind, label, remark }) =>
        kind === step.kind && label === step.label && remark === step.remark,
    );
    const target = merged[index];
    if (target === undefined || !tryMerge(step, target, merged.slice(index + 1))) merged.push(step);
  }
  return merged;
}

function tryMerge(step: Step, target: Step, between: readonly Step[]): boolean {
  if ([step, ...between].some(({ kind }) => kind === 'fault' || kind === 'violation')) return false;
  const [arrow] = step.arrows;
  const same = target.arrows.find(({ from, to }) => from === arrow!.from && to === arrow!.to);
  if (same !== undefined) {
    // A repetition belongs to the same round for as long as no state has changed.
    const isSameRound = between.every(({ kind }) => kind !== 'state');
    if (isSameRound) same.count += 1;
    return isSameRound;
  }
  const actor = arrow?.from ?? [...step.notes.keys()][0]!;
  const involvesActor = ({ notes, arrows }: Step): boolean =>
    notes.has(actor) || arrows.some(({ to }) => to === actor);
  const hasOneHub =
    target.arrows.every(({ from }) => from === arrow!.from) ||
    target.arrows.every(({ to }) => to === arrow!.to);
  if (!hasOneHub || target.notes.has(actor) || between.some(involvesActor)) return false;
  target.arrows.push(...step.arrows);
  for (const [node, text] of step.notes) target.notes.set(node, text);
  return true;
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
    const { changes, debit, credit, effect } = readFields(model, row);
    add(peer[row]!, head.nodes[node[row]!]!.kind === 'server' ? (changes ?? debit) : debit);
    add(payee, credit ?? effect);
  }
  return accounts;
}

function formatBalances(
  { model, states }: OpenRun,
  node: number,
  row: number,
  accounts: ReadonlySet<string>,
): string {
  const { fields, look } = states.at(node, row);
  if (look.tone === 'down') return 'down';
  const own = [...readBalances(model.data.head, fields, accounts)].filter(([account]) =>
    accounts.has(account),
  );
  const reserved = listReservations(fields).map((text) => `reserved ${text}`);
  return [...own.map((entry) => entry.join(' ')), ...reserved].join(', ');
}
