import { formatSeconds } from '../../report/text/format.ts';
import type { OpenRun } from '../app/open-run.ts';
import type { Store } from '../app/store.ts';
import { findCursorAfter } from '../model/cursor.ts';
import { chooseFirstScreen, type FirstScreen } from '../model/first-screen.ts';
import { findRowAt } from '../model/moment.ts';
import type { OpeningStep } from '../model/opening.ts';
import { byId, escapeControls, h, replace } from './dom.ts';

const PICTURE_HEIGHT_PX = 400;

/** Mounts the picture of the deciding step and the command, and hides the rest until it is asked for. */
export function mountFirstScreen(store: Store, copy: (text: string) => void): void {
  const element = byId('deciding');
  const host = h('div', {});
  let run: OpenRun | null = null;
  let screen: FirstScreen | null = null;
  let drawnWidthPx = 0;
  const draw = (): void => {
    // The width is 0 while the picture is hidden.
    if (screen === null || [0, drawnWidthPx].includes(element.clientWidth)) return;
    drawnWidthPx = element.clientWidth;
    drawPicture(host, store, screen);
  };
  store.listen(({ isExpanded }) => {
    byId('page').classList.toggle('first-screen', !isExpanded);
    if (isExpanded) return;
    if (store.current !== run) {
      run = store.current;
      screen = chooseFirstScreen(run);
      drawnWidthPx = 0;
      element.hidden = screen === null;
      element.classList.toggle('has-picture', screen?.picture !== undefined);
      replace(host);
      replace(element, ...(screen?.steps ?? []).map(renderStep), host);
      mountNextActions(store, copy);
    }
    draw();
  });
  // Drawing changes the height, which is an error inside the observer's callback.
  new ResizeObserver(() => requestAnimationFrame(draw)).observe(element);
}

function renderStep({ kind, timeUs, text, isDeciding }: OpeningStep): HTMLElement {
  return h(
    'p',
    { class: isDeciding === true ? 'deciding-step' : 'context-step' },
    h('span', {}, `${isDeciding === true ? 'Deciding step, ' : ''}${formatSeconds(timeUs)}`),
    ` ${kind === 'fault' ? '⚡ ' : ''}${escapeControls(text)}`,
  );
}

function drawPicture(
  host: HTMLElement,
  store: Store,
  { picture, pictured, stepsUs }: FirstScreen,
): void {
  const { model } = store.current;
  const cursor = findCursorAfter(model, pictured ?? { timeUs: model.endUs });
  const showRow = (row: number): void => {
    store.moveTo(row);
    store.expand();
    byId('picture').scrollIntoView({ block: 'nearest' });
  };
  picture?.draw(host, {
    ...cursor,
    stepsUs,
    actors: (pictured?.nodes ?? []).map((name) => model.names.indexOf(name)),
    widthPx: host.clientWidth,
    heightPx: PICTURE_HEIGHT_PX,
    selectedNode: null,
    select: (node, _flight, row) => {
      showRow(row ?? model.data.rows.node.lastIndexOf(node, cursor.row));
    },
    seek: (toUs) => {
      showRow(findRowAt(model, toUs));
    },
  });
}

function mountNextActions(store: Store, copy: (text: string) => void): void {
  const { reproduce } = store.current.model.data.head;
  const copyCommand = (): void => {
    copy(reproduce);
  };
  const expand = (): void => {
    store.expand();
    // The button has gone, and the keyboard should continue in what it has revealed.
    byId('space-time').focus({ preventScroll: true });
  };
  replace(
    byId('next-actions'),
    reproduce !== '' && h('span', { class: 'fact' }, 'Reproduce'),
    reproduce !== '' && h('code', { 'data-testid': 'reproduce' }, escapeControls(reproduce)),
    reproduce !== '' && h('button', { onclick: copyCommand }, 'Copy'),
    h('span', { class: 'gap' }),
    h('button', { id: 'expand', onclick: expand }, 'Show all steps and the timeline'),
  );
}
