import { t, translate } from '../texts/translate.ts';
import { capitalizeUnlessName } from '../../util/index.ts';
import type { PropertyData, RunHead } from '../../report/html/report-data.ts';
import { formatVerdict } from '../../report/text/verdict-text.ts';

/** The overall status, used as a CSS class. `shown` is a violation that the scenario expects. */
type Status = 'holds' | 'shown' | 'broken' | 'unknown';

export interface Headline {
  readonly status: Status;
  readonly sign: string;
  /** A status of two or three words. */
  readonly badge: string;
  /** The violation, or a summary of a run that passed. */
  readonly summary: string;
}

const MISMATCHES = {
  nondeterministic: { badge: 'non-deterministic', summary: 'Two runs of this seed differ.' },
  changed: {
    badge: 'changed since the recording',
    summary: 'This run differs from the recorded one. The page shows the new run.',
  },
};

/** Builds the status badge and the one-sentence summary at the top of the report. */
export function buildHeadline(head: RunHead): Headline {
  const reported = head.properties[head.told];
  const message = reported === undefined ? '' : describeResult(reported, head);
  if (head.outcome === 'nondeterministic' || head.outcome === 'changed')
    return { status: 'unknown', sign: '!', ...MISMATCHES[head.outcome] };
  if (head.outcome === 'failed')
    return { status: 'broken', sign: '✗', badge: 'violated', summary: message };
  if (head.outcome === 'inconclusive') {
    const isVacuous = head.properties.some(({ verdict }) => verdict === 'vacuous');
    return {
      status: 'unknown',
      sign: '?',
      badge: isVacuous ? 'not exercised' : 'inconclusive',
      summary: message,
    };
  }
  if (reported !== undefined)
    return { status: 'shown', sign: '✗', badge: 'expected failure', summary: message };
  const excused = head.properties.find((property) => property.excused);
  if (excused !== undefined) {
    const summary = t('{property} was violated and excused: {reason}.', {
      property: translate(excused.checked ?? excused.name),
      reason: translate(excused.notJudged!),
    });
    return { status: 'holds', sign: '✓', badge: 'excused', summary };
  }
  const passed = describePassingRun(head);
  const summary =
    head.assumed === undefined
      ? passed
      : t('{summary} (assumed: {assumed})', { summary: passed, assumed: head.assumed });
  return { status: 'holds', sign: '✓', badge: 'passed', summary };
}

function describeResult(reported: PropertyData, head: RunHead): string {
  if (reported.declared === 'violated' && reported.verdict === 'holds')
    return t('{property} was expected to fail, but passed in this run.', {
      property: translate(reported.checked ?? reported.name),
    });
  const text = reported.sentence.trim();
  if (text === '')
    return `${reported.checked ?? reported.name}: ${formatVerdict(reported.verdict)}.`;
  return capitalizeUnlessName(text, [
    ...head.nodes.map(({ name }) => name),
    ...head.faults.map(({ id }) => id),
    ...new Set(head.operations.flatMap(({ key }) => (typeof key === 'string' ? key : []))),
  ]);
}

function describePassingRun({ title, properties }: RunHead): string {
  if (title !== '') return title;
  const checked = properties.filter(
    ({ verdict, notJudged }) => verdict === 'holds' && notJudged === undefined,
  );
  return checked.length === 1
    ? `${checked[0]!.checked ?? checked[0]!.name} passed.`
    : `All ${checked.length} properties passed.`;
}
