import type { OperationData, RunHead } from '../../report/html/report-data.ts';
import { formatSeconds } from '../../report/text/format.ts';
import type { Store } from '../app/store.ts';
import { formatOutcome, formatRequest } from '../../history/index.ts';
import {
  buildLevelProblem,
  buildOrderProblems,
  hasRegisters,
  type OrderProblem,
} from '../model/manual-order.ts';
import { findReportedLevel, LEVELS, type Level } from '../model/orders/levels.ts';
import { addWriters } from '../model/orders/reads-from.ts';
import { byId, clipAndCount, isolateText, h, replace, escapeControls } from './dom.ts';
import { ManualOrderEditor, MAX_OPERATIONS } from './manual-order-editor.ts';

const MAX_TEXT_LENGTH = 120;

const MAX_LISTED = 500;

/**
 * Mounts the Operations tab: the history, its linearization, and an editor for trying other orders.
 */
export function mountOperations(store: Store): void {
  const element = byId('panel-operations');
  let shownRun: unknown = null;
  let problems: OrderProblem[] = [];
  let chosen = 0;
  let level: Level = 'linearizable';
  const render = (): void => {
    const { model } = store.current;
    const { head } = model.data;
    const hasLevels = head.model !== null && hasRegisters(head.model);
    if (shownRun !== store.current) {
      shownRun = store.current;
      problems = head.model === null ? [] : buildOrderProblems(head.operations, head.model);
      level = hasLevels ? findReportedLevel(head) : 'linearizable';
      chosen = Math.max(
        0,
        problems.findIndex((one) => one.calls.has(head.culprit ?? -1)),
      );
    }
    const problem =
      level === 'linearizable'
        ? problems[chosen]
        : buildLevelProblem(listOrderable(head), head.model!, level);
    const levelPicker = renderLevelPicker(level, (picked) => {
      level = picked;
      render();
      element.querySelector('select')?.focus();
    });
    replace(
      element,
      h(
        'div',
        { class: 'columns' },
        h(
          'section',
          {},
          h('h3', {}, 'Client operations'),
          level === 'linearizable' && renderOrderSummary(store, problem),
          renderOperationList(store, problem),
        ),
        problem === undefined
          ? h(
              'section',
              {},
              h('h3', {}, 'Try your own order'),
              h(
                'p',
                { class: 'empty' },
                head.operations.length === 0
                  ? 'This run has no client operations.'
                  : `${head.whyNoModel ?? 'This history has no sequential model'}, so there is no order to try.`,
              ),
            )
          : new ManualOrderEditor(store, problem, [hasLevels ? levelPicker : null, picker()])
              .element,
      ),
    );
  };
  const picker = (): HTMLElement | null => {
    if (problems.length < 2 || level !== 'linearizable') return null;
    const select = h('select', {
      'aria-label': 'Object',
      onchange: () => {
        chosen = Number(select.value);
        render();
      },
    });
    for (const [index, { object, operations }] of problems.entries())
      select.append(
        h(
          'option',
          { value: index },
          `${escapeControls(object ?? 'all')} (${operations.length} operations)`,
        ),
      );
    select.value = String(chosen);
    return select;
  };
  let renderedRun: unknown = null;
  store.listen((state) => {
    if (state.tab !== 'operations') return;
    if (renderedRun !== store.current) {
      renderedRun = store.current;
      render();
    }
    for (const row of element.querySelectorAll('tr[data-operation]')) {
      const current = Number((row as HTMLElement).dataset['operation']) === state.operation;
      row.classList.toggle('current', current);
    }
  });
}

/** Reduces a long history to its counterexample, if it has one. */
function listOrderable({ operations, properties, told }: RunHead): readonly OperationData[] {
  const core = properties[told]?.operations ?? [];
  return operations.length <= MAX_OPERATIONS || core.length === 0
    ? operations
    : addWriters(core, operations);
}

function renderLevelPicker(level: Level, pick: (level: Level) => void): HTMLElement {
  const select = h(
    'select',
    {
      'aria-label': 'Consistency level',
      onchange: () => {
        pick(select.value as Level);
      },
    },
    ...LEVELS.map((name) => h('option', { selected: name === level }, name)),
  );
  return select;
}

