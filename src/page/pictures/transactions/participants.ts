// The card above each lifeline: the node's phase, balances, locks and reservations.

import { Kind } from '../../../sim/index.ts';
import type { Fields } from '../../../report/html/state-delta.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { listReservations, readBalances } from '../../model/balances.ts';
import { readFields } from './find-transactions.ts';
import { formatLength } from '../locks/lock-activity.ts';
import { t, translate } from '../../texts/translate.ts';
import type { Line } from '../sketch/sketch.ts';
import type { Followed } from './transaction-model.ts';
import type { Cursor } from '../../model/cursor.ts';

export interface Participant {
  readonly node: number;
  readonly role: string;
  readonly classes: string;
  readonly lines: readonly Line[];
}

/** A client whose request waits for a row that an in-doubt transaction has locked. */
interface Block {
  readonly node: number;
  readonly waiter: string;
}

type Table<T> = Readonly<Record<string, T>>;

const OUTCOMES: Table<'committed' | 'rolled back'> = {
  commit: 'committed',
  confirmed: 'committed',
  abort: 'rolled back',
  cancelled: 'rolled back',
  suspended: 'rolled back',
};
const TONE_COLORS: Table<string> = { bound: 'amber', lead: 'blue', bid: 'blue' };
/** Shorter names for the roles that do not fit on a card. */
const SHORT_ROLES: Table<string> = {
  'prepared, in doubt': 'in doubt',
  'confirming or cancelling': 'has decided',
  'sending a decision': 'has decided',
  'with reservations': 'reserved',
  'with half messages': 'half stored',
};

function readTable<T>(fields: Fields, name: string): Table<T> {
  return (fields[name] ?? {}) as Table<T>;
}

/** Returns how a participant has ended its part of a transaction, if it has. */
export function readOutcome(fields: Fields, gid: string): string | undefined {
  return OUTCOMES[
    readTable<string>(fields, 'ended')[gid] ?? readTable<string>(fields, 'fence')[gid] ?? ''
  ];
}

/** Returns the clients of the followed requests, and all servers. */
export function listParticipants(run: OpenRun, followed: Followed, cursor: Cursor): Participant[] {
  const { nodes } = run.model.data.head;
  const { row } = cursor;
  const blocks = listBlocks(run, row);
  const ids = [...nodes.keys()];
  const clients = ids.filter(
    (id) =>
      nodes[id]!.kind === 'client' && (followed.nodes.length === 0 || followed.nodes.includes(id)),
  );
  return [
    ...clients.map((id) => describeClient(run, id, cursor, blocks)),
    ...ids
      .filter((id) => nodes[id]!.kind === 'server')
      .map((id) => describeServer(run, followed, id, row, blocks)),
  ];
}

function listBlocks({ model, states }: OpenRun, row: number): Block[] {
  const { head, rows } = model.data;
  const pending = head.operations.filter(
    ({ invokeRow, completeRow }) => invokeRow <= row && (completeRow < 0 || row < completeRow),
  );
  const blocks: Block[] = [];
  for (let at = pending[0]?.invokeRow ?? row; at <= row; at += 1) {
    if (rows.kind[at] !== Kind.MARK) continue;
    const { waiter, holder } = readFields(model, at) as Table<string>;
    const node = rows.node[at]!;
    const isWaiting = pending.some(
      (operation) => model.names[operation.node] === waiter && operation.invokeRow < at,
    );
    if (isWaiting && holder! in readTable(states.at(node, row).fields, 'branches'))
      blocks.push({ node, waiter: waiter! });
  }
  return blocks;
}

function describeClient(
  { model }: OpenRun,
  node: number,
  { timeUs, row }: Cursor,
  blocks: readonly Block[],
): Participant {
  const operation = model.data.head.operations.findLast(
    (other) => other.node === node && other.invokeRow <= row,
  );
  const block = blocks.find(({ waiter }) => waiter === model.names[node]);
  const lines: Line[] = [
    block === undefined ? [t('client'), 'muted'] : [t('blocked'), 'strong red'],
  ];
  if (operation !== undefined && (operation.completeRow < 0 || row < operation.completeRow))
    lines.push(
      [operation.f === 'audit' ? t('audit') : `${translate(operation.f)} ${String(operation.key)}`],
      [
        t('waited {time}', { time: formatLength({ fromUs: operation.invokeUs!, toUs: timeUs }) }),
        'muted',
      ],
    );
  return { node, role: 'client', classes: block === undefined ? '' : 'red', lines };
}

function describeServer(
  { model, states }: OpenRun,
  followed: Followed,
  node: number,
  row: number,
  blocks: readonly Block[],
): Participant {
  const { look, fields } = states.at(node, row);
  const gid = followed.mentions.findLast((mention) => mention.row <= row)?.gid ?? '';
  const outcome = look.tone === 'rest' ? readOutcome(fields, gid) : undefined;
  // A branch changes its state before the fsync that makes it prepared.
  const isPreparing =
    look.tone === 'bound' &&
    Object.keys(readTable(fields, 'branches')).join() === gid &&
    (followed.steps.find(
      (step) =>
        step.name === 'prepared' &&
        step.notes.has(node) &&
        readFields(model, step.row)['gid'] === gid,
    )?.row ?? -1) > row;
  const classes =
    outcome === undefined
      ? (TONE_COLORS[isPreparing ? 'bid' : look.tone] ?? '')
      : outcome === 'committed'
        ? 'green'
        : 'muted';
  const accounts = followed.accounts.get(node) ?? new Set();
  const balances = [...readBalances(model.data.head, fields, accounts)].filter(([account]) =>
    accounts.has(account),
  );
  const waiters = [
    ...new Set(blocks.filter((block) => block.node === node).map(({ waiter }) => waiter)),
  ];
  const lines: Line[] = [
    [
      isPreparing ? t('preparing') : translate(outcome ?? SHORT_ROLES[look.role] ?? look.role),
      classes || 'muted',
    ],
  ];
  const held = describeHoldings(fields);
  // The label of these roles lists the versions that they have.
  if (['source', 'receiver'].includes(look.role)) held.push([look.label || t('nothing yet')]);
  if (waiters.length > 0) held.push([t('blocks {clients}', { clients: waiters.join(' ') }), 'red']);
  lines.push(
    ...balances.slice(0, Math.max(1, 3 - held.length)).map((entry): Line => [entry.join(' = ')]),
    ...held,
  );
  return { node, role: look.role, classes, lines };
}

function describeHoldings(fields: Fields): Line[] {
  const branches = Object.values(readTable<{ readonly locked: string[] }>(fields, 'branches'));
  const rows = [
    ...new Set([
      ...branches.flatMap(({ locked }) => locked),
      ...Object.values(readTable<string>(fields, 'locks')),
    ]),
  ];
  const lines = listReservations(fields).map((amount): Line => [
    t('frozen: {amount}', { amount }),
    'amber',
  ]);
  if (rows.length > 0) lines.push([t('locked: {rows}', { rows: rows.join(' ') }), 'amber']);
  if ('table' in fields) {
    const count = Object.values(readTable<string>(fields, 'state')).filter(
      (state) => state === 'pending',
    ).length;
    lines.push([t('to deliver: {count}', { count })]);
  }
  return lines;
}
