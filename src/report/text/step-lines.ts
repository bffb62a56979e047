// Formats the steps of a failure, for protocols and services alike. Services also get lifelines.

import {
  alignLeft,
  factText,
  measureWidest,
  measureWidth,
  toFact,
  type FactOrText,
} from '../../util/index.ts';
import type { StoryStep } from '../../scenario/index.ts';
import { excerpt, shortenIds } from './excerpt.ts';
import {
  formatSeconds,
  paint,
  visible,
  wrap,
  wrapAfterLabel,
  wrapStrictly,
  type Style,
} from './format.ts';
import type { Footnotes } from './source-lines.ts';

export const WIDTH = 100;
/** The lifelines may take this many columns, which leaves the rest for the text. */
const MAX_DIAGRAM_WIDTH = 22;
const MIN_LANE_WIDTH = 3;
const MAX_LANE_WIDTH = 9;
const MIN_TEXT_WIDTH = 20;
const MIN_RESULT_WIDTH = 18;
const MAX_QUERY_LINES = 4;

const UNICODE = {
  up: '│',
  down: '┊',
  line: '─',
  reply: '╌',
  right: '▶',
  left: '◀',
  leaveRight: '├',
  leaveLeft: '┤',
  lost: '✗',
  fault: '!',
  process: '●',
  note: '○',
  result: '→',
  times: '×',
};
type Symbols = typeof UNICODE;
const ASCII: Symbols = {
  up: '|',
  down: ':',
  line: '-',
  reply: '.',
  right: '>',
  left: '<',
  leaveRight: '|',
  leaveLeft: '|',
  lost: 'x',
  fault: '!',
  process: '*',
  note: 'o',
  result: '->',
  times: 'x',
};

type Step = StoryStep<FactOrText>;

export interface StepList {
  readonly steps: readonly Step[];
  /** The nodes that get a lifeline. Without any, the text of each step names its node. */
  readonly participants: readonly string[];
  /** The values that shortening keeps. */
  readonly values: readonly string[];
  readonly footnotes: Footnotes;
}

export const REQUIRED_MARK = '*';

/** A long query continues on further lines for as long as the steps stay within `maxLines`. */
export function formatSteps(
  story: StepList,
  style: Style,
  width: number,
  maxLines: number,
): string[] {
  const { participants, steps } = story;
  const symbols = style.ascii ? ASCII : UNICODE;
  const fitting = Math.floor(MAX_DIAGRAM_WIDTH / Math.max(1, participants.length - 1));
  const widest = Math.min(MAX_LANE_WIDTH, measureWidest(participants) + 1);
  const laneWidth = Math.max(MIN_LANE_WIDTH, Math.min(fitting, Math.max(5, widest)));
  const labels = formatLabels(steps);
  const gap = steps.some(({ isRequired }) => isRequired) ? '   ' : '  ';
  const margin = ' '.repeat(1 + measureWidest(labels)) + gap;
  const diagramWidth = Math.max(-2, (participants.length - 1) * laneWidth + 1);
  const room = Math.max(MIN_TEXT_WIDTH, width - margin.length - diagramWidth - 2);
  const names = formatNames(participants, laneWidth, symbols).map(
    (line, index, all) =>
      (index === all.length - 1 ? alignLeft(' event', margin.length) : margin) + line,
  );
  // A narrow terminal shows as much as the default width, on more lines.
  const describe = (step: Step, isWhole: boolean): string[] =>
    participants.length === 0
      ? formatSentence(story, step, room, symbols, style)
      : formatStepText(story, step, room + Math.max(0, WIDTH - width), symbols, isWhole).flatMap(
          (line) => wrapStrictly(line, room),
        );
  const texts = steps.map((step) => describe(step, false));
  for (const [index, step] of steps.entries()) {
    const whole = describe(step, step.isQuery === true);
    if (names.length + texts.with(index, whole).flat().length <= maxLines) texts[index] = whole;
  }
  const rows = steps.flatMap((step, index) => {
    const lifelines = drawLifelines(participants, step.down, laneWidth, symbols);
    const marked =
      lifelines.length === 0
        ? []
        : drawStep([...lifelines], step, participants, laneWidth, symbols);
    const label = ` ${paint(style, 'dim', labels[index]!)}${step.isRequired === true ? ` ${REQUIRED_MARK} ` : gap}`;
    const color = step.kind === 'fault' ? 'yellow' : step.problem === undefined ? null : 'red';
    return texts[index]!.map((text, line) => {
      const lanes = (line === 0 ? marked : lifelines).join('');
      const start = (line === 0 ? label : margin) + (lanes === '' ? '' : `${lanes}  `);
      return start + (color === null ? text : paint(style, color, text));
    });
  });
  return [...names, ...rows];
}

/** Returns the event number and the time of each step, in columns. */
function formatLabels(steps: readonly Step[]): string[] {
  const events = steps.map(({ event }) => String(event));
  const times = steps.map(({ timeUs }) => formatSeconds(timeUs));
  const [eventWidth, timeWidth] = [1 + Math.max(2, measureWidest(events)), measureWidest(times)];
  return events.map(
    (event, index) => `${event.padStart(eventWidth)} ${times[index]!.padStart(timeWidth)}`,
  );
}

