import { describeLoss, describeTenure } from '../../text/primary-lines.ts';
import type { PrimaryHistory, PrimaryTimeline } from '../../trace/primary-timeline.ts';
import type { Store } from '../app/store.ts';
import { byId, escapeControls, h, replace } from './dom.ts';

/** Shows who was primary when. Each node has a line, so a split brain shows as an overlap. */
export function mountPrimaries(store: Store, timeline: PrimaryTimeline | undefined): void {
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
