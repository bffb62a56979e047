import { t } from '../../texts/translate.ts';
import { byId, h } from '../../view/dom.ts';
import type { Workbench } from '../workbench.ts';
import { button } from './widgets.ts';

type Shortcut = readonly [keys: readonly string[], description: string, act: () => void];

const KEY_NAMES: Readonly<Record<string, string>> = {
  ' ': 'Space',
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: 'Esc',
};

function listShortcuts(bench: Workbench): Shortcut[] {
  const { player } = bench;
  return [
    [['Space'], t('Play or pause'), bench.togglePlay.bind(bench)],
    [['→', 'PageDown'], t('Next step'), player.skip.bind(player, 1)],
    [['←', 'PageUp'], t('Previous step'), player.skip.bind(player, -1)],
    [['Shift+→'], t('Next event'), player.step.bind(player, 1)],
    [['Shift+←'], t('Previous event'), player.step.bind(player, -1)],
    [['Ctrl+Z'], t('Undo'), bench.undo.bind(bench)],
    [['P'], t('Present'), bench.set.bind(bench, { isPresenting: !bench.isPresenting })],
    [['Esc'], t('End the presentation'), bench.set.bind(bench, { isPresenting: false })],
    [['?'], t('Shortcuts'), showShortcuts.bind(null, bench)],
  ];
}

/** These shortcuts come before those of the report, unless the focus is inside the report. */
export function listenToShortcuts(bench: Workbench): void {
  // A button that the pointer has clicked gives up the focus, or Space would press it again.
  document.addEventListener('click', ({ detail }) => {
    if (
      detail > 0 &&
      document.activeElement?.matches(
        '#screen :is(button, [role=button], [type=checkbox], [type=range])',
      ) === true
    )
      byId('desk').focus({ preventScroll: true });
  });
  document.addEventListener('keydown', (event) => {
    const target = event.target as HTMLElement;
    const isTaken =
      target.closest(`input, select, dialog, #page${event.key === ' ' ? ', button' : ''}`) !== null;
    if (bench.scenarios.length === 0 || isTaken || event.altKey) return;
    const [, , act] = listShortcuts(bench).find(([keys]) => keys.includes(nameKey(event))) ?? [];
    if (act === undefined) return;
    event.preventDefault();
    act();
  });
}

function nameKey({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): string {
  const name = KEY_NAMES[key] ?? (key.length === 1 ? key.toUpperCase() : key);
  return `${ctrlKey || metaKey ? 'Ctrl+' : ''}${shiftKey && key.length > 1 ? 'Shift+' : ''}${name}`;
}

export function showShortcuts(bench: Workbench): void {
  const rows = listShortcuts(bench).flatMap(([keys, description]) => [
    h('dt', {}, h('kbd', {}, keys.join(', '))),
    h('dd', {}, description),
  ]);
  const dialog = h(
    'dialog',
    { 'aria-label': t('Shortcuts'), class: 'box' },
    h('h2', {}, t('Shortcuts')),
    h('dl', { class: 'keys' }, ...rows),
  );
  dialog.append(
    button(t('Close'), () => {
      dialog.close();
    }),
  );
  dialog.onclose = dialog.remove.bind(dialog);
  document.body.appendChild(dialog).showModal();
}
