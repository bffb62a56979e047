import { formatSeconds } from '../../report/text/format.ts';
import type { OpenRun } from '../app/open-run.ts';
import type { Store } from '../app/store.ts';
import { findRowAt } from '../model/moment.ts';
import {
  chooseOpening,
  groupIntoPanels,
  type Opening,
  type OpeningStep,
} from '../model/opening.ts';
import { listPastFaults } from '../model/stated-cause.ts';
import type { Figure } from '../pictures/live-picture.ts';
import { byId, escapeControls, h, replace } from './dom.ts';
import { findCursorAfter } from '../model/cursor.ts';

const PICTURE_HEIGHT_PX = 500;
const REQUIRED_LEGEND = '* No check fails without this fault, operation or received message.';

/** Mounts the opening picture. A comparison has none, because its headline describes two runs. */
export function mountPicture(store: Store, isComparison: boolean): void {
  const element = byId('opening');
  let run: OpenRun | null = null;
  let opening: Opening | null = null;
  let drawnWidthPx = 0;
  const draw = (): void => {
    // The width is 0 while the page is hidden.
    if (opening === null || [0, drawnWidthPx].includes(element.clientWidth)) return;
    drawnWidthPx = element.clientWidth;
    const figure = opening.picture?.figure;
    if (figure === undefined) showFrame(element, store, opening);
    else showPanels(element, store, figure, opening.steps);
    if (opening.steps.some(({ isRequired }) => isRequired))
      element.append(h('p', { class: 'count' }, REQUIRED_LEGEND));
    element.append(...renderFaults(store));
  };
  store.listen(() => {
    if (store.current !== run) {
      run = store.current;
      opening = isComparison ? null : chooseOpening(run);
      drawnWidthPx = 0;
      element.hidden = opening === null;
      element.setAttribute('aria-label', opening?.picture?.label ?? 'Steps');
      replace(element);
      byId('main').classList.toggle('has-picture', opening !== null);
    }
    // Reading the width forces a layout, which would slow down playback.
    if (drawnWidthPx === 0) draw();
  });
  // Drawing changes the height, which is an error inside the observer's callback.
  new ResizeObserver(() => requestAnimationFrame(draw)).observe(element);
}

function showPanels(
  element: HTMLElement,
  store: Store,
  figure: Figure,
  steps: readonly OpeningStep[],
): void {
  const groups = groupIntoPanels(store.current.model, steps);
  const panels = groups.map((group) =>
    h(
      'li',
      {},
      ...group.map((step) =>
        renderStep(step, () => {
          showInTimeline(store, step.row);
        }),
      ),
    ),
  );
  const grid = h('ol', { class: 'opening-panels' }, ...panels);
  grid.style.setProperty('--panel', `${figure.measurePanelPx()}px`);
  replace(element, grid);
  for (const [index, panel] of panels.entries())
    panel.prepend(figure.drawPanel(groups[index]!.at(-1)!.row, panel.clientWidth));
  // Steps that change nothing visible share a panel.
  for (const panel of panels) {
    const [drawing, ...captions] = panel.children;
    const previous = panel.previousElementSibling;
    if (previous?.firstChild?.isEqualNode(drawing!) !== true) continue;
    previous.append(...captions);
    panel.remove();
  }
  element.append(figure.drawLegend(grid));
}

/** Shows the picture at one step, beside buttons that move it to the others. */
function showFrame(
  element: HTMLElement,
  store: Store,
  { picture, steps, first = steps.at(-1) }: Opening,
): void {
  const { model } = store.current;
  const host = h('div', { class: 'opening-frame' });
  const drawAt = (timeUs: number, step?: OpeningStep): void => {
    for (const [index, button] of buttons.entries())
      button.setAttribute('aria-current', String(steps[index] === step));
    const cursor = findCursorAfter(model, step ?? { timeUs });
    picture?.draw(host, {
      ...cursor,
      stepsUs: steps.map((other) => other.timeUs),
      actors: (step?.nodes ?? []).map((name) => model.names.indexOf(name)),
      widthPx: host.clientWidth,
      heightPx: PICTURE_HEIGHT_PX,
      selectedNode: null,
      select: (node) => {
        showInTimeline(store, model.data.rows.node.lastIndexOf(node, cursor.row));
      },
      seek: (toUs) => {
        store.moveTo(findRowAt(model, toUs));
        drawAt(toUs);
      },
    });
  };
  const buttons = steps.map((step) =>
    renderStep(step, () => {
      store.moveTo(step.row);
      drawAt(step.timeUs, step);
    }),
  );
  const list = h('ol', { 'aria-label': 'Steps' }, ...buttons.map((button) => h('li', {}, button)));
  replace(
    element,
    h('div', { class: 'opening-steps' }, picture !== undefined && host, steps.length > 0 && list),
  );
  drawAt(first?.timeUs ?? model.endUs, first);
}

function renderFaults(store: Store): HTMLElement[] {
  const buttons = listPastFaults(store.current.model.data.head).map(
    ({ startRow, startUs, action }) =>
      renderStep({ kind: 'fault', timeUs: startUs!, text: action }, () => {
        showInTimeline(store, startRow);
      }),
  );
  const title = h('summary', {}, `Faults in the causal past of the violation: ${buttons.length}`);
  return buttons.length === 0 ? [] : [h('details', {}, title, ...buttons)];
}

function renderStep(
  { kind, timeUs, text, isDeciding, isRequired }: Omit<OpeningStep, 'row' | 'nodes'>,
  onclick: () => void,
): HTMLElement {
  const sign = { event: '', fault: '⚡ ', violation: '✗ ' }[kind];
  return h(
    'button',
    {
      type: 'button',
      class: isDeciding === true ? 'opening-step deciding-step' : 'opening-step',
      'data-kind': kind,
      onclick,
    },
    h('span', {}, formatSeconds(timeUs)),
    ` ${isRequired === true ? '* ' : ''}${sign}${escapeControls(text)}`,
  );
}

function showInTimeline(store: Store, row: number): void {
  store.moveTo(row);
  byId('picture').scrollIntoView({ block: 'nearest' });
  byId('space-time').focus({ preventScroll: true });
}
