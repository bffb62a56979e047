import { describeRequest, describeResult } from '../../../history/index.ts';
import type { LaneValue } from '../../../protocols/index.ts';
import { isMapping } from '../../../util/index.ts';
import type { Fields } from '../../../report/html/state-delta.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { STATE_STYLES } from '../../draw/state-styles.ts';
import { BALANCE_FIELDS, listReservations, readBalances } from '../../model/balances.ts';
import { extractLog, type NodeLog } from '../../model/logs.ts';
import type { RunModel } from '../../model/run-model.ts';
import { translate, t } from '../../texts/translate.ts';
import { clip, escapeControls, h, replace } from '../../view/dom.ts';
import { renderLogCell } from '../../view/state-panel.ts';
import { listHolds } from '../../model/moment.ts';

const MAX_LOG_CELLS = 8;
const MAX_LINES = 3;
const MAX_LINE_LENGTH = 80;
/** Bookkeeping that the States tab has, or that the role and the label already say. */
const OMITTED_FIELDS = [
  ...BALANCE_FIELDS,
  'frozen',
  'role',
  'holds',
  'waitsFor',
  'grant',
  'session',
];

/** Shows a node's role, its log and its most telling state after a row. */
export function drawCard(card: HTMLElement, run: OpenRun, node: number, row: number): void {
  const { model, states } = run;
  const { look, fields } = states.at(node, row);
  const isPaused =
    look.tone !== 'down' &&
    listHolds(model, { row, timeUs: model.timeUs(row) }, node).some(({ kind }) => kind === 'pause');
  const log = extractLog(node, fields);
  const activeRole = translate(look.role === 'up' ? model.data.head.nodes[node]!.kind : look.role);
  const role = isPaused ? t('paused {role}', { role: activeRole }) : activeRole;
  const lines = [
    ...describeLastRequest(model, node, row),
    ...describeState(run, row, fields, log !== null),
  ];
  const title = escapeControls(
    [`${model.names[node]!} ${role} ${look.label}`, ...lines].join('\n'),
  );
  card.title = title;
  card.dataset['state'] = isPaused ? 'paused' : look.tone;
  card.style.setProperty('--tone', STATE_STYLES[look.tone].color);
  replace(
    card,
    h(
      'span',
      { class: 'name' },
      h('b', {}, model.names[node]!),
      ' ',
      h('span', {}, escapeControls(look.label)),
    ),
    h('span', { class: 'part' }, escapeControls(role)),
    log !== null && renderLog(log),
    ...lines
      .slice(0, MAX_LINES - Number(log !== null))
      .map((line) => h('span', { class: 'line' }, escapeControls(line))),
  );
}

function renderLog(log: NodeLog): HTMLElement {
  const indexes = log.entries.map((_, offset) => log.first + offset).slice(-MAX_LOG_CELLS);
  const cells = indexes.map((index) => renderLogCell(log, index, []));
  return h('table', { class: 'logs', role: 'presentation' }, h('tr', {}, ...cells));
}

/** A Redis lock's value is a random token, which means more as the name of its holder. */
function describeLock(
  { model, states }: OpenRun,
  row: number,
  key: string,
  value: LaneValue,
): string | null {
  if (typeof value !== 'string' || !/^[\da-f]{32}$/.test(value)) return null;
  const client = model.names.find((_, node) => states.at(node, row).fields['grant'] === value);
  return client === undefined
    ? t('{key} is locked', { key })
    : t('{key} is held by {client}', { key, client });
}

function describeLastRequest({ data }: RunModel, node: number, row: number): string[] {
  const last = data.head.operations.findLast((one) => one.node === node && one.invokeRow <= row);
  if (last === undefined) return [];
  const operation = { key: null, input: null, output: null, ...last };
  const isDone = last.completeRow >= 0 && last.completeRow <= row;
  return [
    translate(describeRequest(operation)),
    isDone ? translate(describeResult(operation)) : t('waiting…'),
  ];
}

function describeState(run: OpenRun, row: number, fields: Fields, hasLog: boolean): string[] {
  const queues = Object.entries(
    (fields['queues'] ?? {}) as Readonly<Record<string, Record<number, string>>>,
  );
  const lines = hasLog
    ? [
        ...queues.map(([key, waiters]) =>
          t('queue {key}: {waiters}', {
            key,
            waiters: Object.values(waiters).join(' '),
          }),
        ),
        t('committed to {n}', { n: formatValue(fields['commitIndex'] ?? 0) }),
        fields['votedFor'] == null
          ? ''
          : t('voted for {node}', { node: formatValue(fields['votedFor']) }),
      ]
    : [
        formatValue(Object.fromEntries(readBalances(run.model.data.head, fields))),
        ...listReservations(fields).map((amounts) => t('reserved {amounts}', { amounts })),
        ...Object.entries(fields)
          .filter(([name]) => !OMITTED_FIELDS.includes(name))
          .flatMap(
            ([name, value]) => describeLock(run, row, name, value) ?? describeField(name, value),
          ),
      ];
  return lines.filter((line) => line !== '').map((line) => clip(line, MAX_LINE_LENGTH));
}

/** A transaction's record gets a line for each of its parts, except for the phase, which is in the role. */
function describeField(name: string, value: LaneValue): string[] {
  if (!isMapping(value) || !(name === 'branches' || /\d/.test(name)))
    return [formatValue({ [name]: value })];
  return Object.entries(value as Fields)
    .filter(([key]) => key !== 'state' && key !== 'status')
    .flatMap(([key, part]) => describeField(key, part));
}

/** Leaves out what is empty, and keeps the newest items of a long list. */
function formatValue(value: LaneValue): string {
  if (value === null || value === false) return '';
  if (typeof value !== 'object') return String(value);
  const parts = Object.entries(value)
    .slice(-MAX_LOG_CELLS)
    .map(([key, item]) => [key, formatValue(item)] as const);
  return parts
    .filter(([, text]) => text !== '')
    .map(([key, text]) => (Array.isArray(value) ? text : `${key} ${text}`))
    .join(', ');
}
