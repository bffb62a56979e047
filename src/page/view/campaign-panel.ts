import type { CampaignData, ReportData } from '../../report/html/report-data.ts';
import type { Store } from '../app/store.ts';
import { describeTotalEffect } from '../../report/text/describe-fault.ts';
import { formatCount } from '../../report/text/format.ts';
import { formatVerdict } from '../../report/text/verdict-text.ts';
import { byId, clip, h, replace, escapeControls } from './dom.ts';
import { renderSourceCoverage } from './source-coverage.ts';

const MAX_TEXT_LENGTH = 400;

/**
 * Mounts the first page of a campaign report: failures grouped by signature, fault statistics, and
 * missed coverage goals.
 */
export function mountCampaign(
  report: ReportData,
  store: Store,
  copy: (text: string) => void,
): void {
  const element = byId('panel-campaign');
  const { campaign } = report;
  if (campaign === null) return;
  element.setAttribute('role', 'main');
  store.listen(({ tab }, before) => {
    byId('page').classList.toggle('campaign', tab === 'campaign');
    if ((tab === 'campaign') !== (before.tab === 'campaign')) scrollTo(0, 0);
  });
  const { buckets, totals, lists } = campaign;
  const failures = formatCount(buckets.length, 'distinct failure');
  replace(
    element,
    h('h1', {}, buckets.length > 0 ? failures : `Campaign: ${formatVerdict(campaign.verdict)}`),
    h('p', {}, escapeControls(clip(campaign.scenarios.join(', '), MAX_TEXT_LENGTH))),
    h('p', { class: 'totals', 'data-testid': 'totals' }, totals),
    ...campaign.divergences.map((line) => h('p', { class: 'bad' }, escapeControls(line))),
    buckets.length > 0 &&
      h(
        'ol',
        { class: 'buckets' },
        ...buckets.map((bucket) => renderBucket(report, bucket, store, copy)),
      ),
    lists.length > 0 && h('pre', {}, escapeControls(lists.join('\n'))),
    ...campaign.text.map((line) => h('p', {}, ...renderQuoted(line))),
    campaign.hasExample && renderOpenButton(store, 0, 'Show a run'),
    h('h2', { class: 'statistics' }, 'What the runs covered'),
    h(
      'div',
      { class: 'columns' },
      renderNumberTable(
        'Faults and their effects',
        ['fault', 'scheduled', 'injected', 'effective', 'total effect'],
        campaign.faults.map(([kind, scheduled, injected, effective, effect]) => [
          kind,
          ...[scheduled, injected, effective].map(String),
          describeTotalEffect(kind, effect),
        ]),
        (row) => row[3] === '0',
      ),
      renderNumberTable(
        'Operations',
        ['operation', 'ok', 'failed', 'unknown', 'ok during faults'],
        campaign.operations.map((row) => row.map(String)),
        () => false,
      ),
      renderNumberTable(
        'Marks reached',
        ['mark', 'runs'],
        campaign.marks.map((row) => row.map(String)),
        (row) => row[1] === '0',
      ),
    ),
    campaign.missed.length === 0
      ? null
      : h(
          'section',
          {},
          h('h3', {}, 'Never reached'),
          h('ul', {}, ...campaign.missed.map((goal) => h('li', {}, escapeControls(goal)))),
        ),
    campaign.source !== undefined && renderSourceCoverage(campaign.source, copy),
  );
}

function renderBucket(
  { runs }: ReportData,
  bucket: CampaignData['buckets'][number],
  store: Store,
  copy: (text: string) => void,
): HTMLElement {
  const { run, name, sentence, scenario, seed, share, injected, reproduce } = bucket;
  const story = run === null ? undefined : runs[run]?.head.story;
  const headline = story?.headline.split(/\r?\n/)[0] ?? name;
  const reasons = story === undefined || story.why.length === 0 ? [sentence] : story.why;
  return h(
    'li',
    { class: 'bucket' },
    h(
      'div',
      { class: 'title' },
      h('h2', {}, `✗ ${escapeControls(clip(headline, MAX_TEXT_LENGTH))}`),
      h('span', { class: 'share' }, share),
      run !== null && renderOpenButton(store, run, 'Show this failure'),
    ),
    h('p', {}, ...renderQuoted(reasons.map((reason) => clip(reason, MAX_TEXT_LENGTH)).join(' '))),
    ...bucket.details.map((line) => h('p', {}, escapeControls(line))),
    bucket.shrunkFile !== undefined &&
      h('p', {}, ...renderQuoted(`The smallest failing run is in \`${bucket.shrunkFile}\`.`)),
    injected !== undefined &&
      story === undefined &&
      h('p', {}, ...renderQuoted(`Injected: ${injected}`)),
    h(
      'p',
      { class: 'count' },
      escapeControls(
        [scenario, `shortest run: seed ${seed}`, bucket.note]
          .filter((part) => part !== '')
          .join(' · '),
      ),
    ),
    h(
      'p',
      { class: 'command' },
      h('code', {}, escapeControls(reproduce)),
      h(
        'button',
        {
          class: 'small',
          'aria-label': 'Copy the command that reproduces this failure',
          onclick: () => {
            copy(reproduce);
          },
        },
        'Copy',
      ),
    ),
  );
}

function renderOpenButton(store: Store, run: number, label: string): HTMLElement {
  return h(
    'button',
    {
      onclick: () => {
        store.set({ run, tab: 'events' });
      },
    },
    label,
  );
}

/** Shows the parts between backticks as code. */
function renderQuoted(text: string): (HTMLElement | string)[] {
  return escapeControls(text)
    .split('`')
    .map((part, index) => (index % 2 === 0 ? part : h('code', {}, part)));
}

function renderNumberTable(
  title: string,
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  isIdle: (row: readonly string[]) => boolean,
): HTMLElement | null {
  if (rows.length === 0) return null;
  return h(
    'section',
    { tabindex: 0, 'aria-label': title },
    h('h3', {}, title),
    h(
      'table',
      {},
      h('thead', {}, h('tr', {}, ...heads.map((name) => h('th', { scope: 'col' }, name)))),
      h(
        'tbody',
        {},
        ...rows.map((row) =>
          h(
            'tr',
            { class: isIdle(row) ? 'idle' : '' },
            ...row.map((value, column) =>
              h('td', { class: column === 0 ? '' : 'number' }, escapeControls(value)),
            ),
          ),
        ),
      ),
    ),
  );
}
