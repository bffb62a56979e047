import type { CampaignData, ReportData } from '../../html/report-data.ts';
import type { Store } from '../app/store.ts';
import { describeTotalEffect } from '../../text/describe-fault.ts';
import { formatFailureName, formatVerdict } from '../../text/verdict-text.ts';
import { displayName } from '../../../util/aliases.ts';
import { byId, h, replace, escapeControls } from './dom.ts';

/**
 * Mounts the Campaign tab: failures grouped by signature, fault statistics, and missed coverage
 * goals.
 */
export function mountCampaign(
  report: ReportData,
  store: Store,
  copy: (text: string) => void,
): void {
  const element = byId('panel-campaign');
  const { campaign } = report;
  if (campaign === null) {
    replace(
      element,
      h(
        'p',
        { class: 'empty' },
        'This report shows a single run. ',
        h('code', {}, 'splitbrain fuzz <scenario> --json > fuzz.json; splitbrain report fuzz.json'),
        ' writes a campaign report.',
      ),
    );
    return;
  }
  replace(
    element,
    h('h3', {}, `Campaign: ${formatVerdict(campaign.verdict)}`),
    h(
      'p',
      { class: 'totals', 'data-testid': 'totals' },
      `${campaign.seeds} runs: ${campaign.passed} passed, ${campaign.failed} failed, ${campaign.inconclusive} inconclusive`,
    ),
    ...campaign.text.map((line) => h('p', {}, escapeControls(line))),
    ...campaign.divergences.map((line) => h('p', { class: 'bad' }, escapeControls(line))),
    h(
      'table',
      { class: 'buckets' },
      h(
        'thead',
        {},
        h(
          'tr',
          {},
          ...['failure', 'scenario', 'runs', 'seed of shortest run', 'violation', 'run'].map(
            (name) => h('th', { scope: 'col' }, name),
          ),
        ),
      ),
      h('tbody', {}, ...campaign.buckets.map((bucket) => renderBucketRow(bucket, store, copy))),
    ),
    h(
      'div',
      { class: 'columns' },
      renderNumberTable(
        'Faults and their effects',
        ['fault', 'scheduled', 'injected', 'effective', 'total effect'],
        campaign.faults.map(([kind, scheduled, injected, effective, effect]) => [
          displayName(kind),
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
          h('h4', {}, 'Never reached'),
          h('ul', {}, ...campaign.missed.map((goal) => h('li', {}, escapeControls(goal)))),
        ),
  );
}

function renderBucketRow(
  bucket: CampaignData['buckets'][number],
  store: Store,
  copy: (text: string) => void,
): HTMLElement {
  const { run } = bucket;
  const open =
    run === null
      ? h('span', { class: 'count' }, bucket.note)
      : h(
          'button',
          {
            class: 'small',
            onclick: () => {
              store.set({ run, tab: 'events' });
            },
          },
          'show this run',
        );
  return h(
    'tr',
    {},
    h('td', {}, `✗ ${escapeControls(formatFailureName(bucket.signature, bucket.sentence))}`),
    h('td', {}, escapeControls(bucket.scenario)),
    h('td', { class: 'number' }, String(bucket.count)),
    h('td', { class: 'number' }, escapeControls(bucket.seed)),
    h('td', {}, escapeControls(bucket.sentence)),
    h(
      'td',
      {},
      open,
      h(
        'button',
        {
          class: 'small',
          title: bucket.reproduce,
          onclick: () => {
            copy(bucket.reproduce);
          },
        },
        'copy',
      ),
    ),
  );
}

function renderNumberTable(
  title: string,
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  isIdle: (row: readonly string[]) => boolean,
): HTMLElement {
  return h(
    'section',
    {},
    h('h4', {}, title),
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
