import { alignLeft, measureWidest, measureWidth } from '../../util/index.ts';
import type { FailureStory, StoryStep } from '../../scenario/index.ts';
import { excerpt, shortenIds } from './excerpt.ts';
import {
  clip,
  getTextWidth,
  paint,
  PLAIN,
  visible,
  wrap,
  wrapMessage,
  wrapStrictly,
  type Style,
} from './format.ts';
import { createMessage, createSection, type Item, type Section } from './screen.ts';

const WIDTH = 100;
/** The lifelines may take this many columns, which leaves the rest for the text. */
const MAX_DIAGRAM_WIDTH = 22;
const MIN_LANE_WIDTH = 3;
const MAX_LANE_WIDTH = 9;
const MIN_TEXT_WIDTH = 20;
const MIN_RESULT_WIDTH = 18;
export const MAX_DIAGRAM_LINES = 25;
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

/**
 * Lists the headline of a story, its explanation, its sequence diagram and its source lines.
 * `operations` is the table of the history's operations, which the evidence refers to.
 */
export function listStorySections(
  story: FailureStory,
  style: Style,
  operations: readonly Item[] = [],
): Section[] {
  const width = getTextWidth(style, WIDTH);
  const indent = (text: string, margin: string): string[] =>
    wrapMessage(escapeLines(text), width - margin.length).map((line) =>
      `${margin}${line}`.trimEnd(),
    );
  const evidence = story.evidence.map((text) => ({
    lines: wrap(`- ${visible(text)}`, width - 4, '  ').map((line) => `    ${line}`),
  }));
  return [
    createMessage(escapeLines(story.headline), style),
    createSection(
      'message',
      story.error.flatMap((text) => indent(text, '    ')),
      [''],
    ),
    createSection(
      'cause',
      story.why.flatMap((text) => indent(text, '  ')),
      [''],
    ),
    { role: 'diagram', format: (maxLines) => ['', ...fitDiagram(story, style, maxLines - 1)] },
    createSection('evidence', formatSources(story, style, width), ['']),
    // The diagram has the operations of a short proof.
    createSection('proof', [...(operations.length > 2 ? operations : []), ...evidence], ['']),
  ];
}

/** Escapes the control characters of a text, except for its line breaks. */
function escapeLines(text: string): string {
  return text.split(/\r?\n/).map(visible).join('\n');
}

/** Leaves out the earliest of the least relevant steps until the diagram fits. */
function fitDiagram(story: Diagram, style: Style, maxLines: number): string[] {
  const lines = formatDiagram(story, style, getTextWidth(style, WIDTH), maxLines);
  if (lines.length <= maxLines || story.steps.length <= 1) return lines;
  const weights = story.steps
    .slice(0, -1)
    .map(({ kind, problem, operation, text, result = '' }) => {
      if (kind === 'fault' || problem !== undefined) return 3;
      if (kind === 'process' || operation !== undefined) return 2;
      return Number(story.values.some((value) => text.includes(value) || result.includes(value)));
    });
  const steps = story.steps.toSpliced(weights.indexOf(Math.min(...weights)), 1);
  return fitDiagram({ ...story, steps }, style, maxLines);
}

function formatSources({ sources }: FailureStory, style: Style, width: number): string[] {
  const labels = sources.map(({ site }, index) => `    [${index + 1}] ${visible(site)}`);
  const labelWidth = measureWidest(labels);
  const room = Math.max(width, WIDTH) - labelWidth - 2;
  return sources.flatMap(({ text }, index) => {
    const code = room < MIN_TEXT_WIDTH ? '' : clip(visible(text), room, style);
    return wrapStrictly(`${alignLeft(labels[index]!, labelWidth)}  ${code}`, width, '    ');
  });
}

type Diagram = Pick<FailureStory, 'participants' | 'steps' | 'values' | 'sources'>;

/** Returns the height of a diagram at the default width. */
export function countDiagramLines(story: Diagram, hasWholeQueries: boolean): number {
  return formatDiagram(story, PLAIN, WIDTH, hasWholeQueries ? Infinity : 0).length;
}

/** A long query continues on further lines for as long as the diagram stays within `maxLines`. */
function formatDiagram(story: Diagram, style: Style, width: number, maxLines: number): string[] {
  const { participants, steps } = story;
  const symbols = style.ascii ? ASCII : UNICODE;
  const fitting = Math.floor(MAX_DIAGRAM_WIDTH / Math.max(1, participants.length - 1));
  const widest = Math.min(MAX_LANE_WIDTH, measureWidest(participants) + 1);
  const laneWidth = Math.max(MIN_LANE_WIDTH, Math.min(fitting, Math.max(5, widest)));
  const times = steps.map(({ timeUs }) => `${(timeUs / 1_000_000).toFixed(3)} s`);
  const timeWidth = measureWidest(times);
  const margin = ' '.repeat(timeWidth + 4);
  const diagramWidth = (participants.length - 1) * laneWidth + 1;
  const room = Math.max(MIN_TEXT_WIDTH, width - margin.length - diagramWidth - 2);
  const names = formatNames(participants, laneWidth, symbols).map((line) => margin + line);
  // A narrow terminal shows as much as the default width, on more lines.
  const describe = (step: StoryStep, isWhole: boolean): string[] =>
    formatStepText(story, step, room + Math.max(0, WIDTH - width), symbols, isWhole).flatMap(
      (line) => wrapStrictly(line, room),
    );
  const texts = steps.map((step) => describe(step, false));
  for (const [index, step] of steps.entries()) {
    const whole = describe(step, step.isQuery === true);
    if (names.length + texts.with(index, whole).flat().length <= maxLines) texts[index] = whole;
  }
  const rows = steps.flatMap((step, index) => {
    const lifelines = drawLifelines(participants, step.down, laneWidth, symbols);
    const marked = drawStep([...lifelines], step, participants, laneWidth, symbols);
    const time = paint(style, 'dim', times[index]!.padStart(timeWidth));
    const color = step.kind === 'fault' ? 'yellow' : step.problem === undefined ? null : 'red';
    return texts[index]!.map((text, line) => {
      const start = line === 0 ? `  ${time}  ${marked.join('')}` : margin + lifelines.join('');
      return `${start}  ${color === null ? text : paint(style, color, text)}`;
    });
  });
  return [...names, ...rows];
}

/** Writes each name above its lifeline, on as many lines as the names need to stay apart. */
function formatNames(
  participants: readonly string[],
  laneWidth: number,
  { up }: Symbols,
): string[] {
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
  const cells = Array.from({ length: (participants.length - 1) * laneWidth + 1 }, () => ' ');
  for (const [lane, name] of participants.entries())
    cells[lane * laneWidth] = down.includes(name) ? symbols.down : symbols.up;
  return cells;
}

function drawStep(
  cells: string[],
  { kind, nodes, problem }: StoryStep,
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
  { values, sources }: Diagram,
  { kind, nodes, text, result, problem, operation, request: letter, site, repeats }: StoryStep,
  room: number,
  symbols: Symbols,
  isWhole: boolean,
): string[] {
  const source = sources.findIndex((one) => one.site === site) + 1;
  const count = repeats === undefined ? '' : ` (${symbols.times}${repeats.count})`;
  const suffix = count + (source === 0 ? '' : ` [${source}]`);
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
