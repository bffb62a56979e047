import { ScenarioSearch } from '../../../../search/index.ts';
import { groupBy } from '../../../../util/index.ts';
import type {
  GuideTopic,
  PlaygroundData,
  PlaygroundScenario,
} from '../../../html/playground-data.ts';
import { getLanguage, t, translate } from '../../texts/translate.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import { button } from '../controls/widgets.ts';
import { listStarters } from '../lesson/starters.ts';
import { formatLessonParts, formatRunLink } from '../link.ts';

/** Renders the start page: the claims by topic, a search, and a link to every scenario. */
export function renderGuide({ scenarios, guides }: PlaygroundData): HTMLElement[] {
  const language = getLanguage();
  const allClaims = guides[language].flatMap(({ claims }) => claims);
  const own = scenarios.filter(({ isOwn }) => isOwn);
  const families = groupBy(
    scenarios.filter(({ isOwn }) => !isOwn),
    ({ name }) => name.split('/')[0]!,
  );
  const renderClaims = (claims: GuideTopic['claims']): HTMLElement =>
    renderLinks(
      claims.map((claim) => [
        formatRunLink(claim.scenarios) + formatLessonParts(allClaims.indexOf(claim)),
        claim.text,
        claim.scenarios.join(' · '),
      ]),
    );
  const content = h(
    'div',
    {},
    ...(own.length === 0 ? [] : [h('h2', {}, t('Your scenarios')), renderScenarios(own)]),
    ...guides[language].flatMap(({ title, isSubtopic, claims }) => [
      h(isSubtopic ? 'h3' : 'h2', {}, title),
      renderClaims(claims),
    ]),
    h('h2', {}, `${t('All scenarios')} (${scenarios.length - own.length})`),
    ...[...families].flatMap(([family, members]) => [
      h('h3', {}, family),
      renderScenarios(members),
    ]),
  );
  const results = h('div', { hidden: true, 'data-testid': 'results' });
  const input = h('input', {
    type: 'search',
    placeholder: t('Search: stale read, RedLock, cache avalanche…'),
    'aria-label': t('Search: stale read, RedLock, cache avalanche…'),
    maxlength: 200,
  });
  let index: ScenarioSearch<PlaygroundScenario> | undefined;
  const search = (): void => {
    const query = input.value.trim().toLowerCase();
    results.hidden = query === '';
    content.hidden = query !== '';
    if (query === '') return;
    const found = (index ??= new ScenarioSearch(scenarios)).find(query);
    const claims = guides[language].flatMap(({ title, claims: all }) =>
      all.filter(({ text }) => `${title} ${text}`.toLowerCase().includes(query)),
    );
    const count = claims.length + found.length;
    replace(
      results,
      h(
        'h2',
        {},
        count === 0 ? t('No scenario matches. Try fewer words.') : `${t('Results')} (${count})`,
      ),
      renderClaims(claims),
      renderScenarios(found),
    );
  };
  input.oninput = search;
  const entries = [...content.querySelectorAll<HTMLElement>('h2, h3')].map((heading) => {
    const entry = button(heading.textContent, () => {
      input.value = '';
      search();
      heading.tabIndex = -1;
      heading.focus();
      heading.scrollIntoView();
    });
    entry.className = `link ${heading.localName}`;
    return entry;
  });
  const starters = [...listStarters()].map(([name, { title, hint }]) =>
    h(
      'a',
      { class: 'box', href: formatRunLink([name]) + formatLessonParts(-1) },
      h('b', {}, title),
      hint,
    ),
  );
  return [
    h(
      'div',
      {},
      h('h1', {}, t('Break a distributed protocol')),
      h(
        'p',
        { class: 'intro' },
        t(
          'Each claim below is a short lesson. Follow its steps, then take over: kill a node, split the network or change a setting. The checks stay on.',
        ),
      ),
      h('div', { class: 'starters' }, ...starters),
      input,
      results,
      content,
    ),
    h('nav', { 'aria-label': t('Topics') }, ...entries),
  ];
}

function renderScenarios(scenarios: readonly PlaygroundScenario[]): HTMLElement {
  return renderLinks(
    scenarios.map(({ name, title }) => [
      formatRunLink([name]) + formatLessonParts(-1),
      translate(title),
      name,
    ]),
  );
}

function renderLinks(
  links: readonly (readonly [href: string, text: string, detail: string])[],
): HTMLElement {
  return h(
    'ul',
    {},
    ...links.map(([href, text, detail]) =>
      h(
        'li',
        {},
        h(
          'a',
          { href },
          h('span', {}, escapeControls(text)),
          ' ',
          h('span', { class: 'count' }, escapeControls(detail)),
        ),
      ),
    ),
  );
}
