import { fact, factText, phrase, type Fact } from '../../util/index.ts';

export { fact, factText, phrase, toFact, type Fact, type FactOrText } from '../../util/index.ts';

/**
 * Describes a violation. Violations with the same `kind`, such as `stale read`, count as the same
 * failure.
 */
export interface Anomaly extends Fact {
  readonly kind: string;
}

/**
 * Tags a message as a reason of the given kind: because('ended first', fact`#${a} precedes #${b}.`)
 */
export function because(kind: string, message: Fact): Fact {
  return { ...message, kind };
}

/**
 * Display titles for the kinds that do not read well as one. Kinds are stored and cannot change.
 */
const TITLES: ReadonlyMap<string, string> = new Map([
  ['answer of the wrong shape', 'Malformed result'],
  ['cas from a value that was never there', 'Compare-and-set from a value that was never written'],
  ['element out of nowhere', 'Unexpected element'],
  ['fencing token given twice', 'Duplicate fencing token'],
  ['fencing token went back', 'Non-monotonic fencing token'],
  ['impossible answer', 'Impossible result'],
  ['impossible text', 'Impossible string'],
  ['no order fits', 'Ordering cycle'],
  ['no view fits', 'Inconsistent view'],
  ['order broken', 'Out of order'],
  ['stale own write', 'Read-your-writes violation'],
  ['wrong refusal', 'Spurious compare-and-set failure'],
]);

/**
 * Builds an anomaly whose text starts with the title of its kind: anomaly('stale read',
 * fact`${client} read 1.`)
 */
export function anomaly(kind: string, message: Fact): Anomaly {
  return { ...message, kind, template: `${getTitle(kind)}: ${message.template}` };
}

/** Separates the title that {@link anomaly} added from the message. Other facts are unchanged. */
export function splitAnomaly(message: Fact): Fact {
  const { kind = '', template } = message;
  const title = getTitle(kind);
  if (kind === '' || !template.startsWith(`${title}: `)) return message;
  return fact`${phrase(title)}: ${{ ...message, template: template.slice(title.length + 2) }}`;
}

export function getTitle(kind: string): string {
  return TITLES.get(kind) ?? `${kind.charAt(0).toUpperCase()}${kind.slice(1)}`;
}

/** An anomaly and its reasons, both as structured data and as text. */
export interface RenderedViolation {
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
  readonly sentence: string;
  /** The reasons as text, one sentence each. */
  readonly because: readonly string[];
}

export function renderViolation(wrong: Anomaly, reasons: readonly Fact[] = []): RenderedViolation {
  return {
    anomaly: wrong,
    reasons,
    sentence: factText(wrong),
    because: reasons.map((reason) => factText(reason)),
  };
}

/** Kinds of closing remarks, which follow the reasons and are printed without a bullet. */
const REMARKS: ReadonlySet<string | undefined> = new Set([
  'minimal',
  'not minimal',
  'settled',
  'thrown at',
]);

/** Formats a reason as a list item. */
export function formatReason(reason: Fact): string {
  return `${REMARKS.has(reason.kind) ? '' : '- '}${factText(reason)}`;
}
