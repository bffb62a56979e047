import type { ReportData } from '../../report/html/report-data.ts';
import { SHORT_HASH_DIGITS } from '../../report/text/format.ts';
import type { Store } from '../app/store.ts';
import type { Theme } from '../app/theme.ts';
import { buildHeadline } from '../model/headline.ts';
import { byId, h, replace, escapeControls } from './dom.ts';

export interface HeaderActions {
  readonly copyReproduce: () => void;
  readonly help: () => void;
  /** Undefined if the page has no simulator. */
  readonly openPlayground: (() => void) | undefined;
}

/** Mounts the header: the run's status, scenario, seed and trace hash, and the global buttons. */
export function mountHeader(
  report: ReportData,
  store: Store,
  theme: Theme,
  actions: HeaderActions,
): void {
  const element = byId('head');
  let shown: unknown = null;
  store.listen(() => {
    // A live report replaces the run under the same index.
    if (store.current === shown) return;
    shown = store.current;
    const { head } = store.current.model.data;
    const { status, sign, badge } = buildHeadline(head);
    replace(
      element,
      report.campaign === null
        ? null
        : h(
            'button',
            {
              onclick: () => {
                store.set({ tab: 'campaign' });
              },
            },
            '← Campaign',
          ),
      h('span', { class: `badge ${status}`, 'data-testid': 'badge' }, `${sign} ${badge}`),
      h('span', { class: 'scenario' }, escapeControls(head.scenario)),
      head.seed !== '' &&
        h('span', { class: 'fact' }, 'seed ', h('code', {}, escapeControls(head.seed))),
      head.hash === ''
        ? null
        : h(
            'span',
            { class: 'fact', title: head.hash },
            'trace ',
            h('code', {}, head.hash.slice(0, SHORT_HASH_DIGITS)),
          ),
      head.originalHash !== undefined &&
        h(
          'span',
          { class: 'fact' },
          'shrunk run; the command replays the original, trace ',
          h('code', {}, head.originalHash.slice(0, SHORT_HASH_DIGITS)),
        ),
      head.bug === null
        ? null
        : h('span', { class: 'fact' }, 'planted bug ', h('code', {}, head.bug)),
      ...(head.overrides ?? []).map((override) =>
        h('span', { class: 'fact' }, h('code', {}, escapeControls(override))),
      ),
      report.runs.length > 1 ? renderRunPicker(report, store) : null,
      h('span', { class: 'gap' }),
      head.playground !== undefined &&
        actions.openPlayground !== undefined &&
        h(
          'button',
          { id: 'open-playground', onclick: actions.openPlayground },
          '▶ Open in the playground',
        ),
      head.reproduce === ''
        ? null
        : h(
            'button',
            { id: 'copy', title: `${head.reproduce} (y)`, onclick: actions.copyReproduce },
            'Copy repro command',
          ),
      h(
        'button',
        {
          id: 'theme',
          title: 'Switch between light and dark theme (t)',
          onclick: () => {
            theme.toggle();
          },
        },
        '◐ Theme',
      ),
      h(
        'button',
        {
          id: 'help-button',
          title: 'Keyboard shortcuts (?)',
          'aria-keyshortcuts': '?',
          onclick: actions.help,
        },
        '? Shortcuts',
      ),
    );
  });
}

function renderRunPicker(report: ReportData, store: Store): HTMLElement {
  const select = h('select', {
    'aria-label': 'Run',
    onchange: () => {
      store.set({ run: Number(select.value) });
    },
  });
  for (const [index, { head }] of report.runs.entries()) {
    const letter = String.fromCodePoint(65 + (index % 26));
    select.append(
      h(
        'option',
        { value: index },
        `${letter}: ${escapeControls(head.scenario)}, seed ${escapeControls(head.seed)}`,
      ),
    );
  }
  select.value = String(store.state.run);
  return select;
}
