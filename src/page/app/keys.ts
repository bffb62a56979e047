import type { Store } from './store.ts';
import { TABS } from './state.ts';
import {
  findCauseRow,
  findEffectRow,
  findFaultRow,
  nextEvent,
  nextFault,
  nextOfOperation,
  nextOnSameNode,
  nextViolation,
} from './cursor-moves.ts';
import { panRange, zoomRange } from './view-window.ts';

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
  readonly label: string;
  readonly description: string;
  readonly act: (store: Store, actions: KeyActions) => void;
}

const step =
  (move: (run: Store['current'], row: number) => number) =>
  (store: Store): void => {
    const row = move(store.current, store.state.cursor);
    if (row >= 0) store.moveTo(row);
  };

/** A standalone history has no events, so it steps through its operations. */
function stepEvent(store: Store, direction: 1 | -1): void {
  if (store.current.model.count === 0) store.moveToOperation(store.state.operation + direction);
  else step((run, row) => nextEvent(run, row, direction))(store);
}

const zoom =
  (factor: number) =>
  (store: Store): void => {
    const { from, to, cursor, axis } = store.state;
    const line = store.current.axis(axis);
    const at = cursor >= 0 ? line.ofRow(cursor) : (from + to) / 2;
    const around = at >= from && at <= to ? at : (from + to) / 2;
    store.set(zoomRange(from, to, around, factor, line.end));
  };

const pan =
  (part: number) =>
  (store: Store): void => {
    const { from, to, axis } = store.state;
    store.set(panRange(from, to, (to - from) * part, store.current.axis(axis).end));
  };

/** All keyboard shortcuts, in the order that the help dialog lists them. */
export const KEYS: readonly Key[] = [
  {
    keys: ['ArrowRight'],
    label: '→',
    description: 'next event',
    act: (store) => {
      stepEvent(store, 1);
    },
  },
  {
    keys: ['ArrowLeft'],
    label: '←',
    description: 'previous event',
    act: (store) => {
      stepEvent(store, -1);
    },
  },
  {
    keys: ['Shift+ArrowRight'],
    label: '⇧→',
    description: 'next event on this node',
    act: step((run, row) => nextOnSameNode(run, row, 1)),
  },
  {
    keys: ['Shift+ArrowLeft'],
    label: '⇧←',
    description: 'previous event on this node',
    act: step((run, row) => nextOnSameNode(run, row, -1)),
  },
  {
    keys: ['c'],
    label: 'c',
    description: 'go to the cause of this row',
    act: step(findCauseRow),
  },
  {
    keys: ['e'],
    label: 'e',
    description: 'go to the first effect of this row',
    act: step(findEffectRow),
  },
  {
    keys: ['f'],
    label: 'f',
    description: 'go to a fault that the violation needs, or else the one that led to the event',
    act: step(findFaultRow),
  },
  {
    keys: ['['],
    label: '[',
    description: 'previous fault start or end',
    act: step((run, row) => nextFault(run, row, -1)),
  },
  {
    keys: [']'],
    label: ']',
    description: 'next fault start or end',
    act: step((run, row) => nextFault(run, row, 1)),
  },
  {
    keys: ['n'],
    label: 'n',
    description: 'next violation',
    act: step((run, row) => nextViolation(run, row, 1)),
  },
  {
    keys: ['p'],
    label: 'p',
    description: 'previous violation',
    act: step((run, row) => nextViolation(run, row, -1)),
  },
  {
    keys: ['s'],
    label: 's',
    description: 'next state change',
    act: step((run, row) => run.states.nextChange(row, 1)),
  },
  {
    keys: ['Shift+S', 'S'],
    label: '⇧s',
    description: 'previous state change',
    act: step((run, row) => run.states.nextChange(row, -1)),
  },
  {
    keys: ['o'],
    label: 'o',
    description: 'next message of the selected operation',
    act: (store) => {
      step((run, row) => nextOfOperation(run, row, store.state.operation))(store);
    },
  },
  { keys: ['+', '='], label: '+', description: 'zoom in', act: zoom(1 / 1.5) },
  { keys: ['-'], label: '-', description: 'zoom out', act: zoom(1.5) },
  { keys: ['a'], label: 'a', description: 'pan left', act: pan(-0.3) },
  { keys: ['d'], label: 'd', description: 'pan right', act: pan(0.3) },
  {
    keys: ['0'],
    label: '0',
    description: 'show the whole run',
    act: (store) => {
      store.set({ from: 0, to: store.current.axis(store.state.axis).end });
    },
  },
  {
    keys: ['x'],
    label: 'x',
    description: 'switch axis: time, time with idle periods collapsed, event order',
    act: cycleAxis,
  },
  {
    keys: ['m'],
    label: 'm',
    description: 'show or hide repeated messages',
    act: (store) => {
      store.set({ repeats: !store.state.repeats });
    },
  },
  {
    keys: ['u'],
    label: 'u',
    description: 'unfold or fold lanes',
    act: (store) => {
      store.set({ unfolded: !store.state.unfolded });
    },
  },
  ...TABS.map((tab, index): Key => ({
    keys: [String(index + 1)],
    label: String(index + 1),
    description: `open the ${tab} tab`,
    act: (store) => {
      store.set({ tab });
    },
  })),
  {
    keys: ['/'],
    label: '/',
    description: 'filter the events',
    act: (_, actions) => {
      actions.focusFilter();
    },
  },
  {
    keys: ['y'],
    label: 'y',
    description: 'copy the command that reproduces this run',
    act: (_, actions) => {
      actions.copyReproduce();
    },
  },
  {
    keys: ['t'],
    label: 't',
    description: 'switch between light and dark theme',
    act: (_, actions) => {
      actions.toggleTheme();
    },
  },
  {
    keys: ['?'],
    label: '?',
    description: 'show keyboard shortcuts',
    act: (_, actions) => {
      actions.help();
    },
  },
  {
    keys: ['Escape'],
    label: 'Esc',
    description: 'close this dialog, or clear the selection',
    act: (store, actions) => {
      if (!actions.closeHelp()) store.set({ operation: -1, cursor: -1 });
    },
  },
];

/** Switches to the next axis mode and keeps the same time range in view. */
export function cycleAxis(store: Store): void {
  if (store.current.model.count === 0) return;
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

/** The other keys act on the details, and therefore show them. */
const FIRST_SCREEN_KEYS: readonly string[] = ['y', 't', '?', 'Escape'];

/** Handles keyboard shortcuts, except while the user types in a form field. */
export function listenToKeys(store: Store, actions: KeyActions): void {
  document.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
    // The playground hides the report while it shows its guide.
    if (document.getElementById('page')!.hidden === true) return;
    const target = event.target as HTMLElement;
    const isTyping = target.matches('input, select, textarea, [contenteditable]');
    if (isTyping && event.key !== 'Escape') return;
    if (isTyping) target.blur();
    // Focused tabs and lists handle arrow keys themselves.
    if (target.closest('[data-handles-keys]') !== null && event.key.startsWith('Arrow')) return;
    const name = event.shiftKey && event.key.startsWith('Arrow') ? `Shift+${event.key}` : event.key;
    const key = KEYS.find(({ keys }) => keys.includes(name));
    const needsDetails = !FIRST_SCREEN_KEYS.includes(name);
    if (key === undefined || (needsDetails && store.state.tab === 'campaign')) return;
    event.preventDefault();
    if (needsDetails) store.expand();
    key.act(store, actions);
  });
}
