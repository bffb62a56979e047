import { asSentence } from '../../../util/text/plain-text.ts';
import type { PropertyData, RunHead } from '../../html/report-data.ts';

/** How a run looks at first sight; `shown`: something broke, and the scenario says that it must. */
type Mood = 'holds' | 'shown' | 'broken' | 'unknown';

export interface Headline {
  readonly mood: Mood;
  readonly sign: string;
  /** In two or three words. */
  readonly badge: string;
  /** What went wrong, or what a run without a violation shows. */
  readonly sentence: string;
}

/** The first thing that a reader meets: what happened, in one sentence. */
export function headlineOf(head: RunHead): Headline {
  const told = head.properties[head.told];
  const sentence = told === undefined ? '' : sentenceOf(told, head);
  if (head.outcome === 'nondeterministic')
    return {
      mood: 'broken',
      sign: '!',
      badge: 'non-deterministic',
      sentence:
        'This is not the run that was recorded: something has changed since, or it does not repeat.',
    };
  if (head.outcome === 'failed') return { mood: 'broken', sign: '✗', badge: 'violated', sentence };
  if (head.outcome === 'inconclusive') {
    const isVacuous = head.properties.some(({ verdict }) => verdict === 'vacuous');
    return { mood: 'unknown', sign: '?', badge: isVacuous ? 'vacuous' : 'inconclusive', sentence };
  }
  if (told !== undefined)
    return { mood: 'shown', sign: '✗', badge: 'violated, as declared', sentence };
  return { mood: 'holds', sign: '✓', badge: 'nothing violated', sentence: withoutViolation(head) };
}

function sentenceOf(told: PropertyData, head: RunHead): string {
  if (told.declared === 'violated' && told.verdict === 'holds')
    return `${told.name} was declared violated, but holds: the weakness did not show in this run.`;
  const text = told.sentence.trim();
  if (text === '') return `${told.name} is ${told.verdict}.`;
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
    ? `${judged[0]!.name} holds.`
    : `All ${judged.length} properties that were judged hold.`;
}
