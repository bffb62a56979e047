import type { LaneValue } from '../../protocols/index.ts';
import { Kind } from '../../sim/index.ts';
import type { Fields } from '../../report/html/state-delta.ts';
import type { FaultData } from '../../report/html/report-data.ts';
import type { Store } from '../app/store.ts';
import { findEffects, findCausalChain } from '../model/causality.ts';
import { findDroppingFault } from '../model/dropped-messages.ts';
import { getCause, listProvenFaults } from '../model/stated-cause.ts';
import type { RunModel } from '../model/run-model.ts';
import { formatOperation } from '../model/operation-index.ts';
import { formatUnchecked, formatVerdict } from '../../report/text/verdict-text.ts';
import { findTriggeringFault } from '../model/triggering-fault.ts';
import { byId, clip, isolateText, h, replace, escapeControls } from './dom.ts';

const MAX_TEXT_LENGTH = 160;

const MAX_INLINE_LENGTH = 2_000;

/** Renders untrusted text. Very long text is truncated, with a button that shows all of it. */
function renderLongText(text: string): HTMLElement {
  if (text.length <= MAX_INLINE_LENGTH) return h('bdi', {}, escapeControls(text));
  const rest = h('button', { class: 'small' }, `show all ${text.length} characters`);
  const element = h('bdi', {}, escapeControls(text.slice(0, MAX_INLINE_LENGTH)), '… ', rest);
  rest.addEventListener('click', () => {
    element.replaceChildren(escapeControls(text));
  });
  return element;
}

const NO_SELECTION =
  'No event is selected. Click one, or press → to go to the first notable event.';
const MAX_EFFECTS = 6;
/** A longer list of needed faults starts collapsed. */
const MAX_OPEN_CAUSES = 3;

/**
 * Mounts the inspector, which shows the selected row's causes, effects, state changes and source
 * line.
 */
export function mountInspector(store: Store): void {
  const element = byId('inspector-body');
  let full = false;
  const render = (): void => {
    const { model, states } = store.current;
    const row = store.state.cursor;
    if (row < 0 || row >= model.count) {
      replace(
        element,
        renderOperation(model, store.state.operation) ?? h('p', { class: 'empty' }, NO_SELECTION),
        ...renderChecks(model),
      );
      return;
    }
    const node = model.getActor(row);
    replace(
      element,
      h('h2', { 'data-testid': 'inspected' }, isolateText(model.describe(row))),
      renderDetails(model, row),
      renderOperation(model, model.operationOfRow[row]!),
      renderCauses(store, row),
      renderEffects(store, row),
      node < 0
        ? null
        : renderStateDiff(
            states.before(node, row).fields,
            states.at(node, row).fields,
            model.names[node]!,
            full,
            () => {
              full = !full;
              render();
            },
          ),
      renderPayload(model, row),
    );
  };
  let shown: unknown = null;
  store.listen((state, before) => {
    const isSame = state.cursor === before.cursor && state.operation === before.operation;
    if (isSame && store.current === shown) return;
    shown = store.current;
    render();
  });
}

/** Lists the verdict of each property. */
function renderChecks(model: RunModel): HTMLElement[] {
  const { properties } = model.data.head;
  const signs = { holds: '✓', violated: '✗', inconclusive: '?', vacuous: '∅' };
  return [
    h('h2', {}, `Properties (${properties.length})`),
    h(
      'ul',
      { class: 'properties', 'data-testid': 'properties' },
      ...properties.map(
        ({ name, checked, verdict, declared, notJudged, procedure, excused, cutShort }) =>
          notJudged === undefined
            ? h(
                'li',
                { class: verdict === 'holds' ? '' : cutShort ? 'not-judged' : 'bad' },
                `${signs[verdict]} ${checked ?? name}${verdict === 'holds' ? '' : `: ${formatVerdict(verdict, cutShort)}`}${declared === 'violated' ? ' (expected to fail)' : ''}`,
              )
            : h(
                'li',
                { class: 'not-judged' },
                escapeControls(
                  `– ${checked ?? name} ${formatUnchecked({ procedure, excused })}: ${notJudged}`,
                ),
              ),
      ),
    ),
  ];
}

function renderDetails(model: RunModel, row: number): HTMLElement {
  const { rows, head } = model.data;
  const place = head.places[rows.place[row]!];
  const entries: [string, string][] = [
    ['event', `${rows.event[row]!} of ${head.events}`],
    ['time', `${(model.timeUs(row) / 1_000_000).toFixed(6)} s`],
    ['kind', Kind.KIND_NAMES[rows.kind[row]!] ?? ''],
    ['random draws', String(rows.draws[row]!)],
  ];
  if (place !== undefined) entries.push(['source', place]);
  const send = rows.cause[row]!;
  if (rows.kind[row] === Kind.DELIVER && send >= 0)
    entries.push([
      'latency',
      `${((model.timeUs(row) - model.timeUs(send)) / 1_000).toFixed(3)} ms`,
    ]);
  const cut = findDroppingFault(model, row);
  if (cut !== null) entries.push(['dropped by', cut.id]);
  return h(
    'dl',
    { class: 'facts' },
    ...entries.flatMap(([name, value]) => [h('dt', {}, name), h('dd', {}, value)]),
  );
}

function renderOperation(model: RunModel, index: number): HTMLElement | null {
  const operation = model.operation(index);
  if (operation === undefined) return null;
  const isCulprit = model.data.head.culprit === operation.index;
  return h(
    'p',
    { class: isCulprit ? 'operation-line bad' : 'operation-line' },
    isCulprit ? '✗ violating operation ' : '',
    isolateText(formatOperation(operation, model.names)),
  );
}

