// Overview: The live picture of a replicated store: the role, values and lag of each replica
// (`replica-model.ts`), above the results that the clients got over time.

import type { TimeBins } from '../../../report/text/series-peaks.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { toNodeLines, type Chart } from '../load/charts.ts';
import { findPeak } from '../load/draw-chart.ts';
import { findMax } from '../load/load-format.ts';
import { t } from '../../texts/translate.ts';
import { drawOperationBars } from '../history/operation-bars.ts';
import { listOperationsAt, MAX_BARS } from '../history/operations.ts';
import type { Frame, LivePicture, PictureInput } from '../live-picture.ts';
import { binNodes } from '../load/chart-catalogue.ts';
import { Surface } from '../load/parts.ts';
import { TimePlots } from '../load/time-plots.ts';
import { drawClientStrips, drawRequestLegend } from './client-strips.ts';
import { drawReplicaCards } from './replica-cards.ts';
import { listReplicaEvents } from './replica-events.ts';
import { LAG_SERIES, listWorkload } from './replica-model.ts';

const BIN_COUNT = 400;
const AXIS_PX = 20;
const LAG_CHART_PX = 100;

export function createReplicasPicture({ run, runs }: PictureInput): LivePicture | null {
  const { model } = run;
  const { head } = model.data;
  if (head.protocol !== 'replication') return null;
  const endUs = findMax(runs.map(findWorkloadEndUs));
  const bins = { fromUs: 0, stepUs: endUs / BIN_COUNT, count: BIN_COUNT };
  const charts = chartLag(run, runs, bins);
  const workload = listWorkload(run);
  const surface = new Surface();
  const fill = (root: HTMLElement, frame: Frame): void => {
    const operations = listOperationsAt(workload, frame);
    root.append(drawReplicaCards(run, operations, frame));
    if (operations.length <= MAX_BARS && workload.length <= 2 * MAX_BARS) {
      root.append(
        drawOperationBars(model, operations, frame, {
          widthPx: frame.widthPx,
          heightPx: frame.heightPx - root.offsetHeight,
        }),
      );
      return;
    }
    const plots = new TimePlots(model, bins, frame);
    root.append(drawRequestLegend(run, operations, frame));
    const heightPx = frame.heightPx - root.offsetHeight - AXIS_PX - charts.length * LAG_CHART_PX;
    root.append(...drawClientStrips(run, operations, plots, { ...frame, heightPx }));
    plots.appendCharts(root, charts, 0);
  };
  return {
    kind: 'state',
    label: t('Replicas'),
    events: listReplicaEvents(run, endUs).sort((a, b) => a.timeUs - b.timeUs),
    draw: (host, frame) => {
      surface.update(host, frame, [frame.timeUs, frame.row], (root) => {
        fill(root, frame);
      });
    },
  };
}

/** Includes the last responses, but not the reads after the recovery. */
function findWorkloadEndUs(run: OpenRun): number {
  const endUs = run.model.data.head.healUs ?? run.model.endUs;
  return Math.max(1, endUs, findMax(listWorkload(run).map(({ completeUs }) => completeUs)));
}

/** Returns no chart unless all compared runs measure the lag. */
function chartLag(run: OpenRun, runs: readonly OpenRun[], bins: TimeBins): Chart[] {
  const all = runs.map(({ model }) => toNodeLines(model, binNodes(model, LAG_SERIES, bins)));
  const axisMax = findMax(all.map(findPeak));
  if (axisMax === 0 || all.some((lines) => lines.length === 0)) return [];
  return [{ title: t('Lag in writes'), unit: 'count', lines: all[runs.indexOf(run)]!, axisMax }];
}
