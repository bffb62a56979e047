import { factText } from '../../util/index.ts';
import type { CausalPast } from '../explain-protocols/causal-past.ts';
import { formatNumber, getTextWidth, paint, visible, wrap, type Style } from './format.ts';
import { createSection, type Section } from './screen.ts';
import { Footnotes } from './source-lines.ts';
import { formatSteps, REQUIRED_MARK, WIDTH } from './step-lines.ts';

/** The steps that a user's code needs to fail may exceed one screen, up to this height. */
const MAX_REQUIRED_LINES = 80;

/** Creates the section with the departure from the correct code, or with what reruns have found. */
export function createFindingSection({ steps, why = [] }: CausalPast, style: Style): Section {
  const width = getTextWidth(style, WIDTH);
  const deciding = steps.filter(({ isDeciding }) => isDeciding === true);
  const list = { steps: deciding, participants: [], values: [], footnotes: new Footnotes([]) };
  const plain = deciding.map((step) => ({ ...step, origins: [] }));
  const lines = [
    ...(deciding.length === 0 ? [] : ['  Deciding step']),
    ...formatSteps({ ...list, steps: plain }, style, width, Infinity),
    ...why.flatMap((one) => wrap(visible(factText(one)), width - 2, '')).map((line) => `  ${line}`),
  ];
  return createSection('cause', lines.length === 0 ? [] : [{ lines }], ['']);
}

/** Creates the section with the steps. The least relevant ones give way first. */
export function createPastSection(past: CausalPast, style: Style): Section {
  const { steps, sources, essential = 0 } = past;
  const format = (count: number): string[] => formatBest(past, count, style);
  return {
    role: 'steps',
    ...(sources !== undefined && {
      minLines: Math.min(MAX_REQUIRED_LINES, format(essential).length),
    }),
    format: (maxLines) => {
      let count = steps.length;
      while (format(count).length > maxLines && count > 0) count -= 1;
      return format(count);
    },
  };
}

function formatBest(
  { steps, sources = [], untested }: CausalPast,
  count: number,
  style: Style,
): string[] {
  const width = getTextWidth(style, WIDTH);
  const shown = steps
    .filter(({ rank = 0 }) => rank < count)
    .map(({ departure, ...step }) =>
      step.isDeciding === true
        ? { ...step, text: '(the deciding step)' }
        : { ...step, ...(departure && { departure }) },
    );
  if (shown.length === 0) return [];
  const footnotes = new Footnotes(shown);
  const limit = untested === undefined ? '' : ` ${formatNumber(untested)} others were not tried.`;
  const legend = shown.some(({ isRequired }) => isRequired)
    ? wrap(
        `${REQUIRED_MARK} No check fails without this fault, operation or received message.${limit}`,
        width - 4,
        '  ',
      )
    : [];
  return [
    '',
    '  Steps that led to it (event, time)',
    ...formatSteps(
      { steps: shown, participants: [], values: [], footnotes },
      style,
      width,
      Infinity,
    ),
    ...legend.map((line) => paint(style, 'dim', `    ${line}`)),
    ...footnotes.format(sources, style, width, Math.max(width, WIDTH)),
  ];
}
