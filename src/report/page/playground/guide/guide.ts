import { ScenarioSearch } from '../../../../search/index.ts';
import { groupBy } from '../../../../util/index.ts';
import type {
  GuideTopic,
  Language,
  PlaygroundData,
  PlaygroundScenario,
} from '../../../html/playground-data.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import { button } from '../controls/widgets.ts';
import { formatRunLink } from '../link.ts';
import { TEXTS } from './texts.ts';

/** Renders the start page: the claims by topic, a search, and a link to every scenario. */
export function renderGuide(
  { scenarios, guides }: PlaygroundData,
  language: Language,
): HTMLElement[] {
  const texts = TEXTS[language];
  const own = scenarios.filter(({ isOwn }) => isOwn);
  const families = groupBy(
    scenarios.filter(({ isOwn }) => !isOwn),
    ({ name }) => name.split('/')[0]!,
  );
  const renderClaims = (claims: GuideTopic['claims']): HTMLElement =>
    renderLinks(
      claims.map(({ text, scenarios: names }) => [
        names,
        text,
        names.length > 1 ? `${texts.compared}: ${names.join(' · ')}` : names[0]!,
      ]),
    );
  const content = h(
    'div',
    {},
    ...(own.length === 0 ? [] : [h('h2', {}, texts.own), renderScenarios(own)]),
    ...guides[language].flatMap(({ title, isSubtopic, claims }) => [
      h(isSubtopic ? 'h3' : 'h2', {}, title),
      renderClaims(claims),
    ]),
    h('h2', {}, `${texts.all} (${scenarios.length - own.length})`),
    ...[...families].flatMap(([family, members]) => [
      h('h3', {}, family),
      renderScenarios(members),
    ]),
  );
  const results = h('div', { hidden: true, 'data-testid': 'results' });
  const input = h('input', {
    type: 'search',
    placeholder: texts.search,
    'aria-label': texts.search,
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
      h('h2', {}, count === 0 ? texts.nothing : `${texts.results} (${count})`),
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
  const starters = Object.entries(texts.starters).map(([name, [title, hint]]) =>
    h('a', { class: 'box', href: formatRunLink([name]) }, h('b', {}, title!), hint!),
  );
  return [
    h(
      'div',
      {},
      h('h1', {}, texts.title),
      h('p', { class: 'intro' }, texts.intro),
      h('div', { class: 'starters' }, ...starters),
      input,
      results,
      content,
    ),
    h('nav', { 'aria-label': texts.topics }, ...entries),
  ];
}

function renderScenarios(scenarios: readonly PlaygroundScenario[]): HTMLElement {
  return renderLinks(scenarios.map(({ name, title }) => [[name], title, name]));
}

function renderLinks(
  links: readonly (readonly [names: readonly string[], text: string, detail: string])[],
): HTMLElement {
  return h(
    'ul',
    {},
    ...links.map(([names, text, detail]) =>
      h(
        'li',
        {},
        h(
          'a',
          { href: formatRunLink(names) },
          h('span', {}, escapeControls(text)),
          ' ',
          h('span', { class: 'count' }, escapeControls(detail)),
        ),
      ),
    ),
  );
}
