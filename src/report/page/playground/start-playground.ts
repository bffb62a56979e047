// Overview: The playground of `splitbrain ui`. It adds a guide, an animation and controls to the
// report's page. `workbench.ts` holds its state. Each of the reader's actions becomes an entry of
// the scenario (`actions.ts`), which a web worker then runs again (`engine/`).

import type { Language, PlaygroundData } from '../../html/playground-data.ts';
import { Theme } from '../app/theme.ts';
import { byId, clip, escapeControls, h, replace } from '../view/dom.ts';
import { createMessageControls, createNodeControls } from './controls/fault-controls.ts';
import { createPlayback } from './controls/playback.ts';
import {
  createHistory,
  createRequestForm,
  createSearchControls,
} from './controls/scenario-controls.ts';
import { button } from './controls/widgets.ts';
import { embedReport } from './embedded-report.ts';
import { renderGuide } from './guide/guide.ts';
import { formatRunLink } from './link.ts';
import { createStages } from './stage/stages.ts';
import { Workbench } from './workbench.ts';

const MAX_ERROR_LENGTH = 1_000;

export function startPlayground(data: PlaygroundData): void {
  const bench = new Workbench(data.scenarios);
  const theme = new Theme();
  const guide = h('main', { id: 'guide' });
  const desk = h('section', { id: 'desk', 'aria-label': 'Playground', tabindex: -1, hidden: true });
  const translation = h('a');
  const showGuide = (language: Language): void => {
    if (guide.lang === language) return;
    guide.lang = language;
    replace(guide, ...renderGuide(data, language));
    Object.assign(
      translation,
      language === 'en'
        ? { href: '#lang=zh', text: '中文' }
        : { href: '#lang=en', text: 'English' },
    );
  };
  let guideScrollPx = 0;
  // This listener comes first, because a hidden stage cannot be measured.
  bench.listen(() => {
    const isOpen = bench.scenarios.length > 0;
    desk.classList.toggle('compared', bench.scenarios.length > 1);
    desk.inert = !isOpen;
    desk.setAttribute('aria-busy', String(bench.task !== null));
    // The guide does not flash up between two scenarios.
    if (isOpen === guide.hidden || (!isOpen && bench.task !== null)) return;
    if (isOpen) guideScrollPx = scrollY;
    guide.hidden = translation.hidden = isOpen;
    desk.hidden = !isOpen;
    desk.focus({ preventScroll: true });
    scrollTo(0, isOpen || bench.error !== '' ? 0 : guideScrollPx);
  });
  const controls = [
    createNodeControls,
    createMessageControls,
    createRequestForm,
    createSearchControls,
    createHistory,
  ];
  desk.append(
    createStages(bench),
    createPlayback(bench),
    h('div', { id: 'controls', class: 'box' }, ...controls.map((create) => create(bench))),
  );
  byId('loading').replaceWith(createTopBar(bench, translation, theme), guide, desk);
  // The playground's own bar is the banner of this page.
  byId('head').setAttribute('role', 'group');
  embedReport(bench, theme);
  const follow = (): void => {
    const asked =
      new URLSearchParams(location.hash.slice(1)).get('lang') ?? (guide.lang || navigator.language);
    showGuide(asked.startsWith('zh') ? 'zh' : 'en');
    bench.open(location.hash);
  };
  addEventListener('hashchange', follow);
  follow();
  // For browser tests and the console, like `window.__r`.
  Object.assign(window, { __playground: bench });
}

function createTopBar(bench: Workbench, translation: HTMLElement, theme: Theme): HTMLElement {
  const home = h('a', { href: '#', class: 'home' });
  const compare = h('a');
  const status = h('span', { role: 'status', class: 'gap', 'data-testid': 'status' });
  const error = h('pre', { role: 'alert', 'data-testid': 'error' });
  // Writing an unchanged text would make a screen reader repeat it.
  const write = (element: HTMLElement, text: string): void => {
    if (element.textContent !== text) element.textContent = text;
  };
  bench.listen(() => {
    const [scenario, other] = bench.scenarios;
    write(home, scenario === undefined ? 'splitbrain playground' : '← All scenarios');
    write(status, escapeControls(bench.status) || (bench.task === null ? '' : 'Running…'));
    write(error, escapeControls(clip(bench.error, MAX_ERROR_LENGTH)));
    const baseline = other === undefined ? scenario?.document.baseline : undefined;
    compare.hidden = baseline === undefined || !('name' in scenario!.source);
    if (baseline === undefined || !('name' in scenario!.source)) return;
    compare.href = formatRunLink([baseline, scenario!.source.name]);
    write(compare, `Compare with ${baseline}`);
  });
  return h(
    'header',
    { id: 'top' },
    home,
    compare,
    status,
    translation,
    button('◐ Theme', theme.toggle.bind(theme)),
    error,
  );
}
