import type { RunResult } from '../../scenario/run/run-result.ts';
import { clip, getTextWidth, visible, type Style } from './format.ts';

const WIDTH = 100;
const MAX_EVENTS = 6;

/**
 * Formats the key events of a run, which are those that `require:` lists. `all` removes the limit
 * on their number.
 */
export function formatKeyEvents({ world }: RunResult, style: Style, all: boolean): string[] {
  const { moments } = world.required;
  const shown = moments.slice(0, all ? Infinity : MAX_EVENTS);
  const times = shown.map(({ timeUs }) => `${(timeUs / 1_000_000).toFixed(3)} s`);
  const width = Math.max(0, ...times.map((time) => time.length));
  const lines = shown.map(({ text }, at) =>
    clip(`    ${times[at]!.padStart(width)}  ${visible(text)}`, getTextWidth(style, WIDTH), style),
  );
  const left = moments.length - shown.length;
  return left === 0 ? lines : [...lines, `    (and ${left} more: -v lists them)`];
}
