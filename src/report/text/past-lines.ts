import { factText, measureWidest } from '../../util/index.ts';
import type { CausalPast } from '../past/causal-past.ts';
import {
  formatSeconds,
  getTextWidth,
  paint,
  visible,
  wrapAfterLabel,
  type Style,
} from './format.ts';

const WIDTH = 100;

const HEADING = ['', '  Steps that led to it'];

/** Formats the steps that led to a violation. The least relevant ones give way to `maxLines`. */
export function formatPast({ steps }: CausalPast, style: Style, maxLines = Infinity): string[] {
  const timeWidth = measureWidest(steps.map(({ timeUs }) => formatSeconds(timeUs)));
  const blocks = steps.map(({ timeUs, text, isFault, rank = 0 }) => ({
    rank,
    lines: wrapAfterLabel(
      `    ${formatSeconds(timeUs).padStart(timeWidth)}  `,
      visible(factText(text)),
      getTextWidth(style, WIDTH),
    ).map((line) => (isFault === true ? paint(style, 'yellow', line) : line)),
  }));
  let room = maxLines - HEADING.length;
  const shown = blocks
    .toSorted((a, b) => a.rank - b.rank)
    .filter(({ lines }) => (room -= lines.length) >= 0);
  const lines = blocks.flatMap((block) => (shown.includes(block) ? block.lines : []));
  return lines.length === 0 ? [] : [...HEADING, ...lines];
}
