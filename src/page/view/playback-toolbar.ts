import { formatCount } from '../../report/text/format.ts';
import type { Store } from '../app/store.ts';
import { KEYS, cycleAxis } from '../app/keys.ts';
import { nextEvent, nextFault, nextViolation } from '../app/cursor-moves.ts';
import { byId, h, replace } from './dom.ts';

const SVG = 'http://www.w3.org/2000/svg';

/** Icon paths on a 16x16 grid. SVG is used because the user's fonts may lack these symbols. */
const PATHS = {
  play: 'M4 2 L13 8 L4 14 Z',
  pause: 'M3 2 H7 V14 H3 Z M9 2 H13 V14 H9 Z',
  back: 'M10 2 V14 L2 8 Z M12 2 H14 V14 H12 Z',
  forward: 'M2 2 H4 V14 H2 Z M6 2 L14 8 L6 14 Z',
  backFar: 'M1 2 H3 V14 H1 Z M9 2 V14 L3 8 Z M15 2 V14 L9 8 Z',
  forwardFar: 'M1 2 L7 8 L1 14 Z M7 2 L13 8 L7 14 Z M13 2 H15 V14 H13 Z',
  faultBack: 'M5 4 V12 L0 8 Z M12 1 L7 9 H10 L9 15 L15 6 H12 L13 1 Z',
  faultForward: 'M11 4 L16 8 L11 12 Z M6 1 L1 9 H4 L3 15 L9 6 H6 L7 1 Z',
} as const;

type IconName = keyof typeof PATHS;

const PLAY_MS = 120;

/** The playback toolbar: step buttons, an event slider, the cursor position, and zoom controls. */
export class PlaybackToolbar {
  readonly #store: Store;
  readonly #slider: HTMLInputElement;
  readonly #position: HTMLElement;
  readonly #axis: HTMLButtonElement;
  readonly #repeats: HTMLButtonElement;
  #playing: ReturnType<typeof setInterval> | null = null;

  constructor(store: Store) {
    this.#store = store;
    this.#slider = h('input', {
      type: 'range',
      id: 'slider',
      min: 0,
      step: 1,
      'aria-label': 'Selected event',
      oninput: () => {
        const row = store.current.model.rowOfEvent(Number(this.#slider.value));
        if (row >= 0) store.moveTo(row);
      },
    });
    this.#position = h('output', { id: 'place', 'data-testid': 'place' });
    this.#axis = h('button', {
      id: 'axis',
      title: 'Switch axis (x)',
      onclick: () => {
        cycleAxis(store);
      },
    });
    this.#repeats = h('button', {
      id: 'repeats',
      title: 'Show or hide heartbeats, retries and polls (m)',
      onclick: () => {
        store.set({ repeats: !store.state.repeats });
      },
    });
    const button = (sign: IconName, title: string, move: () => number): HTMLElement =>
      h(
        'button',
        {
          title,
          'aria-label': title,
          onclick: () => {
            const row = move();
            if (row >= 0) store.moveTo(row);
          },
        },
        createIcon(sign),
      );
    const cursor = (): number => store.state.cursor;
    const play = h(
      'button',
      {
        id: 'play',
        title: 'Play',
        'aria-label': 'Play',
        onclick: () => {
          this.#toggle(play);
        },
      },
      createIcon('play'),
    );
    replace(
      byId('transport'),
      button('backFar', 'Previous violation (p)', () => nextViolation(store.current, cursor(), -1)),
      button('back', 'Previous event (←)', () => nextEvent(store.current, cursor(), -1)),
      play,
      button('forward', 'Next event (→)', () => nextEvent(store.current, cursor(), 1)),
      button('forwardFar', 'Next violation (n)', () => nextViolation(store.current, cursor(), 1)),
      button('faultBack', 'Previous fault start or end ([)', () =>
        nextFault(store.current, cursor(), -1),
      ),
      button('faultForward', 'Next fault start or end (])', () =>
        nextFault(store.current, cursor(), 1),
      ),
      this.#slider,
      this.#position,
      this.#axis,
      this.#repeats,
      createZoomButton('−', 'Zoom out (-)', '-', store),
      createZoomButton('+', 'Zoom in (+)', '+', store),
      createZoomButton('Whole run', 'Show the whole run (0)', '0', store),
    );
    store.listen(() => {
      this.#update();
    });
  }

  #update(): void {
    const { model } = this.#store.current;
    const { cursor, axis, repeats } = this.#store.state;
    const { event } = model.data.rows;
    this.#slider.max = String(Math.max(1, model.data.head.events));
    this.#slider.min = '1';
    this.#slider.disabled = model.count === 0;
    byId('transport').classList.toggle('zoom-only', model.count === 0);
    this.#repeats.hidden = !this.#store.current.hasRepeats;
    this.#repeats.textContent = repeats ? 'hide repeats' : 'show repeats';
    this.#axis.textContent = {
      time: 'axis: time',
      folded: 'axis: time, idle collapsed',
      rank: 'axis: event order',
    }[axis];
    if (cursor < 0) {
      this.#slider.value = '1';
      this.#position.textContent = `${formatCount(model.data.head.events, 'event')}, none selected`;
      return;
    }
    this.#slider.value = String(event[cursor]!);
    this.#slider.setAttribute(
      'aria-valuetext',
      `event ${event[cursor]!} of ${model.data.head.events}`,
    );
    const time = (model.timeUs(cursor) / 1_000_000).toFixed(6);
    this.#position.textContent = `event ${event[cursor]!} / ${model.data.head.events}   t = ${time} s`;
  }

  #toggle(button: HTMLElement): void {
    if (this.#playing !== null) {
      clearInterval(this.#playing);
      this.#playing = null;
      replace(button, createIcon('play'));
      return;
    }
    // Do not autoplay for users who prefer reduced motion.
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    replace(button, createIcon('pause'));
    this.#playing = setInterval(() => {
      const row = nextEvent(this.#store.current, this.#store.state.cursor, 1);
      if (row < 0) this.#toggle(button);
      else this.#store.moveTo(row);
    }, PLAY_MS);
  }
}

function createZoomButton(text: string, title: string, key: string, store: Store): HTMLElement {
  const found = KEYS.find(({ keys }) => keys.includes(key))!;
  return h(
    'button',
    {
      class: 'zoom',
      title,
      'aria-label': title,
      onclick: () => {
        found.act(store, NO_ACTIONS);
      },
    },
    text,
  );
}

/** The zoom shortcuts do not call any of these actions. */
const NO_ACTIONS = {
  help: () => undefined,
  closeHelp: () => false,
  copyReproduce: () => undefined,
  focusFilter: () => undefined,
  toggleTheme: () => undefined,
};

/** Creates a decorative icon. The button that contains it must provide an accessible label. */
export function createIcon(name: IconName): SVGSVGElement {
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('viewBox', '0 0 16 16');
  svg.setAttribute('class', 'icon');
  svg.setAttribute('aria-hidden', 'true');
  const path = document.createElementNS(SVG, 'path');
  path.setAttribute('d', PATHS[name]);
  svg.append(path);
  return svg;
}
