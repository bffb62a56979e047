import { OKABE_ITO, readPalette } from '../draw/palette.ts';
import { OVERRUN } from '../draw/swimlanes.ts';
import { fillPattern, STATE_STYLES, type StateStyleName } from '../draw/state-styles.ts';
import type { Store } from '../app/store.ts';
import type { Theme } from '../app/theme.ts';
import { MAX_PLAIN_LANES } from '../model/lane-folds.ts';
import { byId, h, replace } from './dom.ts';
import { createSwatch, createStateSwatch } from './swatch.ts';

/** The buttons for more nodes than this are in a list that starts closed. */
const MAX_PLAIN_TOGGLES = 12;

/** Mounts the legend, which uses the protocol's role names and the diagram's drawing functions. */
export function mountLegend(store: Store, theme: Theme): void {
  const element = byId('legend');
  let shown: unknown = null;
  const render = (): void => {
    const { head } = store.current.model.data;
    const { message, past, future, drop } = readPalette(element);
    const roles = groupRolesByStyle(head.looks);
    replace(
      element,
      ...[...roles].map(([tone, roleNames]) =>
        renderItem(createStateSwatch(tone), roleNames.join(', ')),
      ),
      (head.overruns ?? []).length === 0
        ? null
        : renderItem(renderOverrunSwatch(), 'believes it holds a lock that it lost'),
      renderItem(renderArrow(message, []), 'message'),
      renderItem(renderArrow(past, []), 'happened before the selected event'),
      renderItem(renderArrow(future, [5, 3]), 'happened after it'),
      renderItem(renderArrow(drop, [], true), 'dropped'),
      renderItem(renderBox(OKABE_ITO.green), 'ok'),
      renderItem(renderBox('#8a8a8a', true), 'failed'),
      renderItem(renderBox(OKABE_ITO.yellow, false, true), 'unknown outcome'),
      head.culprit === null
        ? null
        : renderItem(renderBox(OKABE_ITO.vermillion), 'violating operation'),
      ...renderLaneControls(store, element.querySelector('details')?.open === true),
    );
  };
  store.listen((state, before) => {
    if (
      shown === store.current &&
      state.hidden === before.hidden &&
      state.unfolded === before.unfolded
    )
      return;
    shown = store.current;
    render();
  });
  theme.listen(render);
}

function groupRolesByStyle(
  looks: readonly { readonly tone: StateStyleName; readonly role: string }[],
): Map<StateStyleName, string[]> {
  const found = new Map<StateStyleName, string[]>();
  for (const tone of Object.keys(STATE_STYLES) as StateStyleName[]) {
    const roleNames = [
      ...new Set(looks.filter((look) => look.tone === tone).map(({ role }) => role)),
    ].filter((roleName) => roleName !== 'up');
    if (roleNames.length > 0) found.set(tone, roleNames);
  }
  return found;
}

function renderItem(picture: HTMLElement, text: string): HTMLElement {
  return h('span', { class: 'legend-item' }, picture, text);
}

function renderArrow(color: string, dash: number[], cross = false): HTMLElement {
  return createSwatch(26, 12, (context) => {
    context.strokeStyle = color;
    context.lineWidth = 1.4;
    context.setLineDash(dash);
    context.beginPath();
    context.moveTo(1, 10);
    context.lineTo(22, 3);
    context.stroke();
    context.setLineDash([]);
    if (!cross) return;
    context.beginPath();
    context.moveTo(18, 0);
    context.lineTo(25, 7);
    context.moveTo(25, 0);
    context.lineTo(18, 7);
    context.stroke();
  });
}

function renderOverrunSwatch(): HTMLElement {
  return createSwatch(22, 12, (context) => {
    fillPattern(context, OVERRUN, 0, 3, 22, 6);
  });
}

function renderBox(color: string, strike = false, dashed = false): HTMLElement {
  return createSwatch(22, 12, (context) => {
    context.globalAlpha = 0.35;
    context.fillStyle = color;
    context.fillRect(0, 0, 22, 12);
    context.globalAlpha = 1;
    context.strokeStyle = color === OKABE_ITO.yellow ? '#8a7d00' : color;
    if (dashed) context.setLineDash([4, 3]);
    context.strokeRect(0.5, 0.5, 21, 11);
    if (!strike) return;
    context.beginPath();
    context.moveTo(0, 12);
    context.lineTo(12, 0);
    context.stroke();
  });
}

function renderLaneControls(store: Store, isListOpen: boolean): HTMLElement[] {
  const { names } = store.current.model;
  const toggles = names.map((name, node) => renderNodeToggle(store, name, node));
  if (names.length <= MAX_PLAIN_LANES) return toggles;
  const { unfolded } = store.state;
  const fold = h(
    'button',
    {
      class: 'small node-toggle',
      'aria-pressed': String(!unfolded),
      title: 'Idle nodes and nodes that are alike can share a lane (u)',
      onclick: () => {
        store.set({ unfolded: !unfolded });
      },
    },
    'fold lanes',
  );
  if (names.length <= MAX_PLAIN_TOGGLES) return [...toggles, fold];
  const summary = h('summary', {}, `Show or hide the ${names.length} nodes`);
  return [fold, h('details', { open: isListOpen }, summary, ...toggles)];
}

function renderNodeToggle(store: Store, name: string, node: number): HTMLElement {
  const shown = !store.state.hidden.has(node);
  return h(
    'button',
    {
      class: 'small node-toggle',
      'aria-pressed': String(shown),
      title: shown ? `Hide ${name}` : `Show ${name}`,
      onclick: () => {
        const hidden = new Set(store.state.hidden);
        if (shown) hidden.add(node);
        else hidden.delete(node);
        if (hidden.size < store.current.model.names.length) store.set({ hidden });
      },
    },
    name,
  );
}
