import { omit } from '../../../util/index.ts';
import { formatSeconds } from '../../../report/text/format.ts';
import { copyText } from '../../app/start-page.ts';
import { t } from '../../texts/translate.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import type { Workbench } from '../workbench.ts';
import { bar, button, group, setEnabled, setOptions } from './widgets.ts';

/** Creates the form that sends a client's request. */
export function createRequestForm(bench: Workbench): HTMLElement {
  const client = h('select', { 'aria-label': t('Client') });
  const operation = h('select', { 'aria-label': t('Operation') });
  const key = h('input', { type: 'text', size: 5, required: true, 'aria-label': t('Key') });
  const value = h('input', {
    type: 'text',
    class: 'gap',
    placeholder: t('no value'),
    'aria-label': t('Value'),
  });
  const showExample = (): void => {
    const example = bench.scenario.requests[operation.selectedIndex];
    key.value = example?.key ?? '';
    value.value = example?.value == null ? '' : JSON.stringify(example.value);
    value.disabled = value.value === '';
  };
  operation.onchange = showExample;
  bench.watch(
    () => [bench.scenario],
    () => {
      const clients = bench.scenario.run.model.data.head.nodes.filter(
        ({ kind }) => kind === 'client',
      );
      setOptions(client, clients.length === 0 ? ['c1'] : clients.map(({ name }) => name));
    },
  );
  bench.watch(
    () => [bench.scenario.document.protocol, bench.scenario.requests.map(({ f }) => f).join()],
    () => {
      setOptions(
        operation,
        bench.scenario.requests.map(({ f }) => f),
        '',
      );
      showExample();
    },
  );
  const onsubmit = (event: Event): void => {
    event.preventDefault();
    const step = { client: client.value, do: operation.value, key: key.value };
    bench.act(`${Object.values(step).join(' ')} ${value.value}`, (edit) =>
      edit.request({ ...step, ...(value.value !== '' && { value: parseValue(value.value) }) }),
    );
  };
  return group(
    t('Request'),
    h('form', { onsubmit }, bar(client, operation, key), bar(value, h('button', {}, t('Send')))),
  );
}

/** Text that is not JSON is a string. */
function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** Creates the controls for the planted bug and the seed. */
export function createRunControls(bench: Workbench): HTMLElement {
  const bug = h('select', { 'aria-label': t('Planted bug'), class: 'gap' });
  const noBug = t('no planted bug');
  const about = h('p', { class: 'count' });
  const seed = h('input', { type: 'text', size: 6, 'aria-label': t('Seed') });
  bug.onchange = () => {
    bench.configure(`bug: ${bug.value}`, {
      ...omit(bench.scenario.editable, 'bug'),
      ...(bug.value !== noBug && { bug: bug.value }),
    });
  };
  seed.onchange = () => {
    // Random faults are drawn again for the new seed, unless an action has made them explicit.
    const { nemesis, faults } = bench.scenario.document;
    bench.configure(`seed ${seed.value}`, {
      ...bench.scenario.editable,
      seed: seed.value,
      ...(nemesis !== undefined && { nemesis, faults: faults ?? [] }),
    });
  };
  bench.watch(
    () => [bench.scenario, bench.task],
    () => {
      if (bench.task !== null) return;
      const { bugs, run } = bench.scenario;
      const { head } = run.model.data;
      const planted = bugs.find(({ id }) => id === head.bug);
      setOptions(
        bug,
        [...new Set([noBug, ...bugs.map(({ id }) => id), head.bug ?? noBug])],
        head.bug ?? noBug,
      );
      about.textContent =
        planted === undefined
          ? ''
          : `${planted.mutation.replace(/\.$/, '')}. It is known to show with: ${planted.needs.join(', ') || 'no fault'}.`;
      seed.value = head.seed;
    },
  );
  return group(t('Bug and seed'), bar(bug, h('label', {}, t('Seed'), ' ', seed)), about);
}

/** Creates the button that starts and stops the search, and disables all other actions meanwhile. */
export function createSearchButton(bench: Workbench): HTMLElement {
  const find = button('', bench.toggleSearch.bind(bench));
  bench.watch(
    () => [bench.task?.kind],
    () => {
      const isSearching = bench.task?.kind === 'search';
      find.textContent = isSearching ? t('Stop searching') : t('Find a failure');
      find.toggleAttribute('disabled', bench.task?.kind === 'run');
      for (const one of document.querySelectorAll('#controls fieldset, #desk .action'))
        one.toggleAttribute('disabled', isSearching);
    },
  );
  return bar(find);
}

/** Lists the reader's actions, with the buttons that undo, share and save them. */
export function createHistory(bench: Workbench): HTMLElement {
  const list = h('ol', { class: 'history', 'data-testid': 'actions' });
  const undo = button(t('Undo'), bench.undo.bind(bench), 'Ctrl+Z');
  bench.watch(
    () => [bench.history],
    () => {
      setEnabled(undo, bench.history.length > 0);
      replace(
        list,
        ...bench.history.map(({ label, timeUs }) =>
          h(
            'li',
            {},
            h('span', { class: 'count' }, formatSeconds(timeUs)),
            ` ${escapeControls(label)}`,
          ),
        ),
      );
    },
  );
  return group(
    t('Your actions'),
    bar(
      undo,
      button(t('Copy link'), bench.share.bind(bench, copyText)),
      button(t('Save file'), bench.save.bind(bench, download)),
    ),
    list,
  );
}

function download(name: string, text: string): void {
  h('a', {
    href: `data:text/yaml;charset=utf-8,${encodeURIComponent(text)}`,
    download: name,
  }).click();
}
