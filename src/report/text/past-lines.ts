import { type Fact, factText, measureWidest } from '../../util/index.ts';
import type { CausalPast, PastStep } from '../explain-protocols/causal-past.ts';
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

/** Formats the step in which the run went wrong, if one is known. */
export function formatDecidingStep({ steps }: CausalPast, style: Style): string[] {
  const step = steps.find(({ isDeciding }) => isDeciding === true);
  return step === undefined
    ? []
    : ['', '  Deciding step', ...formatStep(step, measureTimes(steps), style)];
}

function measureTimes(steps: readonly PastStep[]): number {
  return measureWidest(steps.map(({ timeUs }) => formatSeconds(timeUs)));
}

/** Formats the steps that led to a violation. The least relevant ones give way to `maxLines`. */
export function formatPast({ steps }: CausalPast, style: Style, maxLines = Infinity): string[] {
  const timeWidth = measureTimes(steps);
  const blocks = steps.map((step) => ({
    rank: step.rank ?? 0,
    lines:
      step.isDeciding === true
        ? [`    ${formatSeconds(step.timeUs).padStart(timeWidth)}  (the deciding step)`]
        : formatStep(step, timeWidth, style),
  }));
  let room = maxLines - HEADING.length;
  const shown = blocks
    .toSorted((a, b) => a.rank - b.rank)
    .filter(({ lines }) => (room -= lines.length) >= 0);
  const lines = blocks.flatMap((block) => (shown.includes(block) ? block.lines : []));
  return lines.length === 0 ? [] : [...HEADING, ...lines];
}

function formatStep(
  { timeUs, text, isFault, departure }: PastStep,
  timeWidth: number,
  style: Style,
): string[] {
  const time = `    ${formatSeconds(timeUs).padStart(timeWidth)}  `;
  const wrap = (label: string, words: Fact): string[] =>
    wrapAfterLabel(label, visible(factText(words)), getTextWidth(style, WIDTH));
  if (departure === undefined)
    return wrap(time, text).map((line) => (isFault === true ? paint(style, 'yellow', line) : line));
  const indent = ' '.repeat(time.length);
  return [
    ...wrap(time, departure.shared),
    ...wrap(`${indent}> This code:    `, departure.actual).map((line) => paint(style, 'red', line)),
    ...wrap(`${indent}> Correct code: `, departure.correct).map((line) =>
      paint(style, 'green', line),
    ),
  ];
}
