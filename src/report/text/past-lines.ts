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

/** Formats the steps that led to a violation. */
export function formatPast({ steps }: CausalPast, style: Style): string[] {
  const timeWidth = measureWidest(steps.map(({ timeUs }) => formatSeconds(timeUs)));
  const lines = steps.flatMap(({ timeUs, text, isFault }) =>
    wrapAfterLabel(
      `    ${formatSeconds(timeUs).padStart(timeWidth)}  `,
      visible(factText(text)),
      getTextWidth(style, WIDTH),
    ).map((line) => (isFault === true ? paint(style, 'yellow', line) : line)),
  );
  return lines.length === 0 ? [] : ['', '  Steps that led to it', ...lines];
}
