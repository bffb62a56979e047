// The last step of a lesson, which says what its runs showed.

import { formatSeconds } from '../../../text/format.ts';
import { buildHeadline } from '../../model/headline.ts';
import { t, translate } from '../../texts/translate.ts';
import { findHorizonUs } from '../reader-faults.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import { MAX_TELLING_FAULTS } from './candidates.ts';
import { describeMoment } from './describe-event.ts';
import { mergeLines, type Line } from './steps.ts';
import { findMetric, listQuotedMoments, putTopicsFirst } from './topics.ts';
import { listPassed, listViolations } from './violations.ts';

const MAX_LINES = 4;

export function getLetter(run: number): string {
  return String.fromCharCode(65 + run);
}

export function conclude(
  scenarios: readonly OpenScenario[],
  topics: readonly string[],
  quotes: readonly string[],
): Line[] {
  const runs = [...scenarios.keys()];
  const merge = (describe: (scenario: OpenScenario) => readonly Omit<Line, 'runs'>[]): Line[] =>
    mergeLines(
      scenarios.flatMap((scenario, run) =>
        describe(scenario).map((line) => ({ ...line, runs: [run] })),
      ),
    );
  const isOver = (scenario: OpenScenario): boolean => findHorizonUs(scenario) === Infinity;
  const findings = [
    ...(scenarios.every(isOver) ? topics : [])
      .flatMap((name) => describeMetric(scenarios, name) ?? [])
      .map((text) => ({ runs, text })),
    ...merge((scenario) =>
      (isOver(scenario) ? listFindings(scenario, topics, quotes) : []).map((text) => ({ text })),
    ),
  ];
  const verdicts = merge((scenario) =>
    describeVerdict(scenario, scenarios, topics, findings.length > 0),
  );
  const lines = [...findings.slice(0, Math.max(2, MAX_LINES - verdicts.length)), ...verdicts];
  const reminders = merge((scenario) =>
    (isOver(scenario) ? listReminders(scenario, quotes) : []).map((text) => ({ text })),
  );
  return [...reminders.slice(0, Math.max(0, MAX_LINES - 1 - lines.length)), ...lines];
}

/** Repeats the decisive events, or sums up a run with too many faults to tell. */
function listReminders({ run: { model } }: OpenScenario, quotes: readonly string[]): string[] {
  const { faults } = model.data.head;
  const decisive = listQuotedMoments(model, quotes);
  if (decisive.length > 0)
    return decisive
      .toSorted((a, b) => a.row - b.row)
      .map((moment) => `${formatSeconds(moment.timeUs)}: ${describeMoment(moment)}`);
  const count = faults.filter(({ effect, kind }) => effect > 0 && kind !== 'fire-timer').length;
  return count > MAX_TELLING_FAULTS ? [t('The run had {count} faults.', { count })] : [];
}

function describeMetric(scenarios: readonly OpenScenario[], name: string): string | null {
  const metrics = scenarios.map((scenario) => findMetric(scenario, name));
  const meaning = metrics.find((metric) => metric !== undefined)?.sentence.replace(/\.$/, '');
  if (meaning === undefined) return null;
  const values = metrics.flatMap((metric, run) => {
    if (metric === undefined) return [];
    return metrics.length === 1
      ? metric.value
      : t('{value} in {run}', { value: metric.value, run: getLetter(run) });
  });
  return `${translate(meaning || name)}: ${values.join(', ')}`;
}

/** Lists what no single event shows: properties that held, final states, and events that never came. */
function listFindings(
  { run, statements, absentEvents, finalStates }: OpenScenario,
  topics: readonly string[],
  quotes: readonly string[],
): string[] {
  const isQuoted = (text: string): boolean => quotes.some((quote) => text.includes(quote));
  const absent = quotes.length === 0 ? absentEvents : absentEvents.filter(isQuoted);
  return [
    ...listPassed(run.model)
      .filter((name) => topics.includes(name))
      .map((name) =>
        t('{property} holds: {statement}', {
          property: translate(name),
          statement: translate(statements[name] ?? name),
        }),
      ),
    ...absent.map((text) => t('In the whole run, {absence}', { absence: translate(text) })),
    ...finalStates.filter(isQuoted).map((text) => translate(text)),
  ];
}

function describeVerdict(
  scenario: OpenScenario,
  all: readonly OpenScenario[],
  topics: readonly string[],
  hasFindings: boolean,
): Omit<Line, 'runs'>[] {
  const { model } = scenario.run;
  const horizonUs = findHorizonUs(scenario);
  const violations = putTopicsFirst(listViolations(model, horizonUs), topics);
  const own = violations.find(({ name }) =>
    all.some(({ run }) => listPassed(run.model).includes(name)),
  );
  const [avoided] = listAvoided(scenario, all, topics);
  const worst = own ?? violations[0];
  const { status, summary } = buildHeadline(model.data.head);
  if (avoided !== undefined && own === undefined && horizonUs === Infinity && status !== 'unknown')
    return hasFindings
      ? []
      : [
          {
            text: t('{property} holds: {statement}', {
              property: translate(avoided),
              statement: translate(scenario.statements[avoided] ?? avoided),
            }),
          },
        ];
  if (worst !== undefined)
    return [
      {
        isViolation: true,
        text: t('{property} is violated: {evidence}', {
          property: translate(worst.name),
          evidence: translate(worst.property.sentence),
        }),
      },
    ];
  // Some checks decide only after the faults, and an action must not hide them.
  const [later] = listViolations(model);
  if (later !== undefined)
    return [
      {
        isViolation: true,
        text: t('If all faults ended now, the rest of the run would violate {property}.', {
          property: translate(later.name),
        }),
      },
    ];
  if (horizonUs < Infinity)
    return [{ text: t('No check has failed so far. Your faults last until you end them.') }];
  if (status !== 'holds') return [{ text: translate(summary) }];
  return hasFindings ? [] : [{ text: t('No check failed.') }];
}

/** Lists the properties that hold in this run, but that a compared one has violated by then. */
export function listAvoided(
  scenario: OpenScenario,
  all: readonly OpenScenario[],
  topics: readonly string[],
  untilUs = Infinity,
): string[] {
  const passed = listPassed(scenario.run.model);
  const violated = all.flatMap((other) =>
    listViolations(other.run.model, Math.min(untilUs, findHorizonUs(other))),
  );
  return [...new Set(putTopicsFirst(violated, topics).map(({ name }) => name))].filter((name) =>
    passed.includes(name),
  );
}
