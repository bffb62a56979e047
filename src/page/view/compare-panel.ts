import type { ReportData } from '../../report/html/report-data.ts';
import type { Store } from '../app/store.ts';
import { alignRuns, type Pairing } from '../model/align-runs.ts';
import { byId, isolateText, h, replace, escapeControls } from './dom.ts';

const BEFORE = 6;
const AFTER = 40;

/** Mounts the Compare tab, which shows two runs side by side around their first divergence. */
export function mountCompare(report: ReportData, store: Store): void {
  const element = byId('panel-compare');
  let isRendered = false;
  store.listen((state) => {
    if (state.tab !== 'compare') return;
    if (isRendered) return;
    isRendered = true;
    const { divergence, runs } = report;
    if (divergence === null || runs.length < 2) {
      replace(
        element,
        h(
          'p',
          { class: 'empty' },
          'This report shows one run. ',
          h('code', {}, 'splitbrain report <run> <other run>'),
          ' compares two runs.',
        ),
      );
      return;
    }
    const head = divergence.text.map((line) =>
      h('p', { 'data-testid': 'divergence' }, escapeControls(line)),
    );
    if (divergence.event === null) {
      replace(element, h('h3', {}, 'The two runs are identical'), ...head);
      return;
    }
    const pairs = alignRuns(
      store.open(0).model,
      store.open(1).model,
      divergence.rows,
      BEFORE,
      AFTER,
    );
    replace(
      element,
      h('h3', {}, `The runs diverge at event ${divergence.event}`),
      ...head,
      renderScheduleDiff(report),
      renderMetricDiff(report),
      h(
        'table',
        { class: 'compare' },
        h(
          'thead',
          {},
          h(
            'tr',
            {},
            ...['A', 'B'].flatMap((name, run) => [
              h('th', { scope: 'col' }, `${name}: seed ${escapeControls(runs[run]!.head.seed)}`),
            ]),
          ),
        ),
        h('tbody', {}, ...pairs.map((pair) => renderPairRow(store, pair, divergence.rows))),
      ),
    );
  });
}

function renderPairRow(
  store: Store,
  { left, right, same }: Pairing,
  first: readonly [number, number],
): HTMLElement {
  const isFirst = (left >= 0 && left === first[0]) || (right >= 0 && right === first[1]);
  return h(
    'tr',
    { class: `${same ? 'same' : 'differs'}${isFirst ? ' first' : ''}` },
    renderCell(store, 0, left),
    renderCell(store, 1, right),
  );
}

function renderCell(store: Store, run: number, row: number): HTMLElement {
  if (row < 0) return h('td', { class: 'empty' }, '');
  const { model } = store.open(run);
  return h(
    'td',
    {},
    h(
      'button',
      {
        class: 'link',
        onclick: () => {
          store.set({ run });
          store.moveTo(row);
        },
      },
      h('span', { class: 'time' }, `${(model.timeUs(row) / 1_000_000).toFixed(6)} s `),
      isolateText(model.describe(row).slice(0, 160)),
    ),
  );
}

/** Renders the metrics that differ between the runs. Returns null if none do. */
function renderMetricDiff({ runs }: ReportData): HTMLElement | null {
  const [a = [], b = []] = runs.map(({ head }) => head.figures ?? []);
  const valueIn = (metrics: typeof a, name: string): string =>
    metrics.find((one) => one.name === name)?.value ?? 'not measured';
  const rows = [...new Set([...a, ...b].map(({ name }) => name))]
    .map((name) => [name, valueIn(a, name), valueIn(b, name)] as const)
    .filter(([, inA, inB]) => inA !== inB);
  if (rows.length === 0) return null;
  return h(
    'details',
    { class: 'figures', 'data-testid': 'figures-compared' },
    h('summary', {}, `${rows.length} ${rows.length === 1 ? 'metric differs' : 'metrics differ'}`),
    h(
      'table',
      {},
      h(
        'thead',
        {},
        h('tr', {}, ...['metric', 'A', 'B'].map((name) => h('th', { scope: 'col' }, name))),
      ),
      h(
        'tbody',
        {},
        ...rows.map(([name, inA, inB]) =>
          h('tr', {}, h('th', { scope: 'row' }, name), h('td', {}, inA), h('td', {}, inB)),
        ),
      ),
    ),
  );
}

/** Renders the faults that occur in only one of the runs. */
function renderScheduleDiff({ runs }: ReportData): HTMLElement | null {
  const [a, b] = runs.map(({ head }) => head.faults.map(({ planned }) => planned));
  const only = (list: readonly string[], other: readonly string[]): string[] =>
    list.filter((text) => !other.includes(text));
  const lines = [
    ...only(a!, b!).map((text) => `only in A: ${text}`),
    ...only(b!, a!).map((text) => `only in B: ${text}`),
  ];
  if (lines.length === 0) return h('p', { class: 'count' }, 'Both runs have the same faults.');
  return h('ul', { class: 'chain' }, ...lines.map((line) => h('li', {}, escapeControls(line))));
}
