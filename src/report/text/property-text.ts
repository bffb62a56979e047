import { askersOf } from '../../scenario/run/client-names.ts';
import { STACK_FRAME, type PropertyResult, type RunResult } from '../../scenario/run/run-result.ts';
import { asSentence } from '../../util/text/plain-text.ts';
import { fact, factText, reasonLine } from '../../checker/verdict/fact.ts';
import { paint, textWidth, wrap, wrapMessage, type Style } from './format.ts';
import { operationLines } from './operation-lines.ts';
import { displayName } from '../../util/aliases.ts';

const WIDTH = 100;
const MAX_OPERATIONS = 8;
const MAX_OTHER_LINES = 2;
const MIN_REASONS = 4;

/**
 * Formats a property in full: its message, the operations of its witness, and its reasons. The
 * reasons are truncated to fit `maxLines`.
 */
export function propertyText(
  result: RunResult,
  property: PropertyResult,
  style: Style,
  room: number,
): string[] {
  const sentence = sentenceLines(result, property, style).map((line) => paint(style, 'bold', line));
  const lines = ['', ...sentence];
  const shown = property.operations.slice(0, room === Infinity ? undefined : MAX_OPERATIONS);
  if (shown.length > 0) {
    const operations = shown.map((index) => result.history.operation(index));
    lines.push('', ...operationLines(operations, askersOf(result.scenario)));
    if (property.operations.length > shown.length)
      lines.push(`    (and ${property.operations.length - shown.length} more operations)`);
  }
  const reasons = reasonLines(property, style);
  if (reasons.length === 0) return lines;
  if (property.operations.length > 0) reasons.unshift('  Why no valid order exists:');
  const left = Math.max(MIN_REASONS, room - lines.length - 1);
  lines.push('', ...reasons.slice(0, reasons.length > left ? left - 1 : left));
  if (reasons.length > left)
    lines.push(`    (and ${reasons.length - left + 1} more lines: -v shows them)`);
  return lines;
}

/** Formats only the message of a property, truncated to about two lines. */
export function propertyLine(result: RunResult, property: PropertyResult, style: Style): string[] {
  const width = textWidth(style, WIDTH);
  const most = Math.ceil((MAX_OTHER_LINES * WIDTH) / width);
  const lines = sentenceLines(result, property, style);
  if (lines.length <= most) return lines;
  const last = lines[most - 1]!;
  const whole = last.length <= width - 4 ? last : last.slice(0, width - 4).replace(/ \S*$/, '');
  return [...lines.slice(0, most - 1), `${whole} ...`];
}

function sentenceLines(result: RunResult, property: PropertyResult, style: Style): string[] {
  return wrapMessage(
    `${labelOf(property)}${sentenceOf(result, property)}`.trim(),
    textWidth(style, WIDTH) - 2,
  ).map((line) => `  ${line}`.trimEnd());
}

/** Returns the message unchanged, unless it follows a full stop and must be capitalized. */
function sentenceOf(
  { scenario }: RunResult,
  { verdict, declared, sentence }: PropertyResult,
): string {
  if (verdict !== 'violated' || declared !== 'violated') return sentence;
  const faults = scenario.faults.map(({ id }) => id);
  return asSentence(sentence, [...scenario.servers, ...scenario.clients, ...faults]);
}

function labelOf({ verdict, name: storedName, declared }: PropertyResult): string {
  const name = displayName(storedName);
  if (verdict === 'holds')
    return `The scenario expects ${name} to be violated, but it passed in this run. `;
  if (verdict === 'vacuous') return `NOT EXERCISED ${name}: `;
  if (verdict === 'inconclusive') return `INCONCLUSIVE ${name}: `;
  return declared === 'violated' ? `As expected, ${name} is violated. ` : '';
}

/** Formats the reasons as a list. Stack frames are not wrapped. */
function reasonLines({ reasons, because }: PropertyResult, style: Style): string[] {
  const facts = reasons ?? because.map((line) => fact`${line}`);
  return facts.flatMap((reason) =>
    reason.kind === STACK_FRAME
      ? [`    ${frame(factText(reason))}`]
      : wrap(reasonLine(reason), textWidth(style, WIDTH) - 4, '  ').map((part) => `    ${part}`),
  );
}

/**
 * Shortens a stack frame to {@link WIDTH} columns by removing the URL scheme, the working
 * directory, and then the start of the path.
 */
function frame(line: string): string {
  const short = line.replace('file://', '').replace(`${workingFolder()}/`, '');
  const tooMuch = short.length + 4 - WIDTH;
  if (tooMuch <= 0) return short;
  const path = Math.max(short.indexOf('(') + 1, 3);
  return `${short.slice(0, path)}...${short.slice(path + tooMuch + 3)}`;
}

/** A report can rerun its simulation in a browser, which has no working directory. */
function workingFolder(): string {
  return typeof process === 'undefined' ? '' : process.cwd();
}
