import {
  listRecordingNodes,
  STACK_FRAME,
  type PropertyResult,
  type RunResult,
} from '../../scenario/index.ts';
import { capitalizeUnlessName, displayName } from '../../util/index.ts';
import { fact, factText, formatReason } from '../../checker/index.ts';
import { paint, getTextWidth, getVerdictSign, wrap, wrapMessage, type Style } from './format.ts';
import { formatOperations } from './operation-lines.ts';
import { drawEvidence, TABLE_ROW } from './experiment-table.ts';
import { formatPropertyName } from './verdict-text.ts';

const WIDTH = 100;
const MAX_OPERATIONS = 8;
const MAX_OTHER_LINES = 2;
const MIN_REASONS = 4;

/**
 * Formats a property in full: its message, the operations of its witness, and its reasons. The
 * reasons are truncated to fit `maxLines`.
 */
export function formatProperty(
  result: RunResult,
  property: PropertyResult,
  style: Style,
  maxLines: number,
): string[] {
  const message = wrapPropertyMessage(result, property, style).map((line) =>
    paint(style, 'bold', line),
  );
  const witness = formatWitness(result, property, maxLines === Infinity).flatMap((row) =>
    wrapMessage(row, getTextWidth(style), '    '),
  );
  const lines = ['', ...message, ...(witness.length > 0 ? ['', ...witness] : [])];
  const reasons = formatReasons(property, style);
  if (reasons.length === 0) return lines;
  if (property.operations.length > 0) reasons.unshift('  Why no valid order exists:');
  const left = Math.max(MIN_REASONS, maxLines - lines.length - 1);
  lines.push('', ...reasons.slice(0, reasons.length > left ? left - 1 : left));
  if (reasons.length > left)
    lines.push(`    (and ${reasons.length - left + 1} more lines: -v shows them)`);
  return lines;
}

/** Formats the operations that show a violation as a table. `all` removes the limit on its rows. */
export function formatWitness(result: RunResult, property: PropertyResult, all: boolean): string[] {
  const shown = property.operations.slice(0, all ? undefined : MAX_OPERATIONS);
  if (shown.length === 0) return [];
  const operations = shown.map((index) => result.history.operation(index));
  const omitted = property.operations.length - shown.length;
  return [
    ...formatOperations(operations, listRecordingNodes(result.scenario)),
    ...(omitted > 0 ? [`    (and ${omitted} more operations)`] : []),
  ];
}

/** Formats only the message of a property, truncated to about two lines. */
export function formatPropertyBriefly(
  result: RunResult,
  property: PropertyResult,
  style: Style,
): string[] {
  const width = getTextWidth(style, WIDTH);
  const lineLimit = Math.ceil((MAX_OTHER_LINES * WIDTH) / width);
  const isAsked =
    property.verdict === 'violated' && result.scenario.declared[property.name] === 'holds';
  const label = isAsked
    ? `${getVerdictSign(style, 'violated')} ${formatPropertyName(property)} is violated: `
    : formatLabel(property);
  const lines = wrapPropertyMessage(result, property, style, label);
  if (lines.length <= lineLimit) return lines;
  const last = lines[lineLimit - 1]!;
  const whole = last.length <= width - 4 ? last : last.slice(0, width - 4).replace(/ \S*$/, '');
  return [...lines.slice(0, lineLimit - 1), `${whole} ...`];
}

function wrapPropertyMessage(
  result: RunResult,
  property: PropertyResult,
  style: Style,
  label = formatLabel(property),
): string[] {
  return wrapMessage(
    `${label}${getMessage(result, property)}`.trim(),
    getTextWidth(style, WIDTH) - 2,
  ).map((line) => `  ${line}`.trimEnd());
}

/** Returns the message unchanged, unless it follows a full stop and must be capitalized. */
function getMessage(
  { scenario }: RunResult,
  { verdict, declared, sentence: message }: PropertyResult,
): string {
  if (verdict !== 'violated' || declared !== 'violated') return message;
  const faults = scenario.faults.map(({ id }) => id);
  return capitalizeUnlessName(message, [...scenario.servers, ...scenario.clients, ...faults]);
}

function formatLabel({ verdict, name: storedName, checked, declared }: PropertyResult): string {
  const name = checked ?? displayName(storedName);
  if (verdict === 'holds')
    return `The scenario expects ${name} to be violated, but it passed in this run. `;
  if (verdict === 'vacuous') return `NOT EXERCISED ${name}: `;
  if (verdict === 'inconclusive') return `INCONCLUSIVE ${name}: `;
  return declared === 'violated' ? `As expected, ${name} is violated. ` : '';
}

/** Formats the reasons as a list. Stack frames are not wrapped. */
export function formatReasons(property: PropertyResult, style: Style): string[] {
  const { reasons, because } = drawEvidence(property);
  const facts = reasons ?? because.map((line) => fact`${line}`);
  return facts.flatMap((reason) =>
    reason.kind === TABLE_ROW
      ? [`    ${factText(reason)}`.trimEnd()]
      : reason.kind === STACK_FRAME
        ? [`    ${shortenFrame(factText(reason))}`]
        : wrap(formatReason(reason), getTextWidth(style, WIDTH) - 4, '  ').map(
            (part) => `    ${part}`,
          ),
  );
}

/**
 * Shortens a stack frame to {@link WIDTH} columns by removing the URL scheme, the working
 * directory, and then the start of the path.
 */
export function shortenFrame(line: string): string {
  const short = toRelativeFrame(line);
  const excess = short.length + 4 - WIDTH;
  if (excess <= 0) return short;
  const path = Math.max(short.indexOf('(') + 1, 3);
  return `${short.slice(0, path)}...${short.slice(path + excess + 3)}`;
}

export function toRelativeFrame(frame: string): string {
  return frame.replace('file://', '').replace(`${getWorkingDirectory()}/`, '');
}

/** A report can rerun its simulation in a browser, which has no working directory. */
function getWorkingDirectory(): string {
  return typeof process === 'undefined' ? '' : process.cwd();
}
