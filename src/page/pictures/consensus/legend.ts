import { svg } from '../svg.ts';
import { t, translate } from '../../texts/translate.ts';
import { h } from '../../view/dom.ts';
import { drawBox } from './shapes.ts';
import type { Vocabulary } from './vocabulary.ts';

/** A narrow picture has room for only the first items. */
const MAX_NARROW_ITEMS = 4;

/** Explains only the shapes that the picture contains. */
export function renderLegend(
  vocabulary: Vocabulary,
  picture: Element,
  isWide: boolean,
): HTMLElement {
  const drawEntry = (classes: string): SVGElement => drawBox(1, 1, 14, 12, classes);
  const committed = translate(vocabulary.committed);
  const items: readonly (readonly [SVGElement, string])[] = [
    [drawEntry('log-committed hue-1'), committed],
    [drawEntry('log-pending hue-1'), t('only stored')],
    [drawEntry('log-lost log-empty'), t('{committed} entry is missing', { committed })],
    [drawEntry('log-conflict log-empty'), t('conflicts with the leader')],
    [drawEntry('log-subject'), t('the entry in question')],
    [drawBox(1, 6, 14, 3, 'log-applied'), t('applied')],
    [svg('path', { class: 'countdown', d: 'M8 2a5 5 0 1 1 -5 5' }), t('election timer')],
    [svg('path', { class: 'next-index', d: 'M5 14V1l7 3l-7 3' }), 'nextIndex'],
    [svg('path', { class: 'served', d: 'M4 3v8M8 3v8M12 3v8' }), t('successful requests')],
    [svg('g', { class: 'log-retry' }), t('a retry must not be executed again')],
    [drawEntry('log-compacted'), t('in a snapshot')],
    [drawEntry('region region-0'), t('one side of a partition')],
  ];
  const shown = items.filter(
    ([shape]) => picture.querySelector(`.${shape.classList[0]!}`) !== null,
  );
  return h(
    'p',
    {},
    isWide && h('span', {}, t('An entry shows its {term}.', { term: translate(vocabulary.term) })),
    ...shown
      .slice(0, isWide ? undefined : MAX_NARROW_ITEMS)
      .map(([shape, text]) =>
        h('span', {}, svg('svg', { width: 16, height: 14, 'aria-hidden': 'true' }, shape), text),
      ),
  );
}
