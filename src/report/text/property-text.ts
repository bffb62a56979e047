import {
  listRecordingNodes,
  STACK_FRAME,
  type PropertyResult,
  type RunResult,
} from '../../scenario/index.ts';
import { capitalizeUnlessName } from '../../util/index.ts';
import { fact, factText, formatReason } from '../../checker/index.ts';
import { getTextWidth, getVerdictSign, wrap, wrapMessage, type Style } from './format.ts';
import { formatOperations } from './operation-lines.ts';
import { formatPropertyName } from './verdict-text.ts';
import type { Item } from './screen.ts';

const WIDTH = 100;

export interface Violation extends Pick<
  PropertyResult,
  'sentence' | 'because' | 'reasons' | 'evidence'
> {
  /** The table of the operations that the reasons refer to. */
  readonly witness?: readonly string[];
}

/** Returns what the output says about a property that did not simply pass. */
export function describeProperty(result: RunResult, property: PropertyResult): Violation {
  const operations = property.operations.map((index) => result.history.operation(index));
  return {
    ...property,
    sentence: `${formatLabel(property)}${getMessage(result, property)}`.trim(),
    witness: formatOperations(operations, listRecordingNodes(result.scenario)),
  };
}

/** Formats only the message of a property. */
export function formatPropertyBriefly(
  result: RunResult,
  property: PropertyResult,
  style: Style,
): string[] {
  const isAsked =
    property.verdict === 'violated' && result.scenario.declared[property.name] === 'holds';
  const label = isAsked
    ? `${getVerdictSign(style, 'violated')} ${formatPropertyName(property)} is violated: `
    : formatLabel(property);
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

function formatLabel({ verdict, name: ownName, checked, declared }: PropertyResult): string {
  const name = checked ?? ownName;
  if (verdict === 'holds')
    return `The scenario expects ${name} to be violated, but it passed in this run. `;
  if (verdict === 'vacuous') return `NOT EXERCISED ${name}: `;
  if (verdict === 'inconclusive') return `INCONCLUSIVE ${name}: `;
  return declared === 'violated' ? `As expected, ${name} is violated. ` : '';
}

/** Formats the reasons as a list. Stack frames are not wrapped. */
export function listReasons(
  { reasons, because }: Pick<Violation, 'reasons' | 'because'>,
  style: Style,
): Item[] {
  return (reasons ?? because.map((line) => fact`${line}`)).map((reason) => {
    const lines =
      reason.kind === STACK_FRAME
        ? [shortenFrame(factText(reason))]
        : wrap(formatReason(reason), getTextWidth(style, WIDTH) - 4, '  ');
    return { lines: lines.map((line) => `    ${line}`) };
  });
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
  const folder = getWorkingDirectory();
  const text = frame.replace(/file:\/\/(?:\/(?=[a-z]:))?(\S*)/i, (_, path: string) =>
    decodeUrlPath(path),
  );
  const isWindows = folder.includes(':\\');
  return isWindows
    ? text.replaceAll('\\', '/').replace(`${folder.replaceAll('\\', '/')}/`, '')
    : text.replace(`${folder}/`, '');
}

function decodeUrlPath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/** A report can rerun its simulation in a browser, which has no working directory. */
function getWorkingDirectory(): string {
  return typeof process === 'undefined' ? '' : process.cwd();
}
