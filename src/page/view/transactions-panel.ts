import type { CycleData } from '../../report/html/report-data.ts';
import type { Store } from '../app/store.ts';
import { layOutArc, layOutCircle } from '../layout/circle.ts';
import { formatVerdict } from '../../report/text/verdict-text.ts';
import { byId, h, replace, escapeControls } from './dom.ts';

const SIZE = { width: 420, height: 300 };
const NODE = 20;
const SVG = 'http://www.w3.org/2000/svg';

/**
 * Mounts the Transactions tab: the result for each isolation level, and the cycles that violate
 * them.
 */
export function mountTransactions(store: Store): void {
  const element = byId('panel-transactions');
  let renderedRun: unknown = null;
  store.listen((state) => {
    if (state.tab !== 'transactions' || renderedRun === store.current) return;
    renderedRun = store.current;
    const { transactions } = store.current.model.data.head;
    if (transactions === null) {
      replace(
        element,
        h(
          'p',
          { class: 'empty' },
          'This history has no transactions (txn operations), so there is no dependency graph.',
        ),
      );
      return;
    }
    const { levels, cycles, others } = transactions;
    replace(
      element,
      h('h3', {}, 'Isolation levels'),
      h(
        'table',
        { class: 'levels' },
        h(
          'tbody',
          {},
          ...levels.map(({ name, verdict, summary }) =>
            h(
              'tr',
              { class: verdict.replace(' ', '-') },
              h('th', { scope: 'row' }, name),
              h(
                'td',
                {},
                `${verdict === 'holds' ? '✓' : verdict === 'violated' ? '✗' : '?'} ${formatVerdict(verdict)}`,
              ),
              h('td', {}, escapeControls(summary)),
            ),
          ),
        ),
      ),
      ...others.map(({ sentence, because }) =>
        h(
          'section',
          { class: 'anomaly' },
          h('h4', {}, escapeControls(sentence)),
          h('ul', {}, ...because.map((line) => h('li', {}, escapeControls(line)))),
        ),
      ),
      ...cycles.map((cycle) => renderCycle(store, cycle)),
    );
  });
}

function renderCycle(store: Store, cycle: CycleData): HTMLElement {
  return h(
    'section',
    { class: 'anomaly', 'data-testid': 'cycle' },
    h('h4', {}, escapeControls(cycle.sentence)),
    h(
      'div',
      { class: 'columns' },
      h('div', {}, drawCycle(store, cycle) as unknown as HTMLElement),
      h(
        'div',
        {},
        h('ol', {}, ...cycle.because.map((line) => h('li', {}, escapeControls(line)))),
        h('h4', {}, 'Transactions'),
        h(
          'ul',
          { class: 'chain' },
          ...cycle.transactions.map(({ text }) => h('li', {}, escapeControls(text))),
        ),
      ),
    ),
  );
}

function drawCycle(store: Store, { transactions, edges }: CycleData): SVGElement {
  const svg = createSvgElement('svg', {
    viewBox: `0 0 ${SIZE.width} ${SIZE.height}`,
    class: 'cycle',
    role: 'img',
  });
  const title = createSvgElement('title', {});
  title.textContent = `Dependency cycle: ${edges.map(({ from, to, type }) => `#${transactions[from]!.operation} ${type} #${transactions[to]!.operation}`).join(', ')}`;
  svg.append(title);
  const points = layOutCircle(transactions.length, { x: SIZE.width / 2, y: SIZE.height / 2 }, 100);
  for (const { from, to, type, because } of edges) {
    const { start, control, end } = layOutArc(points[from]!, points[to]!, NODE);
    const path = createSvgElement('path', {
      d: `M ${start.x} ${start.y} Q ${control.x} ${control.y} ${end.x} ${end.y}`,
      class: `edge ${type}`,
    });
    const angle = Math.atan2(end.y - control.y, end.x - control.x);
    const head = createSvgElement('polygon', {
      points: formatArrowHead(end.x, end.y, angle),
      class: `head ${type}`,
    });
    const label = createSvgElement('text', {
      x: (start.x + 2 * control.x + end.x) / 4,
      y: (start.y + 2 * control.y + end.y) / 4,
      class: 'edge-label',
    });
    label.textContent = type;
    const hint = createSvgElement('title', {});
    hint.textContent = because;
    path.append(hint);
    svg.append(path, head, label);
  }
  for (const [index, { operation, text }] of transactions.entries()) {
    const { x, y } = points[index]!;
    const group = createSvgElement('g', { class: 'transaction', tabindex: 0 });
    const label = createSvgElement('text', { x, y: y + 4 });
    label.textContent = `#${operation}`;
    const hint = createSvgElement('title', {});
    hint.textContent = text;
    group.append(createSvgElement('circle', { cx: x, cy: y, r: NODE }), label, hint);
    group.addEventListener('click', () => {
      store.set({ operation });
    });
    svg.append(group);
  }
  return svg;
}

function formatArrowHead(x: number, y: number, angle: number): string {
  const point = (along: number, aside: number): string =>
    `${x + along * Math.cos(angle) - aside * Math.sin(angle)},${y + along * Math.sin(angle) + aside * Math.cos(angle)}`;
  return [point(4, 0), point(-6, 4), point(-6, -4)].join(' ');
}

function createSvgElement(
  tag: string,
  attributes: Readonly<Record<string, string | number>>,
): SVGElement {
  const element = document.createElementNS(SVG, tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}
