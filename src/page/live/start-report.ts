// Overview: A report that embeds the simulator. It uses the playground's page and worker. This file
// shows the report, or one of its runs in the playground. `live-controls.ts` lets the user change the
// seed and disable faults, and `run-again.ts` has the worker's jobs for that.

import type { ReportData } from '../../report/html/report-data.ts';
import { startPage } from '../app/start-page.ts';
import type { Store } from '../app/store.ts';
import { formatDataLink } from '../playground/link.ts';
import { startPlayground } from '../playground/start-playground.ts';
import campaignStyle from '../style/campaign.css?inline';
import experimentStyle from '../style/experiment.css?inline';
import storyStyle from '../style/story.css?inline';
import { byId, h } from '../view/dom.ts';
import { mountLive } from './live-controls.ts';

/** The query `?playground=<index>` opens that run of the report in the playground. */
export function startReport(report: ReportData): void {
  const index = Number(new URLSearchParams(location.search).get('playground') ?? -1);
  const start = report.runs[index]?.head.playground;
  if (start !== undefined) {
    startPlayground({ scenarios: [], chapters: [], start: [start] });
    return;
  }
  document.head.append(h('style', {}, campaignStyle, experimentStyle, storyStyle));
  const store = startPage(report, () => {
    openPlayground(report, store).catch((error: unknown) => {
      byId('open-playground').replaceWith(h('span', { role: 'alert' }, (error as Error).message));
    });
  });
  mountLive(report, store);
}

/** A rerun is not in the file, so its scenario goes into the address. */
async function openPlayground({ runs }: ReportData, { state, current }: Store): Promise<void> {
  const { head } = current.model.data;
  const hash = head === runs[state.run]!.head ? '' : await formatDataLink([head.playground!], 0);
  location.assign(`?playground=${state.run}${hash}`);
}
