import type { AxisMode } from '../layout/axis.ts';

export const TABS = [
  'events',
  'operations',
  'state',
  'metrics',
  'schedule',
  'transactions',
  'compare',
  'campaign',
  'logs',
] as const;
export type Tab = (typeof TABS)[number];

/** The view state that a link stores. Everything else is derived from the report data. */
export interface ViewState {
  /** Index of the displayed run. */
  readonly run: number;
  /** False while the report shows only its first screen. */
  readonly isExpanded: boolean;
  /** The selected row, or -1. */
  readonly cursor: number;
  /** The selected operation, or -1. */
  readonly operation: number;
  /** The visible range, in axis coordinates. */
  readonly from: number;
  readonly to: number;
  readonly axis: AxisMode;
  readonly tab: Tab;
  /** Whether repeated messages are drawn as arrows instead of being counted below the lanes. */
  readonly repeats: boolean;
  /** Whether every node has its own lane, even if it is idle or like others. */
  readonly unfolded: boolean;
  readonly hidden: ReadonlySet<number>;
  readonly filter: string;
  /** The node whose log lines are listed, or '' for all. */
  readonly logNode: string;
  readonly logFilter: string;
}

/** The value in a URL hash that stands for no selection. */
const NO_SELECTION = '-';

const FIRST_SCREEN = 'summary';

/**
 * Formats the state as a URL hash, such as `#e=1203.2&t=3900000-4700000&v=events`. `e` is an event
 * number and a row offset, so a link is valid in every report of the same run.
 */
export function formatHash(state: ViewState, eventOfRow: (row: number) => string): string {
  const parts: string[] = [];
  if (state.run !== 0) parts.push(`r=${state.run}`);
  if (!state.isExpanded)
    return `#${[...parts, `v=${state.tab === 'campaign' ? state.tab : FIRST_SCREEN}`].join('&')}`;
  parts.push(`e=${state.cursor >= 0 ? eventOfRow(state.cursor) : NO_SELECTION}`);
  parts.push(`op=${state.operation >= 0 ? state.operation : NO_SELECTION}`);
  parts.push(`t=${Math.round(state.from)}-${Math.round(state.to)}`);
  if (state.axis !== 'time') parts.push(`x=${state.axis}`);
  parts.push(`v=${state.tab}`);
  if (state.repeats) parts.push('m=all');
  if (state.unfolded) parts.push('l=all');
  if (state.hidden.size > 0) parts.push(`hide=${[...state.hidden].join(',')}`);
  if (state.filter !== '') parts.push(`q=${encodeURIComponent(state.filter)}`);
  if (state.logNode !== '') parts.push(`ln=${encodeURIComponent(state.logNode)}`);
  if (state.logFilter !== '') parts.push(`lq=${encodeURIComponent(state.logFilter)}`);
  return `#${parts.join('&')}`;
}

/** Parses the output of {@link formatHash}, and ignores missing or invalid parts. */
export function parseHash(
  hash: string,
  rowOfEvent: (event: number, offset: number) => number,
): Partial<ViewState> {
  const found: { -readonly [K in keyof ViewState]?: ViewState[K] } = {};
  for (const part of hash.replace(/^#/, '').split('&')) {
    const [name, ...rest] = part.split('=');
    const value = rest.join('=');
    if (name === 'r' && /^\d+$/.test(value)) found.run = Number(value);
    else if (name === 'op' && /^\d+$/.test(value)) found.operation = Number(value);
    else if (name === 'op' && value === NO_SELECTION) found.operation = -1;
    else if (name === 'e' && value === NO_SELECTION) found.cursor = -1;
    else if (name === 'x' && (value === 'folded' || value === 'rank')) found.axis = value;
    else if (name === 'v' && (TABS as readonly string[]).includes(value)) found.tab = value as Tab;
    else if (name === 'm' && value === 'all') found.repeats = true;
    else if (name === 'l' && value === 'all') found.unfolded = true;
    else if (name === 'hide')
      found.hidden = new Set(
        value
          .split(',')
          .filter((one) => /^\d+$/.test(one))
          .map(Number),
      );
    else if (name === 'q') found.filter = decodeComponent(value);
    else if (name === 'ln') found.logNode = decodeComponent(value);
    else if (name === 'lq') found.logFilter = decodeComponent(value);
    const event = name === 'e' ? /^(\d+)(?:\.(\d+))?$/.exec(value) : null;
    if (event !== null) found.cursor = rowOfEvent(Number(event[1]), Number(event[2] ?? 0));
    const range = name === 't' ? /^(-?\d+)-(-?\d+)$/.exec(value) : null;
    if (range !== null && Number(range[2]) > Number(range[1])) {
      found.from = Number(range[1]);
      found.to = Number(range[2]);
    }
  }
  // A link to anything but a run or the campaign leads into the details.
  const isDetail = (key: string): boolean =>
    key !== 'run' && (key !== 'tab' || found.tab !== 'campaign');
  return Object.keys(found).some(isDetail) ? { ...found, isExpanded: true } : found;
}

function decodeComponent(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
