import type { Store } from './store.ts';
import { TABS } from './state.ts';
import {
  causeRow,
  effectRow,
  faultRow,
  nextEvent,
  nextFault,
  nextOfOperation,
  nextOnSameNode,
  nextViolation,
} from './moves.ts';
import { panned, zoomed } from './view-window.ts';

/** Keyboard actions that do not move the cursor. */
export interface KeyActions {
  readonly help: () => void;
  readonly closeHelp: () => boolean;
  readonly copyReproduce: () => void;
  readonly focusFilter: () => void;
  readonly toggleTheme: () => void;
}

interface Key {
  readonly keys: readonly string[];
  readonly shown: string;
  readonly what: string;
  readonly act: (store: Store, actions: KeyActions) => void;
}

const step =
  (move: (run: Store['current'], row: number) => number) =>
  (store: Store): void => {
    const row = move(store.current, store.state.cursor);
    if (row >= 0) store.moveTo(row);
  };

const zoom =
  (factor: number) =>
  (store: Store): void => {
    const { from, to, cursor, axis } = store.state;
    const line = store.current.axis(axis);
    const at = cursor >= 0 ? line.ofRow(cursor) : (from + to) / 2;
    const around = at >= from && at <= to ? at : (from + to) / 2;
    store.set(zoomed(from, to, around, factor, line.end));
  };

const pan =
  (part: number) =>
  (store: Store): void => {
    const { from, to, axis } = store.state;
    store.set(panned(from, to, (to - from) * part, store.current.axis(axis).end));
  };

/** All keyboard shortcuts, in the order that the help dialog lists them. */
export const KEYS: readonly Key[] = [
  {
    keys: ['ArrowRight'],
    shown: '→',
    what: 'next event',
    act: step((run, row) => nextEvent(run, row, 1)),
  },
  {
    keys: ['ArrowLeft'],
    shown: '←',
    what: 'previous event',
    act: step((run, row) => nextEvent(run, row, -1)),
  },
  {
    keys: ['Shift+ArrowRight'],
    shown: '⇧→',
    what: 'next event on this node',
    act: step((run, row) => nextOnSameNode(run, row, 1)),
  },
  {
    keys: ['Shift+ArrowLeft'],
    shown: '⇧←',
    what: 'previous event on this node',
    act: step((run, row) => nextOnSameNode(run, row, -1)),
  },
  {
    keys: ['c'],
    shown: 'c',
    what: 'go to the cause of this row',
    act: step(causeRow),
  },
  { keys: ['e'], shown: 'e', what: 'go to the first effect of this row', act: step(effectRow) },
  {
    keys: ['f'],
    shown: 'f',
    what: 'go to the proven cause, or else the nearest fault',
    act: step(faultRow),
  },
  {
    keys: ['['],
    shown: '[',
    what: 'previous fault start or end',
    act: step((run, row) => nextFault(run, row, -1)),
  },
  {
    keys: [']'],
    shown: ']',
    what: 'next fault start or end',
    act: step((run, row) => nextFault(run, row, 1)),
  },
  {
    keys: ['n'],
    shown: 'n',
    what: 'next violation',
    act: step((run, row) => nextViolation(run, row, 1)),
  },
  {
    keys: ['p'],
    shown: 'p',
    what: 'previous violation',
    act: step((run, row) => nextViolation(run, row, -1)),
  },
  {
    keys: ['s'],
    shown: 's',
    what: 'next state change',
    act: step((run, row) => run.states.nextChange(row, 1)),
  },
  {
    keys: ['Shift+S', 'S'],
    shown: '⇧s',
    what: 'previous state change',
    act: step((run, row) => run.states.nextChange(row, -1)),
  },
  {
    keys: ['o'],
    shown: 'o',
    what: 'next message of the selected operation',
    act: (store) => {
      step((run, row) => nextOfOperation(run, row, store.state.operation))(store);
    },
  },
  { keys: ['+', '='], shown: '+', what: 'zoom in', act: zoom(1 / 1.5) },
  { keys: ['-'], shown: '-', what: 'zoom out', act: zoom(1.5) },
  { keys: ['a'], shown: 'a', what: 'pan left', act: pan(-0.3) },
  { keys: ['d'], shown: 'd', what: 'pan right', act: pan(0.3) },
  {
    keys: ['0'],
    shown: '0',
    what: 'show the whole run',
    act: (store) => {
      store.set({ from: 0, to: store.current.axis(store.state.axis).end });
    },
  },
  {
    keys: ['x'],
    shown: 'x',
    what: 'switch axis: time, time with idle periods collapsed, event order',
    act: nextAxis,
  },
  {
    keys: ['m'],
    shown: 'm',
    what: 'show or hide repeated messages',
    act: (store) => {
      store.set({ repeats: !store.state.repeats });
    },
  },
  ...TABS.map((tab, index): Key => ({
    keys: [String(index + 1)],
    shown: String(index + 1),
    what: `open the ${tab} tab`,
    act: (store) => {
      store.set({ tab });
    },
  })),
  {
    keys: ['/'],
    shown: '/',
    what: 'filter the events',
    act: (_, actions) => {
      actions.focusFilter();
    },
  },
  {
    keys: ['y'],
    shown: 'y',
    what: 'copy the command that reproduces this run',
    act: (_, actions) => {
      actions.copyReproduce();
    },
  },
  {
    keys: ['t'],
    shown: 't',
    what: 'switch between light and dark theme',
    act: (_, actions) => {
      actions.toggleTheme();
    },
  },
  {
    keys: ['?'],
    shown: '?',
    what: 'show keyboard shortcuts',
    act: (_, actions) => {
      actions.help();
    },
  },
  {
    keys: ['Escape'],
    shown: 'Esc',
    what: 'close this dialog, or clear the selection',
    act: (store, actions) => {
      if (!actions.closeHelp()) store.set({ operation: -1, cursor: -1 });
    },
  },
];

/** Switches to the next axis mode and keeps the same time range in view. */
export function nextAxis(store: Store): void {
  const modes = ['time', 'folded', 'rank'] as const;
  const { axis, from, to } = store.state;
  const mode = modes[(modes.indexOf(axis) + 1) % modes.length]!;
  const [fromUs, toUs] = [
    store.current.axis(axis).timeAt(from),
    store.current.axis(axis).timeAt(to),
  ];
  const line = store.current.axis(mode);
  const [start, end] = [line.ofTime(Math.max(0, fromUs)), line.ofTime(Math.max(0, toUs))];
  store.set({ axis: mode, from: start, to: Math.max(end, start + 5) });
}

/** Handles keyboard shortcuts, except while the user types in a form field. */
export function listenToKeys(store: Store, actions: KeyActions): void {
  document.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const target = event.target as HTMLElement;
    const writes = target.matches('input, select, textarea, [contenteditable]');
    if (writes && event.key !== 'Escape') return;
    if (writes) target.blur();
    // Focused tabs and lists handle arrow keys themselves.
    if (target.closest('[data-handles-keys]') !== null && event.key.startsWith('Arrow')) return;
    const name = event.shiftKey && event.key.startsWith('Arrow') ? `Shift+${event.key}` : event.key;
    const key = KEYS.find(({ keys }) => keys.includes(name));
    if (key === undefined) return;
    event.preventDefault();
    key.act(store, actions);
  });
}
