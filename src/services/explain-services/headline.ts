import { factText } from '../../checker/index.ts';
import {
  NO_EXCEPTIONS,
  STACK_FRAME,
  type PropertyResult,
  type FailedAssertion,
} from '../../scenario/index.ts';
import { formatCount } from '../../report/text/format.ts';
import { shortenFrame } from '../../report/text/property-text.ts';
import type { FailureStory } from '../../scenario/run/failure-story.ts';

/** Reasons that only say what the diagram shows. */
const REPLACED_REASONS = [
  'thrown at',
  'what it did last',
  'asked once',
  'waits, too',
  'seen at',
  'opened',
  'inherited',
];
const ERROR_REASONS = ['caused by', STACK_FRAME];

/** Splits a violation into its headline, the details of its error, and the remaining evidence. */
export function describeViolation(
  property: PropertyResult,
): Pick<FailureStory, 'headline' | 'error' | 'evidence'> {
  const reasons = (property.reasons ?? []).map((one) => ({
    kind: one.kind ?? '',
    // The parameter is a line of V8's stack trace.
    isNodeFrame: one.kind === STACK_FRAME && /[( ]node:/.test(one.parameters[0] as string),
    text: one.kind === STACK_FRAME ? shortenFrame(factText(one)) : factText(one),
  }));
  const isError = (kind: string): boolean =>
    property.name === NO_EXCEPTIONS && ERROR_REASONS.includes(kind);
  // The frames of Node.js itself are the same for every socket error.
  const error = reasons
    .filter(({ kind, isNodeFrame }) => isError(kind) && !isNodeFrame)
    .map(({ text }) => text);
  const waiting = reasons.filter(({ kind }) => kind === 'waits, too').length;
  const rest = reasons.filter(
    ({ kind }) => !isError(kind) && !REPLACED_REASONS.includes(kind) && kind !== STACK_FRAME,
  );
  const evidence = property.reasons === undefined ? property.because : rest.map(({ text }) => text);
  const assertion = property.evidence?.assertion;
  if (assertion !== undefined)
    return { ...describeAssertion(property.name, assertion, evidence), error };
  const others =
    waiting === 0
      ? []
      : [`${formatCount(waiting, 'other request is', 'other requests are')} also waiting.`];
  return { headline: property.sentence, error, evidence: [...evidence, ...others] };
}

/** @param lines They start with one for each compared value, or one for the last read. */
function describeAssertion(
  name: string,
  { message, place, compared, lastRead }: FailedAssertion,
  lines: readonly string[],
): Pick<FailureStory, 'headline' | 'evidence'> {
  const title = `Invariant "${name}" failed${place === null ? '' : ` at ${place}`}`;
  // The message of a comparison is a diff of many lines. It is needed if the values were cut off.
  if (compared === undefined || compared.isTruncated) {
    // The start of a long list says nothing, and the story shows the invariant's requests.
    const hidesRead =
      lastRead !== undefined && (lastRead.isTruncated || lastRead.name.startsWith('http.'));
    return { headline: `${title}: ${message}`, evidence: lines.slice(hidesRead ? 1 : 0) };
  }
  const [first = ''] = message.split('\n');
  // These are the default messages of node:assert and of `expect`.
  const custom = /^(?:Expected |expect(?:ed |\()|The expression)/.test(first) ? '' : `${first}: `;
  return {
    headline: `${title}: ${custom}got ${compared.actual}, expected ${compared.expected}`,
    evidence: lines.slice(2),
  };
}