function renderCauses(store: Store, row: number): HTMLElement {
  const { model } = store.current;
  const chain = findCausalChain(model, row);
  return h(
    'section',
    {},
    h('h3', {}, 'Causes'),
    chain.length === 0 ? h('p', { class: 'empty' }, 'This event has no earlier cause.') : null,
    h(
      'ol',
      { class: 'chain', 'data-testid': 'why' },
      ...chain.map((one) => h('li', {}, renderRowLink(store, one))),
    ),
    ...createFaultLines(store, row),
  );
}

/**
 * Renders the related faults. At the violation, these are only those that reruns have shown it to need.
 * Elsewhere it is the fault that triggered the event.
 */
function createFaultLines(store: Store, row: number): HTMLElement[] {
  const { model } = store.current;
  const { head } = model.data;
  const createLine = (label: string, { startRow, text }: FaultData, index = 0): HTMLElement =>
    h(
      'p',
      { class: 'fault-line' },
      `⚡ ${label}: `,
      renderFaultLink(store, startRow, text),
      index === 0 ? h('kbd', {}, 'f') : null,
    );
  const cause = row === head.violationRow ? getCause(head) : null;
  const proven = listProvenFaults(head);
  if (cause !== null && proven.length > MAX_OPEN_CAUSES)
    return [
      h(
        'details',
        { class: 'fault-line' },
        h('summary', {}, `⚡ ${proven.length} faults that the violation needs`),
        ...proven.map(({ startRow, text }) => h('p', {}, renderFaultLink(store, startRow, text))),
      ),
    ];
  if (cause !== null)
    return proven.length === 0
      ? [h('p', { class: 'fault-line' }, escapeControls(cause.sentence))]
      : proven.map((fault, index) => createLine('the violation needs', fault, index));
  const fault = findTriggeringFault(model, row);
  if (fault === null) return [];
  const isProvenFaultStart = fault.startRow === row && proven.includes(fault);
  return [createLine(isProvenFaultStart ? 'the violation needs' : 'triggered by', fault)];
}

function renderEffects(store: Store, row: number): HTMLElement | null {
  const found = findEffects(store.current.model, row, MAX_EFFECTS);
  if (found.length === 0) return null;
  return h(
    'section',
    {},
    h('h3', {}, 'Effects'),
    h('ul', { class: 'chain' }, ...found.map((one) => h('li', {}, renderRowLink(store, one)))),
  );
}

function renderRowLink(store: Store, row: number): HTMLElement {
  const { model } = store.current;
  const time = (model.timeUs(row) / 1_000_000).toFixed(3);
  return h(
    'button',
    {
      class: 'link',
      onclick: () => {
        store.moveTo(row);
      },
    },
    h('span', { class: 'time' }, `${time} s `),
    isolateText(clip(model.describe(row), MAX_TEXT_LENGTH)),
  );
}

function renderFaultLink(store: Store, row: number, text: string): HTMLElement {
  return h(
    'button',
    {
      class: 'link',
      'data-testid': 'fault-behind',
      onclick: () => {
        store.moveTo(row);
      },
    },
    escapeControls(text),
  );
}

function renderStateDiff(
  before: Fields,
  after: Fields,
  name: string,
  full: boolean,
  toggle: () => void,
): HTMLElement {
  const names = [...new Set([...Object.keys(before), ...Object.keys(after)])];
  const changed = names.filter(
    (field) => JSON.stringify(before[field]) !== JSON.stringify(after[field]),
  );
  const shown = full ? names : changed;
  return h(
    'section',
    {},
    h(
      'h4',
      {},
      `State of ${name}`,
      h(
        'button',
        { class: 'small', 'aria-pressed': full, onclick: toggle },
        full ? 'show changes only' : 'show all fields',
      ),
    ),
    shown.length === 0
      ? h(
          'p',
          { class: 'empty' },
          names.length === 0
            ? 'This node exposes no state.'
            : 'This event did not change the state.',
        )
      : h(
          'table',
          { class: 'state', 'data-testid': 'state-diff' },
          h(
            'thead',
            {},
            h(
              'tr',
              {},
              h('th', { scope: 'col' }, 'field'),
              h('th', { scope: 'col' }, 'before'),
              h('th', { scope: 'col' }, 'after'),
            ),
          ),
          h(
            'tbody',
            {},
            ...shown.map((field) =>
              h(
                'tr',
                { class: changed.includes(field) ? 'changed' : '' },
                h('th', { scope: 'row' }, escapeControls(field)),
                h('td', {}, renderValue(before[field])),
                h('td', {}, renderValue(after[field])),
              ),
            ),
          ),
        ),
  );
}

const MAX_ITEMS = 6;

/** Renders a state value. A long list shows only its last items, because logs change at the end. */
export function renderValue(value: LaneValue | undefined): HTMLElement {
  if (value === undefined) return h('span', { class: 'empty' }, '–');
  if (Array.isArray(value)) {
    const items = value as readonly LaneValue[];
    const omitted = items.length - MAX_ITEMS;
    const shown = items
      .slice(-MAX_ITEMS)
      .map((item) => (typeof item === 'string' ? item : JSON.stringify(item)));
    return renderLongText(
      `${omitted > 0 ? `(${omitted} earlier) ` : ''}${shown.join(' · ') || 'empty'}`,
    );
  }
  return renderLongText(typeof value === 'string' ? value : JSON.stringify(value));
}

function renderPayload(model: RunModel, row: number): HTMLElement | null {
  const text = model.payloadText(row);
  if (text === null) return null;
  const pretty = text.length > 20_000 ? text : JSON.stringify(JSON.parse(text), null, 1);
  return h(
    'section',
    {},
    h('h3', {}, 'Payload'),
    h('pre', { class: 'payload', 'data-testid': 'payload' }, renderLongText(pretty)),
  );
}