function renderOrderSummary(store: Store, problem: OrderProblem | undefined): HTMLElement | null {
  const { orders, culprit } = store.current.model.data.head;
  const order =
    orders.find(({ object }) => object === (problem?.object ?? null)) ??
    (orders.length === 1 ? orders[0] : undefined);
  if (order === undefined) return null;
  const text = order.complete
    ? `A valid linearization of ${order.order.length} operations, numbered in the diagram:`
    : `The longest valid order stops before ${culprit === null ? 'the violating operation' : `#${culprit}`}, and covers ${order.order.length === 1 ? 'the one operation' : `the ${order.order.length} operations`} that it could have observed:`;
  return h(
    'p',
    { 'data-testid': 'order' },
    text,
    ' ',
    h(
      'span',
      { class: 'order' },
      order.order
        .slice(0, 60)
        .map((index) => `#${index}`)
        .join(' < ') + (order.order.length > 60 ? ' < …' : ''),
    ),
  );
}

function renderOperationList(store: Store, problem: OrderProblem | undefined): HTMLElement {
  const { model } = store.current;
  const { head } = model.data;
  const witness = new Set(head.properties[head.told]?.operations ?? []);
  const all =
    problem === undefined || problem.level !== undefined
      ? head.operations
      : head.operations.filter(
          ({ index, key }) => problem.calls.has(index) || key === problem.object,
        );
  const near = selectAroundCulprit(all, head.culprit);
  return h(
    'div',
    { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': 'Operations' },
    all.length < head.operations.length &&
      h(
        'p',
        { class: 'count' },
        `The selected key has ${all.length} of the ${head.operations.length} operations.`,
      ),
    near.length < all.length
      ? h(
          'p',
          { class: 'count' },
          `${near.length} of ${all.length} operations${head.culprit === null ? '' : ', around the violating one'}`,
        )
      : null,
    h(
      'table',
      { class: 'operations' },
      h(
        'thead',
        {},
        h(
          'tr',
          {},
          ...['#', 'client', 'request', 'start', 'end', 'response'].map((name) =>
            h('th', { scope: 'col' }, name),
          ),
        ),
      ),
      h(
        'tbody',
        {},
        ...near.map((operation) =>
          renderOperationRow(
            store,
            operation,
            head.culprit === operation.index
              ? 'culprit'
              : witness.has(operation.index)
                ? 'witness'
                : '',
          ),
        ),
      ),
    ),
  );
}

function selectAroundCulprit(
  all: readonly OperationData[],
  culprit: number | null,
): readonly OperationData[] {
  if (all.length <= MAX_LISTED) return all;
  const at = all.findIndex(({ index }) => index === culprit);
  const from = Math.max(0, Math.min(at < 0 ? 0 : at - MAX_LISTED / 2, all.length - MAX_LISTED));
  return all.slice(from, from + MAX_LISTED);
}

function renderOperationRow(store: Store, operation: OperationData, role: string): HTMLElement {
  const { model } = store.current;
  const { invokeUs, invoke, completeUs, complete } = operation;
  const time = (us: number | null, position: number): string =>
    us === null ? (model.data.head.eventLabels?.[position] ?? '–') : formatSeconds(us);
  // A label with a line and a date is long, and must wrap.
  const timeCell = { class: invokeUs === null ? null : 'number' };
  const row = operation.completeRow >= 0 ? operation.completeRow : operation.invokeRow;
  return h(
    'tr',
    {
      class: `${operation.status} ${role}`,
      'data-operation': operation.index,
      onclick: () => {
        if (row >= 0) store.moveTo(row, operation.index);
        else store.moveToOperation(operation.index);
      },
    },
    h('td', { class: 'number' }, `${role === 'culprit' ? '✗ ' : ''}#${operation.index}`),
    h('td', {}, escapeControls(model.names[operation.node] ?? String(operation.process))),
    h('td', {}, isolateText(clipAndCount(formatRequest(operation), MAX_TEXT_LENGTH))),
    h('td', timeCell, time(invokeUs, invoke)),
    h('td', timeCell, complete === null ? '…' : time(completeUs, complete)),
    h('td', {}, isolateText(clipAndCount(formatOutcome(operation), MAX_TEXT_LENGTH))),
  );
}
