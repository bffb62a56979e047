import { asSentence } from '../../../util/text/plain-text.ts';
import type { PropertyData, RunHead } from '../../html/report-data.ts';
import { formatVerdict } from '../../text/verdict-text.ts';
import { displayName } from '../../../util/aliases.ts';

/** The overall status, used as a CSS class. `shown` is a violation that the scenario expects. */
type Mood = 'holds' | 'shown' | 'broken' | 'unknown';

export interface Headline {
  readonly mood: Mood;
  readonly sign: string;
  /** A status of two or three words. */
  readonly badge: string;
  /** The violation, or a summary of a run that passed. */
  readonly sentence: string;
}

/** Builds the status badge and the one-sentence summary at the top of the report. */
export function headlineOf(head: RunHead): Headline {
  const told = head.properties[head.told];
  const sentence = told === undefined ? '' : sentenceOf(told, head);
  if (head.outcome === 'nondeterministic')
    return {
      mood: 'broken',
      sign: '!',
      badge: 'non-deterministic',
      sentence:
        'This run differs from the recorded one: the code or scenario has changed, or it is non-deterministic.',
    };
  if (head.outcome === 'failed') return { mood: 'broken', sign: '✗', badge: 'violated', sentence };
  if (head.outcome === 'inconclusive') {
    const isVacuous = head.properties.some(({ verdict }) => verdict === 'vacuous');
    return {
      mood: 'unknown',
      sign: '?',
      badge: isVacuous ? 'not exercised' : 'inconclusive',
      sentence,
    };
  }
  if (told !== undefined) return { mood: 'shown', sign: '✗', badge: 'expected failure', sentence };
  return { mood: 'holds', sign: '✓', badge: 'passed', sentence: withoutViolation(head) };
}

function sentenceOf(told: PropertyData, head: RunHead): string {
  if (told.declared === 'violated' && told.verdict === 'holds')
    return `${displayName(told.name)} was expected to fail, but passed in this run.`;
  const text = told.sentence.trim();
  if (text === '') return `${displayName(told.name)}: ${formatVerdict(told.verdict)}.`;
  return asSentence(text, [
    ...head.nodes.map(({ name }) => name),
    ...head.faults.map(({ id }) => id),
  ]);
}

function withoutViolation({ title, properties }: RunHead): string {
  if (title !== '') return title;
  const judged = properties.filter(
    ({ verdict, notJudged }) => verdict === 'holds' && notJudged === undefined,
  );
  return judged.length === 1
    ? `${displayName(judged[0]!.name)} passed.`
    : `All ${judged.length} properties passed.`;
}
