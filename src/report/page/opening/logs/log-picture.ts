// Overview: The opening picture of Raft and Multi-Paxos: snapshots of every server's log.
// `log-history.ts` replays the recorded states to find elections, commits and lost entries,
// `choose-moments.ts` picks a few of them, `snapshot.ts` marks their entries, and this file draws them.

import { MAX_VALUE_FIELDS } from '../../../../protocols/index.ts';
import { formatSeconds } from '../../../text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { findOutages } from '../../model/outages.ts';
import type { RunModel } from '../../model/run-model.ts';
import { clip, escapeControls, h } from '../../view/dom.ts';
import type { DrawContext, Picture } from '../picture.ts';
import { fitText, measureTextPx } from '../svg.ts';
import { chooseMoments, findViolationEnd } from './choose-moments.ts';
import { explainLogs } from './explain-logs.ts';
import { describeLag, findLargestLag } from './lag.ts';
import { findStaleRead } from './stale-read.ts';
import { LogHistory } from './log-history.ts';
import {
  getEntryCommand,
  getEntryTerm,
  getLastIndex,
  listValues,
  type Replica,
} from './replicas.ts';
import {
  chooseColumns,
  describeSituation,
  getCell,
  takeSnapshots,
  type Cell,
  type Snapshot,
} from './snapshot.ts';
import { findVocabulary, PRIMARY, type Vocabulary } from './vocabulary.ts';

const MAX_COLUMNS = 3;
/** With more servers, a second row of snapshots would not fit on the first screen. */
const MAX_SERVERS_FOR_TWO_ROWS = 9;
const MIN_PANEL_PX = 380;
/** The gap between panels in `logs-picture.css`. */
const GAP_PX = 20;
const MIN_CELL_PX = 21;
const MAX_CELL_PX = 34;
const MAX_NAME_PX = 72;
const MAX_CAPTION_LENGTH = 110;
const TERM_COLORS = 6;

/** Draws the log of each server at a few moments, like Figures 7 and 8 of the Raft paper. */
export function createLogPicture(run: OpenRun): Picture | null {
  const vocabulary = findVocabulary(run);
  return vocabulary === null ? null : new LogPicture(run.model, vocabulary);
}

/** The widths that all snapshots share, so that their columns line up. */
interface Layout {
  readonly namePx: number;
  readonly rolePx: number;
  readonly cellPx: number;
  readonly cellCount: number;
}

class LogPicture implements Picture {
  readonly label = 'Logs of the servers';
  readonly explanation: string | null;
  readonly #model: RunModel;
  readonly #vocabulary: Vocabulary;
  readonly #history: LogHistory;
  readonly #snapshots: readonly Snapshot[];
  readonly #notes = new Map<Replica, string>();

