import { escapePattern } from '../../util/index.ts';
import type { RunHead } from '../../report/html/report-data.ts';
import type { FailureStory, StoryStep } from '../../scenario/index.ts';
import { excerpt, shortenIds } from '../../report/text/excerpt.ts';
import { listOrigins } from '../../report/text/source-lines.ts';
import type { Store } from '../app/store.ts';
import { buildHeadline } from '../model/headline.ts';
import { getCause } from '../model/stated-cause.ts';
import { byId, escapeControls, h, replace } from './dom.ts';
import { renderExperiment } from './experiment-view.ts';

const MAX_REQUEST_LENGTH = 60;
const MAX_WIDE_LENGTH = 108;
const MAX_RESULT_LENGTH = 56;
const MARKS: Partial<Record<StoryStep['kind'], string>> = { fault: '!', process: '●' };

/**
 * Mounts the story of a service failure above the other views: what happened, why, and a sequence
 * diagram whose rows lead to the space-time diagram. A failed experiment takes the same place.
 */
export function mountStory(store: Store, isComparison: boolean): void {
  const element = byId('story');
  let shown: unknown = null;
  store.listen(() => {
    if (store.current === shown) return;
    shown = store.current;
    const { head } = store.current.model.data;
    const parts = isComparison ? [] : renderOpening(store, head);
    element.hidden = parts.length === 0;
    replace(element, ...parts);
  });
}

function renderOpening(store: Store, head: RunHead): (HTMLElement | false)[] {
  if (head.story !== undefined) return renderStory(store, head, head.story);
  if (head.experiment === undefined) return [];
  const renderWhy = (text: string): HTMLElement =>
    h('p', { class: 'why' }, ...renderSentence(text, []));
  return [
    h('h2', { 'data-testid': 'story-headline' }, escapeControls(buildHeadline(head).summary)),
    head.cause !== undefined && renderWhy(head.cause.sentence),
    renderExperiment(head.experiment, (event) => {
      showInTimeline(store, { row: store.current.model.findSendRow(event), event });
    }),
    ...head.experiment.advice.map(renderWhy),
  ];
}

function renderStory(store: Store, head: RunHead, story: FailureStory): (HTMLElement | false)[] {
  const { headline, error, why, values, participants, steps, sources, evidence } = story;
  const [title = '', ...message] = headline.split(/\r?\n/);
  const details = [...message, ...error];
  const cause = getCause(head);
  const unused = sources.filter(({ site }) =>
    steps.every((step) => !listOrigins(step).flat().includes(site)),
  );
  const names = participants.map((name) => h('span', { title: name }, escapeControls(name)));
  const diagram = h(
    'div',
    { class: 'sequence' },
    h(
      'div',
      { class: 'step names', 'aria-hidden': 'true' },
      h('span', {}),
      h('span', { class: 'lanes' }, ...names),
      h('span', { class: 'hint' }, 'Select a row to see it in the timeline.'),
    ),
    h('ol', {}, ...steps.map((step) => h('li', {}, renderStep(store, story, step)))),
  );
  diagram.style.setProperty('--lanes', String(participants.length));
  return [
    h('h2', { 'data-testid': 'story-headline' }, escapeControls(title)),
    details.length > 0 && h('pre', { tabindex: 0 }, escapeControls(details.join('\n').trim())),
    ...unused.map(({ site, text }) =>
      h(
        'p',
        { class: 'origin' },
        h('span', {}, escapeControls(site)),
        ' ',
        h('code', {}, escapeControls(text)),
      ),
    ),
    ...why.map((text) => h('p', { class: 'why' }, ...renderSentence(text, values))),
    cause !== null &&
      cause.faults.length > 0 &&
      h('p', { class: 'proof' }, escapeControls(cause.sentence)),
    diagram,
    evidence.length > 0 &&
      h('ul', { class: 'evidence' }, ...evidence.map((text) => h('li', {}, escapeControls(text)))),
  ];
}

function renderSentence(text: string, values: readonly string[]): (Node | string)[] {
  return text
    .split('`')
    .map((part, index) =>
      index % 2 === 0 ? escapeControls(part) : h('code', {}, ...highlight(part, values)),
    );
}

