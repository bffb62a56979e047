import type { Theme } from '../../app/theme.ts';
import { getLanguage, t } from '../../texts/translate.ts';
import { clip, escapeControls, h } from '../../view/dom.ts';
import { showShortcuts } from '../controls/shortcuts.ts';
import { button, toggle } from '../controls/widgets.ts';
import { formatRunLink } from '../link.ts';
import type { Workbench } from '../workbench.ts';

const MAX_ERROR_LENGTH = 1_000;

export function createTopBar(
  bench: Workbench,
  theme: Theme,
  switchLanguage: () => void,
): HTMLElement[] {
  const home = h('a', { href: `#lang=${getLanguage()}`, class: 'home', hidden: !bench.hasGuide });
  // The documentation site adds this element to its copy of the page.
  const site = document.querySelector('link[rel=help]')?.getAttribute('href') ?? null;
  const compare = h('a');
  const status = h('span', { role: 'status', class: 'gap', 'data-testid': 'status' });
  const error = h('pre', { role: 'alert', 'data-testid': 'error' });
  const tools = h(
    'span',
    { class: 'tools' },
    compare,
    toggle(bench, t('Full report'), 'hasReport'),
    button(t('Shortcuts'), showShortcuts.bind(null, bench)),
  );
  // Writing an unchanged text would make a screen reader repeat it.
  const write = (element: HTMLElement, text: string): void => {
    if (element.textContent !== text) element.textContent = text;
  };
  bench.listen(() => {
    const [scenario, other] = bench.scenarios;
    write(home, scenario === undefined ? t('splitbrain playground') : `← ${t('All lessons')}`);
    write(status, escapeControls(bench.status) || (bench.task === null ? '' : t('Running…')));
    write(error, escapeControls(clip(bench.error, MAX_ERROR_LENGTH)));
    tools.hidden = scenario === undefined;
    const baseline = other === undefined ? scenario?.document.baseline : undefined;
    compare.hidden = baseline === undefined || !('name' in scenario!.source);
    if (baseline === undefined || !('name' in scenario!.source)) return;
    compare.href = formatRunLink([baseline, scenario!.source.name]);
    write(compare, t('Compare with {name}', { name: baseline }));
  });
  const language = button(getLanguage() === 'en' ? '中文' : 'English', switchLanguage);
  return [
    home,
    status,
    tools,
    h('a', { href: site, hidden: site === null }, t('Documentation')),
    language,
    button(`◐ ${t('Theme')}`, theme.toggle.bind(theme)),
    error,
  ];
}
