import { factText } from '../../checker/index.ts';
import {
  isUserInvariant,
  NO_EXCEPTIONS,
  STACK_FRAME,
  type PropertyResult,
} from '../../scenario/index.ts';
import { formatCount } from '../text/format.ts';
import { shortenFrame } from '../text/property-text.ts';
import type { FailureStory } from './story.ts';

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
    text: one.kind === STACK_FRAME ? shortenFrame(factText(one)) : factText(one),
  }));
  const isError = (kind: string): boolean =>
    property.name === NO_EXCEPTIONS && ERROR_REASONS.includes(kind);
  // The frames of Node.js itself are the same for every socket error.
  const error = reasons
    .filter(({ kind, text }) => isError(kind) && !(kind === STACK_FRAME && /[( ]node:/.test(text)))
    .map(({ text }) => text);
  const waiting = reasons.filter(({ kind }) => kind === 'waits, too').length;
  // The start of a long list says nothing, and the story shows the assertion and its requests.
  const rest = reasons
    .filter(({ kind }) => !isError(kind) && !REPLACED_REASONS.includes(kind))
    .filter(
      ({ kind, text }) => kind !== STACK_FRAME && !/^http\.|\) returned .*\.\.\.$/.test(text),
    );
  const evidence = property.reasons === undefined ? property.because : rest.map(({ text }) => text);
  const others =
    waiting === 0
      ? []
      : [`${formatCount(waiting, 'other request is', 'other requests are')} also waiting.`];
  if (!isUserInvariant(property))
    return { headline: property.sentence, error, evidence: [...evidence, ...others] };
  const [, place, message] = /^(?:(\S+:\d+): )?([^]*)/.exec(property.sentence)!;
  const title = `Invariant "${property.name}" failed${place === undefined ? '' : ` at ${place}`}`;
  const [actual, expected] = ['Actual: ', 'Expected: '].map((label) =>
    evidence.find((line) => line.startsWith(label)),
  );
  const compared = [actual, expected];
  // The message of a comparison is a diff of many lines. It is needed if the values were cut off.
  if (actual === undefined || expected === undefined || /\.\.\.|\[Object\]/.test(actual + expected))
    return { headline: `${title}: ${message!}`, error, evidence };
  const [first = ''] = message!.split('\n');
  const custom = /^(?:Expected |expect(?:ed |\()|The expression)/.test(first) ? '' : `${first}: `;
  return {
    headline: `${title}: ${custom}got ${actual.replace(/^\w+: /, '')}, expected ${expected.replace(/^\w+: /, '')}`,
    error,
    evidence: evidence.filter((line) => !compared.includes(line)),
  };
}
