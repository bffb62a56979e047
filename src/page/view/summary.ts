import type { RunHead } from '../../report/html/report-data.ts';
import { describeLoss, describeTenure } from '../../report/text/primary-lines.ts';
import type { PrimaryHistory, PrimaryTimeline } from '../../report/trace/primary-timeline.ts';
import type { Store } from '../app/store.ts';
import { buildHeadline } from '../model/headline.ts';
import { getCause } from '../model/stated-cause.ts';
import { byId, h, replace, escapeControls } from './dom.ts';

const MAX_EVENTS_IN_ONE_COLUMN = 5;

/**
 * Mounts the summary, which contains the exact text that the command line prints for the run.
 * `difference` replaces the headline when two runs are compared.
 */
export function mountSummary(store: Store, difference?: string): void {
  const element = byId('summary-text');
  let shown: unknown = null;
  store.listen(() => {
    // A live report replaces the run under the same index.
    if (store.current === shown) return;
    shown = store.current;
    const { head } = store.current.model.data;
    element.textContent = head.text.join('\n');
    mountHeadline(store, head, difference);
  });
}

/** Mounts the headline, the cause, and the scenario's claim. */
function mountHeadline(store: Store, head: RunHead, difference?: string): void {
  const { status, summary } = buildHeadline(head);
  const headline = byId('headline');
  headline.className = status;
  headline.textContent = escapeControls(difference ?? summary);
  // The headline of a failure replaces the scenario's title. A story is complete without it.
  const title = byId('title');
  const opening = head.story ?? head.experiment;
  title.hidden =
    (difference ?? opening) !== undefined || ['', summary, head.scenario].includes(head.title);
  title.textContent = escapeControls(head.title);
  // Hide the cause when comparing runs, because it would read as the cause of their difference.
  const cause = difference === undefined ? getCause(head) : null;
  byId('cause').hidden = cause === null || head.experiment !== undefined;
  byId('cause').textContent = escapeControls(cause?.sentence ?? '');
  const claim = byId('claim');
  // The claim is about the scenario as it is written.
  claim.hidden = head.claim === '' || (head.overrides ?? []).length > 0;
  replace(
    claim,
    escapeControls(head.claim),
    head.source === ''
      ? null
      : h('span', { class: 'source' }, ` Source: ${escapeControls(head.source)}`),
  );
  // Only the text says why a run was inconclusive.
  byId('findings').classList.toggle('is-needed', status === 'unknown');
  mountKeyMetrics(head);
  mountKeyEvents(store, head);
  mountPrimaries(store, head.primaries);
  // Expand the details if the run did not pass, or if there is no claim that explains it. A story
  // already shows most of them.
  const { outcome } = head;
  (byId('findings') as HTMLDetailsElement).open =
    opening === undefined && (head.claim === '' || outcome !== 'passed');
}

/** Lists the metrics that the scenario requires, because they back its title. */
function mountKeyMetrics({ figures = [] }: RunHead): void {
  const required = figures.filter(({ isRequired }) => isRequired);
  const list = byId('key-metrics');
  list.hidden = required.length === 0;
  replace(
    list,
    ...required.map(({ name, value, sentence }) =>
      h('li', { title: escapeControls(sentence) }, `${escapeControls(name)} `, h('b', {}, value)),
    ),
  );
}

/** Lists the key events, numbered like their flags in the diagram. */
function mountKeyEvents(store: Store, { moments = [] }: RunHead): void {
  const list = byId('moments');
  list.hidden = moments.length === 0;
  list.classList.toggle('long', moments.length > MAX_EVENTS_IN_ONE_COLUMN);
  replace(
    list,
    ...moments.map(({ row, timeUs, text }) =>
      h(
        'li',
        {},
        h(
          'button',
          {
            type: 'button',
            onclick: () => {
              store.moveTo(row, -1);
            },
          },
          h('span', { class: 'time' }, `${(timeUs / 1_000_000).toFixed(3)} s`),
          ` ${escapeControls(text)}`,
        ),
      ),
    ),
  );
}

/** Shows who was primary when. Each node has a line, so a split brain shows as an overlap. */
function mountPrimaries(store: Store, timeline: PrimaryTimeline | undefined): void {
  const section = byId('primaries');
  section.hidden = timeline === undefined;
  if (timeline === undefined) return;
  const { histories, losses, endUs } = timeline;
  replace(
    section,
    ...histories.map((history) => renderHistory(store, history, endUs)),
    ...losses
      .slice(0, histories.length + 1)
      .map((loss) => h('p', { class: 'loss' }, escapeControls(describeLoss(loss, loss.atUs)))),
  );
}

function renderHistory(store: Store, { name, tenures }: PrimaryHistory, endUs: number): Node {
  const toPercent = (us: number): string => `${(100 * us) / Math.max(1, endUs)}%`;
  const nodes = [...new Set(tenures.map(({ node }) => node))];
  const renderBar = (tenure: PrimaryHistory['tenures'][number]): Node => {
    const text = describeTenure(tenure);
    const onclick = (): void => {
      store.moveTo(tenure.startRow, -1);
    };
    const bar = h('button', { type: 'button', title: text, onclick }, text);
    bar.style.left = toPercent(tenure.startUs);
    bar.style.width = toPercent((tenure.endUs ?? endUs) - tenure.startUs);
    return bar;
  };
  const lanes = nodes.map((node) =>
    h('div', { class: 'lane' }, ...tenures.filter((one) => one.node === node).map(renderBar)),
  );
  const label = h('span', {}, `Primary of ${escapeControls(name)}`);
  return h('div', { class: 'history' }, label, h('div', {}, ...lanes));
}