/** Marks the values that the story follows. */
function highlight(text: string, values: readonly string[]): (Node | string)[] {
  if (values.length === 0) return [escapeControls(text)];
  const patterns = [...values, ...values.map(shortenIds)].map(escapePattern);
  return text
    .split(new RegExp(`(?<![\\w-])(${patterns.join('|')})(?![\\w-])`))
    .map((part, index) =>
      index % 2 === 0 ? escapeControls(part) : h('mark', {}, escapeControls(part)),
    );
}

function renderStep(store: Store, story: FailureStory, step: StoryStep): HTMLElement {
  const { kind, timeUs, nodes, text, result, problem, operation, site, repeats } = step;
  const shorten = (part: string, length: number): (Node | string)[] =>
    highlight(excerpt(shortenIds(part), length, story.values), story.values);
  const isMessage = kind === 'call' || kind === 'request' || kind === 'response';
  const source = story.sources.find((one) => one.site === site);
  return h(
    'button',
    {
      type: 'button',
      class: `step ${kind} ${problem ?? ''}`,
      title: escapeControls(result === undefined ? text : `${text}\n→ ${result}`),
      onclick: () => {
        showInTimeline(store, step);
      },
    },
    h('span', { class: 'time' }, `${(timeUs / 1_000_000).toFixed(3)} s`),
    renderLanes(story, step, isMessage),
    h(
      'span',
      { class: 'text' },
      isMessage && h('span', { class: 'visually-hidden' }, `${nodes.join(' to ')}: `),
      kind === 'log' && h('span', { class: 'tag' }, `${nodes[0]!} logs`),
      step.request !== undefined && h('span', { class: 'tag' }, `${step.request}:`),
      operation !== undefined && h('span', { class: 'tag' }, `#${operation}`),
      h('bdi', {}, ...shorten(text, getTextLength(step))),
      result !== undefined &&
        h('bdi', { class: 'result' }, '→ ', ...shorten(result, MAX_RESULT_LENGTH)),
      repeats !== undefined &&
        h(
          'span',
          { class: 'tag' },
          `×${repeats.count} until ${(repeats.untilUs / 1_000_000).toFixed(3)} s`,
        ),
    ),
    source !== undefined &&
      h(
        'span',
        { class: 'site', title: escapeControls(`${source.site}\n${source.text}`) },
        h('span', {}, escapeControls(source.site)),
        h('code', {}, escapeControls(source.text)),
      ),
  );
}

/** A query wraps. Another message gets one line, which is longer without a source line beside it. */
function getTextLength({ kind, site, isQuery }: StoryStep): number {
  if (isQuery === true) return Infinity;
  if (kind === 'fault' || kind === 'process' || kind === 'log') return 2 * MAX_WIDE_LENGTH;
  return site === undefined ? MAX_WIDE_LENGTH : MAX_REQUEST_LENGTH;
}

function renderLanes(
  { participants }: FailureStory,
  { kind, nodes, down }: StoryStep,
  isMessage: boolean,
): HTMLElement {
  const [from = 0, to = from] = nodes.map((name) => participants.indexOf(name));
  const hasArrow = isMessage && from !== to;
  const lanes = participants.map((name) =>
    h(
      'span',
      { class: down.includes(name) ? 'lane down' : 'lane' },
      !hasArrow && nodes.includes(name) && h('i', {}, MARKS[kind] ?? ''),
    ),
  );
  const arrow = h('span', { class: `arrow ${to > from ? 'right' : 'left'}` });
  arrow.style.setProperty('--first', String(Math.min(from, to)));
  arrow.style.setProperty('--span', String(Math.abs(to - from)));
  return h('span', { class: 'lanes', 'aria-hidden': 'true' }, ...lanes, hasArrow && arrow);
}

function showInTimeline(store: Store, { row, event }: Pick<StoryStep, 'row' | 'event'>): void {
  const { model } = store.current;
  // The report of a very long run leaves rows out.
  store.moveTo(model.data.rows.event[row] === event ? row : model.rowOfEvent(event));
  store.expand();
  byId('picture').scrollIntoView({ block: 'start' });
  byId('space-time').focus({ preventScroll: true });
}