  constructor(model: RunModel, vocabulary: Vocabulary) {
    this.#model = model;
    this.#vocabulary = vocabulary;
    this.#history = new LogHistory(model, vocabulary);
    const rows = this.#history.serverCount > MAX_SERVERS_FOR_TWO_ROWS ? 1 : 2;
    const read = findStaleRead(model, this.#history);
    if (vocabulary === PRIMARY) this.#history.moments.push(...findLargestLag(model));
    if (read !== null) this.#history.moments.push(read.moment);
    this.#snapshots = takeSnapshots(model, chooseMoments(model, this.#history, rows * MAX_COLUMNS));
    this.explanation = explainLogs(model, this.#history, vocabulary);
    const outages = findOutages(model);
    for (const snapshot of this.#snapshots)
      for (const replica of snapshot.replicas) {
        const state =
          vocabulary === PRIMARY
            ? describeLag(snapshot.replicas, replica)
            : describeValue(replica, read?.key);
        const notes = [
          replica.isDown ? '' : state,
          describeSituation(model, outages, snapshot, replica),
        ];
        this.#notes.set(replica, notes.filter((note) => note !== '').join(', '));
      }
  }

  draw({ widthPx, select }: DrawContext): Element[] {
    const columns = Math.min(MAX_COLUMNS, Math.max(1, Math.floor(widthPx / MIN_PANEL_PX)));
    const layout = this.#measure((widthPx - GAP_PX * (columns - 1)) / columns);
    const panels = this.#snapshots.map((snapshot, position) =>
      this.#renderPanel(snapshot, position, layout, select),
    );
    const grid = h('div', { class: 'snapshots' }, ...panels);
    grid.style.setProperty('--columns', String(columns));
    for (const [name, px] of Object.entries({
      name: layout.namePx,
      role: layout.rolePx,
      cell: layout.cellPx,
    }))
      grid.style.setProperty(`--${name}`, `${px}px`);
    return [grid, this.#renderLegend(grid)];
  }

  #measure(panelPx: number): Layout {
    const replicas = [...this.#notes.keys()];
    const measure = (texts: readonly string[], isBold = false): number =>
      Math.max(...texts.map((text) => measureTextPx(text, isBold)));
    const namePx =
      measure(
        replicas.map(({ node }) => this.#formatName(node)),
        true,
      ) + 6;
    const rolePx = measure(replicas.map((replica) => this.#formatRole(replica))) + 12;
    const notePx =
      measure([...this.#notes.values()].map((note) => fitText(note, 2 * MAX_NAME_PX))) + 4;
    const lastIndex = Math.max(1, ...replicas.map(getLastIndex));
    const largest = Math.max(lastIndex, ...replicas.map(({ term }) => term));
    const minCellPx = Math.max(MIN_CELL_PX, measureTextPx(String(largest), true) + 4);
    const logPx = panelPx - namePx - rolePx - notePx;
    const cellCount = Math.max(3, Math.min(lastIndex, Math.floor(logPx / minCellPx)));
    const cellPx = Math.max(minCellPx, Math.min(MAX_CELL_PX, Math.floor(logPx / cellCount)));
    return { namePx, rolePx, cellPx, cellCount };
  }

  #formatName(node: number): string {
    return escapeControls(fitText(this.#model.names[node]!, MAX_NAME_PX));
  }

  #formatRole({ role, term, isDown }: Replica): string {
    if (isDown) return 'down';
    if (this.#vocabulary === PRIMARY && term === 0) return role;
    return `${role === 'preCandidate' ? 'pre-vote' : role} ${this.#vocabulary.term[0]!}${term}`;
  }

  #renderPanel(
    snapshot: Snapshot,
    position: number,
    layout: Layout,
    select: DrawContext['select'],
  ): HTMLElement {
    const model = this.#model;
    const { row, caption } = snapshot.moment;
    const isViolation = row === findViolationEnd(model);
    const columns = chooseColumns(this.#history, snapshot, layout.cellCount);
    const title = h(
      'button',
      { type: 'button', class: 'caption' },
      h('span', { class: 'time' }, formatSeconds(model.timeUs(row))),
      isViolation && ' ✗',
      ` ${escapeControls(clip(caption, MAX_CAPTION_LENGTH))}`,
    );
    const header = h(
      'tr',
      {},
      h('th', { scope: 'col', colspan: 2, class: 'axis' }, this.#vocabulary.index),
      ...columns.map((index) => h('th', { scope: 'col' }, index === null ? '…' : String(index))),
      h('td', {}),
    );
    const table = h(
      'table',
      { 'aria-label': `Snapshot ${position + 1}` },
      h(
        'colgroup',
        {},
        h('col', { class: 'name' }),
        h('col', { class: 'status' }),
        h('col', { class: 'cell', span: columns.length }),
      ),
      h('thead', {}, header),
      h(
        'tbody',
        {},
        ...snapshot.replicas.map((replica) => this.#renderLog(snapshot, replica, columns)),
      ),
    );
    const onclick = (): void => {
      select(isViolation ? model.data.head.violationRow : model.findEventStart(row));
    };
    return h(
      'div',
      { class: isViolation ? 'snapshot violated' : 'snapshot', onclick },
      title,
      table,
    );
  }

  #renderLog(
    snapshot: Snapshot,
    replica: Replica,
    columns: readonly (number | null)[],
  ): HTMLElement {
    const cells = columns.map((index, position) =>
      index === null
        ? h('td', { class: 'omitted' }, getLastIndex(replica) > (columns[position - 1] ?? 0) && '…')
        : h('td', {}, this.#renderEntry(getCell(this.#history, snapshot, replica, index))),
    );
    return h(
      'tr',
      { 'data-role': replica.role },
      h('th', { scope: 'row' }, this.#formatName(replica.node)),
      h('td', { class: 'status' }, h('span', {}, escapeControls(this.#formatRole(replica)))),
      ...cells,
      h(
        'td',
        { class: 'note' },
        escapeControls(fitText(this.#notes.get(replica)!, 2 * MAX_NAME_PX)),
      ),
    );
  }

  #renderEntry({ entry, isCompacted, isCommitted, isApplied, mark }: Cell): HTMLElement | null {
    const vocabulary = this.#vocabulary;
    if (isCompacted) return h('span', { class: 'entry compacted', title: 'compacted' }, '·');
    if (entry === undefined)
      return mark === null ? null : h('span', { class: 'entry missing', title: 'missing' }, '✗');
    const term = getEntryTerm(entry);
    const state = `${isCommitted ? '' : 'not '}${vocabulary.committed}${isApplied ? ', applied' : ''}${mark === null ? '' : `, ${mark}`}`;
    return h(
      'span',
      {
        class: `entry ${isCommitted ? 'committed' : 'pending'} ${isApplied ? 'applied' : ''} ${mark ?? ''} term-${term % TERM_COLORS}`,
        title: escapeControls(
          `${clip(getEntryCommand(entry), MAX_CAPTION_LENGTH)} (${vocabulary.term} ${term}, ${state})`,
        ),
      },
      String(term),
      h('span', { class: 'visually-hidden' }, ` ${state}`),
    );
  }

  /** Explains only the kinds of box that the snapshots contain. */
  #renderLegend(grid: HTMLElement): HTMLElement {
    const { term, committed } = this.#vocabulary;
    const kinds = {
      committed,
      pending: `not ${committed}, as far as the server knows`,
      applied: 'applied',
      conflict: "conflicts with the leader's log",
      lost: `${committed}, and then lost`,
      compacted: 'compacted into a snapshot',
    };
    return h(
      'p',
      { class: 'picture-legend' },
      h('span', {}, `Each box is a log entry and shows its ${term}.`),
      ...Object.entries(kinds).map(
        ([kind, text]) =>
          grid.querySelector(`.entry.${kind}`) !== null &&
          h('span', {}, h('i', { class: `entry ${kind} term-1` }), text),
      ),
      h('span', {}, 'Select a snapshot to see it in the timeline.'),
    );
  }
}

/** Returns the value of the key that a stale read asked for. */
function describeValue(replica: Replica, key: string | undefined): string {
  if (key === undefined) return '';
  const values = listValues(replica);
  const isComplete = values.length < MAX_VALUE_FIELDS;
  return values.find((text) => text.startsWith(`${key}=`)) ?? (isComplete ? `${key}=null` : '');
}
