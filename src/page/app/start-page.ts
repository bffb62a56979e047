// Overview: The browser application of the HTML report. A single `Store` holds the view state and
// mirrors it in the URL hash, and each view subscribes to it and redraws at most once per frame.
// This file mounts the views, `keys.ts` defines the keyboard shortcuts, and `cursor-moves.ts`
// computes cursor moves.

import { PRINT } from '../../sim/index.ts';
import type { ReportData } from '../../report/html/report-data.ts';
import { t } from '../texts/translate.ts';
import { mountPicture } from '../view/opening.ts';
import { mountCampaign } from '../view/campaign-panel.ts';
import { mountCompare } from '../view/compare-panel.ts';
import { byId, mountLiveRegion } from '../view/dom.ts';
import { EventsTable } from '../view/events-table.ts';
import { mountFirstScreen } from '../view/first-screen.ts';
import { mountHeader } from '../view/header.ts';
import { mountHelp } from '../view/help.ts';
import { mountInspector } from '../view/inspector.ts';
import { mountLegend } from '../view/legend.ts';
import { LogsPanel } from '../view/logs-panel.ts';
import { MetricsPanel } from '../view/metrics-panel.ts';
import { mountOperations } from '../view/operations-panel.ts';
import { Overview } from '../view/overview.ts';
import { mountSchedule } from '../view/schedule-panel.ts';
import { updateStatusLine } from '../view/status-line.ts';
import { SpaceTime } from '../view/space-time.ts';
import { mountStates } from '../view/state-panel.ts';
import { mountStory } from '../view/story-view.ts';
import { mountSummary } from '../view/summary.ts';
import { mountTabs } from '../view/tabs.ts';
import { mountTransactions } from '../view/transactions-panel.ts';
import { PlaybackToolbar } from '../view/playback-toolbar.ts';
import { listenToKeys } from './keys.ts';
import type { Tab } from './state.ts';
import { Store } from './store.ts';
import { Theme } from './theme.ts';

const FLASH_MS = 4_000;
/** A standalone history has nothing for these. */
const RUN_TABS: readonly Tab[] = ['events', 'state', 'schedule'];

/** Shows a report, and keeps its view state in the URL. */
export function startPage(report: ReportData, openPlayground?: () => void): Store {
  document.title = report.title;
  const store = new Store(report.runs, location.hash);
  if (report.divergence !== null && !location.hash.includes('v='))
    store.set({ tab: 'compare', isExpanded: true });
  if (report.campaign !== null && !location.hash.includes('v=')) store.set({ tab: 'campaign' });
  syncWithHash(store);
  mountFirstScreen(store, (text) => void copyText(text));
  mountViews(report, store, new Theme(), openPlayground);
  byId('loading').remove();
  return store;
}

/** Mounts all views of a report. */
export function mountViews(
  report: ReportData,
  store: Store,
  theme: Theme,
  openPlayground?: () => void,
): void {
  const copy = (text: string): void => {
    void copyText(text);
  };
  const help = mountHelp();
  const actions = {
    openPlayground,
    help: help.open,
    closeHelp: help.close,
    copyReproduce: () => {
      copy(store.current.model.data.head.reproduce);
    },
    focusFilter: () => {
      table.focusFilter();
    },
    toggleTheme: () => {
      theme.toggle();
    },
  };
  // This comes first, because it decides whether the other views are visible.
  mountCampaign(report, store, copy);
  mountHeader(report, store, theme, actions);
  mountSummary(store, report.divergence?.summary);
  mountStory(store, report.divergence !== null);
  mountPicture(store, report.divergence !== null);
  mountLegend(store, theme);
  mountTabs(store, listEmptyTabs(report));
  new Overview(store, theme);
  const diagram = new SpaceTime(store, theme, 'space-time', updateStatusLine);
  new PlaybackToolbar(store);
  mountInspector(store);
  const table = new EventsTable(store);
  mountOperations(store);
  mountStates(store);
  const metrics = new MetricsPanel(store, theme);
  mountSchedule(store, copy);
  mountTransactions(store);
  mountCompare(report, store);
  new LogsPanel(store);
  mountLiveRegion(store);
  listenToKeys(store, actions);
  store.flush();
  byId('page').hidden = false;
  store.flush();
  // For browser tests and the console.
  Object.assign(window, { __report: { store, diagram, metrics } });
}

/** Returns the tabs to hide because the report has no data for them. */
function listEmptyTabs({ divergence, runs }: ReportData): Tab[] {
  const transactional = runs.some(({ head }) => head.transactions !== null);
  return [
    ...(divergence === null ? (['compare'] as const) : []),
    // The campaign is a page of its own, to which the header leads.
    'campaign',
    ...(runs.some(({ rows }) => rows.kind.includes(PRINT)) ? [] : (['logs'] as const)),
    ...(runs.every(({ head }) => head.protocol === '') ? RUN_TABS : []),
    ...(runs.some(({ head }) => head.eventLabels) ? (['metrics'] as const) : []),
    ...(transactional ? [] : (['transactions'] as const)),
  ];
}

const HASH_MS = 150;

/**
 * Mirrors the view state in the URL hash, and follows hash changes that the user makes. Only a move
 * between a campaign and its runs adds a history entry.
 */
function syncWithHash(store: Store): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastHash = store.hash();
  history.replaceState(null, '', lastHash);
  store.listen(({ tab }) => {
    clearTimeout(timer);
    if (lastHash.includes('v=campaign') !== (tab === 'campaign'))
      history.pushState(null, '', (lastHash = store.hash()));
    timer = setTimeout(() => {
      lastHash = store.hash();
      history.replaceState(null, '', lastHash);
    }, HASH_MS);
  });
  // `hashchange` comes a task later, when the timer may have overwritten the new hash.
  addEventListener('popstate', () => {
    if (location.hash === lastHash) return;
    lastHash = location.hash;
    store.follow(lastHash);
  });
}

/**
 * Copies text to the clipboard. A page opened from a file may lack permission, and then shows the
 * text instead.
 */
export async function copyText(text: string): Promise<void> {
  const status = byId('live');
  try {
    await navigator.clipboard.writeText(text);
    status.textContent = t('copied');
    flash(status.textContent);
  } catch {
    flash(text);
  }
}

/** Shows the text briefly and selects it, so that the user can copy it by hand. */
function flash(text: string): void {
  const element = byId('flash');
  element.textContent = text;
  element.hidden = false;
  getSelection()?.selectAllChildren(element);
  setTimeout(() => {
    element.hidden = true;
  }, FLASH_MS);
}