function formatSuffix({ footnotes }: StepList, step: Step, { times }: Symbols): string {
  const count = step.repeats === undefined ? '' : ` (${times}${step.repeats.count})`;
  return count + footnotes.formatMarks(step);
}

function formatSentence(
  list: StepList,
  step: Step,
  room: number,
  symbols: Symbols,
  style: Style,
): string[] {
  const { text, departure } = step;
  const format = (label: string, words: FactOrText, suffix = ''): string[] =>
    wrapAfterLabel(label, visible(factText(toFact(words))) + suffix, room);
  const own = format('', departure?.shared ?? text, formatSuffix(list, step, symbols));
  if (departure === undefined) return own;
  return [
    ...own,
    ...format('> This code:    ', departure.actual).map((line) => paint(style, 'red', line)),
    ...format('> Correct code: ', departure.correct).map((line) => paint(style, 'green', line)),
  ];
}

/** Writes each name above its lifeline, on as many lines as the names need to stay apart. */
function formatNames(
  participants: readonly string[],
  laneWidth: number,
  { up }: Symbols,
): string[] {
  if (participants.length === 0) return [];
  const lineCount = Math.ceil((measureWidest(participants.slice(0, -1)) + 1) / laneWidth);
  return Array.from({ length: Math.min(lineCount, participants.length) }, (_, line) => {
    let text = '';
    for (const [lane, name] of participants.entries()) {
      const own = lane % lineCount;
      if (own <= line && measureWidth(text) <= lane * laneWidth)
        text = alignLeft(text, lane * laneWidth) + (own === line ? name : up);
    }
    return text;
  });
}

function drawLifelines(
  participants: readonly string[],
  down: readonly string[],
  laneWidth: number,
  symbols: Symbols,
): string[] {
  const cells = Array.from(
    { length: Math.max(0, (participants.length - 1) * laneWidth + 1) },
    () => ' ',
  );
  for (const [lane, name] of participants.entries())
    cells[lane * laneWidth] = down.includes(name) ? symbols.down : symbols.up;
  return cells;
}

function drawStep(
  cells: string[],
  { kind, nodes, problem }: Step,
  participants: readonly string[],
  laneWidth: number,
  symbols: Symbols,
): string[] {
  const columns = nodes.map((name) => participants.indexOf(name) * laneWidth);
  const [from = 0, to = from] = columns;
  if ((kind !== 'call' && kind !== 'request' && kind !== 'response') || from === to) {
    const mark = kind === 'fault' || kind === 'process' ? symbols[kind] : symbols.note;
    for (const column of columns) cells[column] = mark;
    return cells;
  }
  const direction = Math.sign(to - from);
  for (let column = from + direction; column !== to; column += direction)
    cells[column] = kind === 'response' ? symbols.reply : symbols.line;
  if (cells[from] === symbols.up)
    cells[from] = direction > 0 ? symbols.leaveRight : symbols.leaveLeft;
  const head = direction > 0 ? symbols.right : symbols.left;
  cells[to - direction] = problem === 'lost' ? symbols.lost : head;
  return cells;
}

/** Puts a call and its result on one line, or on two if both are long. */
function formatStepText(
  list: StepList,
  step: Step,
  room: number,
  symbols: Symbols,
  isWhole: boolean,
): string[] {
  const { values } = list;
  const { kind, nodes, result, problem, operation, request: letter } = step;
  const text = factText(toFact(step.text));
  const suffix = formatSuffix(list, step, symbols);
  const prefix =
    kind === 'log' ? `${nodes[0]!} logs: ` : operation === undefined ? '' : `#${operation} `;
  const request = (letter === undefined ? '' : `${letter}: `) + prefix + shortenIds(visible(text));
  const left = room - suffix.length;
  const fit = (part: string, width: number): string => excerpt(part, width, values);
  const response = result === undefined ? '' : ` ${symbols.result} ${shortenIds(visible(result))}`;
  if (isWhole && measureWidth(request + response) > left) {
    const lines = wrap(fit(request, MAX_QUERY_LINES * (left - 10)), left, '  ').map((line) =>
      fit(line, left),
    );
    const last = lines.pop()!;
    const unused = left - measureWidth(last);
    return unused >= Math.min(measureWidth(response), left / 2)
      ? [...lines, last + fit(response, unused) + suffix]
      : [...lines, last + suffix, ` ${fit(response, room - 1)}`];
  }
  if (result === undefined) {
    const isProse = kind === 'fault' || kind === 'process' || kind === 'log';
    const [first = '', ...rest] = isProse ? wrap(request, room, '') : [request];
    if (rest.length === 0) return [fit(first, left) + suffix];
    return [fit(first, room), `  ${fit(rest.join(' '), left - 2)}${suffix}`];
  }
  const rest = left - measureWidth(response);
  if (measureWidth(request) <= rest || rest >= left * 0.7)
    return [fit(request, rest) + response + suffix];
  // Only an error or a value that the story follows is worth a second line.
  const isKey =
    problem !== undefined ||
    values.some((value) => result.includes(value) && !text.includes(value));
  const unused = Math.max(left - measureWidth(request), MIN_RESULT_WIDTH);
  if (!isKey || (problem === undefined && unused >= left / 2)) {
    const shown = fit(response, unused);
    return [fit(request, left - measureWidth(shown)) + shown + suffix];
  }
  return [fit(request, left) + suffix, ` ${fit(response, room - 1)}`];
}
