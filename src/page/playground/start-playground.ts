// Overview: The playground of `splitbrain ui`. `workbench.ts` holds its state, `lesson/` derives
// the steps of a run, and `desk/` shows them. Each of the reader's actions becomes an entry of the
// scenario (`actions.ts`), which a web worker then runs again (`engine/`).

import type { Language, PlaygroundData } from '../../report/html/playground-data.ts';
import { Theme } from '../app/theme.ts';
import { getLanguage, setLanguage, t } from '../texts/translate.ts';
import { byId, h, replace } from '../view/dom.ts';
import { listenToShortcuts } from './controls/shortcuts.ts';
import { createDesk } from './desk/desk.ts';
import { createTopBar } from './desk/top-bar.ts';
import { embedReport } from './embedded-report.ts';
import { renderGuide } from './guide/guide.ts';
import { Workbench } from './workbench.ts';

export function startPlayground(data: PlaygroundData): void {
  const bench = new Workbench(data);
  const theme = new Theme();
  const top = h('header', { id: 'top' });
  const guide = h('main', { id: 'guide' });
  const desk = h('section', { id: 'desk', tabindex: -1, hidden: true });
  byId('loading').replaceWith(h('div', { id: 'screen' }, top, guide, desk), byId('flash'));
  // The playground's own bar is the banner of this page.
  byId('head').setAttribute('role', 'group');
  byId('page').lang = 'en';
  // This listener comes first, because a hidden picture cannot be measured.
  followLayout(bench, guide, desk);
  embedReport(bench, theme);
  listenToShortcuts(bench);
  const render = (language: Language): void => {
    setLanguage(language);
    document.documentElement.lang = guide.lang = language;
    desk.setAttribute('aria-label', t('Lesson'));
    bench.replaceViews(() => {
      replace(top, ...createTopBar(bench, theme, switchLanguage));
      replace(guide, ...renderGuide(data));
      replace(desk, ...createDesk(bench));
    });
  };
  const switchLanguage = (): void => {
    render(getLanguage() === 'en' ? 'zh' : 'en');
    const parts = new URLSearchParams(location.hash.slice(1));
    parts.set('lang', getLanguage());
    history.replaceState(null, '', `#${parts.toString()}`);
  };
  const follow = (): void => {
    const asked =
      new URLSearchParams(location.hash.slice(1)).get('lang') ?? (guide.lang || navigator.language);
    const language = asked.startsWith('zh') ? 'zh' : 'en';
    // An invalid link is reported at once, in this language.
    setLanguage(language);
    bench.open(location.hash);
    if (guide.lang !== language) render(language);
  };
  addEventListener('hashchange', follow);
  follow();
  // For browser tests and the console.
  Object.assign(window, { __playground: bench });
}

/** Shows either the guide or the desk. */
function followLayout(bench: Workbench, guide: HTMLElement, desk: HTMLElement): void {
  let guideScrollPx = 0;
  bench.listen(() => {
    const isOpen = bench.scenarios.length > 0;
    document.body.classList.toggle('presenting', isOpen && bench.isPresenting);
    desk.classList.toggle('controlled', bench.hasControls && !bench.isPresenting);
    desk.dataset['runs'] = String(bench.scenarios.length);
    desk.inert = !isOpen;
    desk.setAttribute('aria-busy', String(bench.task !== null));
    // The guide does not flash up between two scenarios.
    if (isOpen === guide.hidden || (!isOpen && bench.task !== null)) return;
    if (isOpen) guideScrollPx = scrollY;
    guide.hidden = isOpen;
    desk.hidden = !isOpen;
    desk.focus({ preventScroll: true });
    scrollTo(0, isOpen || bench.error !== '' ? 0 : guideScrollPx);
  });
}
