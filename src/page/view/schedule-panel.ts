import type { ScheduleData } from '../../report/html/report-data.ts';
import type { Store } from '../app/store.ts';
import { byId, h, replace, escapeControls } from './dom.ts';

/** Mounts the Schedule tab: the run's faults and the shrunk schedule, each with YAML to copy. */
export function mountSchedule(store: Store, copy: (text: string) => void): void {
  const element = byId('panel-schedule');
  let renderedRun: unknown = null;
  store.listen((state) => {
    if (state.tab !== 'schedule' || renderedRun === store.current) return;
    renderedRun = store.current;
    const { model } = store.current;
    const { schedule, faults } = model.data.head;
    const shrunk = renderShrunk(schedule, copy);
    replace(
      element,
      h(
        'div',
        { class: 'columns' },
        h(
          'section',
          {},
          h('h3', {}, `Faults in this run (${faults.length})`),
          faults.length === 0
            ? h('p', { class: 'empty' }, 'No faults were scheduled.')
            : renderFaultTable(store),
          schedule.yaml === '' ? null : renderSnippet('Scenario YAML', schedule.yaml, copy),
        ),
        shrunk.length > 0 && h('section', {}, h('h3', {}, 'Shrunk schedule'), ...shrunk),
      ),
    );
  });
}

function renderShrunk(
  { shrunk, shared, command }: ScheduleData,
  copy: (text: string) => void,
): HTMLElement[] {
  const code = (text: string): HTMLElement => h('code', {}, text);
  if (shrunk === null && shared !== undefined)
    return [
      h(
        'p',
        {},
        'Save this as ',
        code(shared.file),
        ' in your project, and run ',
        code(shared.command),
        '.',
      ),
      renderSnippet('Shrunk scenario YAML', shared.text, copy),
    ];
  if (shrunk === null) {
    const effect =
      ' finds the smallest schedule that still fails, and shows which faults are required.';
    return command === '' ? [] : [h('p', {}, code(command), effect)];
  }
  const limit = shrunk.minimal
    ? ''
    : ' Shrinking ran out of budget, so a smaller schedule may exist.';
  const titles = ['fault', 'required', 'evidence and timing tolerance'];
  const rows = shrunk.faults.map(({ text, needed, necessity }) =>
    h(
      'tr',
      {},
      h('td', {}, escapeControls(text)),
      h('td', {}, needed ? '● required' : '○ not proven'),
      h('td', {}, necessity),
    ),
  );
  return [
    h('p', {}, shrunk.sizes, limit),
    h(
      'table',
      { class: 'necessity' },
      h('thead', {}, h('tr', {}, ...titles.map((name) => h('th', { scope: 'col' }, name)))),
      h('tbody', {}, ...rows),
    ),
    ...shrunk.twin.map((line) => h('p', { class: 'twin' }, escapeControls(line))),
    renderSnippet('Shrunk scenario YAML', shrunk.yaml, copy),
  ];
}

function renderFaultTable(store: Store): HTMLElement {
  const { faults, nodes } = store.current.model.data.head;
  const seconds = (us: number | null, never: string): string =>
    us === null ? never : `${(us / 1_000_000).toFixed(3)} s`;
  return h(
    'table',
    { class: 'faults' },
    h(
      'thead',
      {},
      h(
        'tr',
        {},
        ...['fault', 'start', 'end', 'nodes', 'effect'].map((name) =>
          h('th', { scope: 'col' }, name),
        ),
      ),
    ),
    h(
      'tbody',
      {},
      ...faults.map(({ text, startUs, endUs, targets, effect, effectText, startRow }) =>
        h(
          'tr',
          {
            class: effect === 0 ? 'idle' : '',
            onclick: () => {
              if (startRow >= 0) store.moveTo(startRow);
            },
          },
          h('td', {}, escapeControls(text)),
          h('td', { class: 'number' }, seconds(startUs, 'never')),
          h('td', { class: 'number' }, startUs === null ? '' : seconds(endUs, 'end of run')),
          h('td', {}, targets.map((node) => nodes[node]?.name ?? '').join(' ')),
          h('td', {}, effectText),
        ),
      ),
    ),
  );
}

function renderSnippet(title: string, text: string, copy: (text: string) => void): HTMLElement {
  return h(
    'div',
    { class: 'paste' },
    h(
      'div',
      { class: 'bar' },
      h('strong', {}, title),
      h(
        'button',
        {
          class: 'small',
          onclick: () => {
            copy(text);
          },
        },
        'copy',
      ),
    ),
    h('pre', { 'data-testid': 'schedule-text', tabindex: 0 }, text),
  );
}
