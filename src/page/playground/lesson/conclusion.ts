// The last step of a lesson, which says what its runs showed.

import { buildHeadline } from '../../model/headline.ts';
import { t, translate } from '../../texts/translate.ts';
import { findHorizonUs } from '../reader-faults.ts';
import { findMetric, type OpenScenario } from '../engine/open-scenario.ts';
import { describeViolation } from './describe-event.ts';
import { mergeLines, type Line } from './steps.ts';
import { listPassed, listViolations, putTopicsFirst } from './violations.ts';
import type { Cursor } from '../../model/cursor.ts';

export function getLetter(run: number): string {
  return String.fromCharCode(65 + run);
}

/** @param reason The written reason of the claim. Runs without one end with their verdicts. */
export function conclude(
  scenarios: readonly OpenScenario[],
  topics: readonly string[],
  reason: string | undefined,
): Line[] {
  const runs = [...scenarios.keys()];
  const isOver = scenarios.every((scenario) => findHorizonUs(scenario) === Infinity);
  const metrics = (isOver ? topics : [])
    .flatMap((name) => describeMetric(scenarios, name) ?? [])
    .map((text) => ({ runs, text }));
  if (reason !== undefined) return [...metrics, { runs, text: reason, isReason: true }];
  const verdicts = scenarios.map((scenario, run) => ({
    ...describeVerdict(scenario, scenarios, topics),
    runs: [run],
  }));
  return [...metrics, ...mergeLines(verdicts)];
}

function describeMetric(scenarios: readonly OpenScenario[], name: string): string | null {
  const metrics = scenarios.map((scenario) => findMetric(scenario, name));
  const first = metrics.find((metric) => metric !== undefined);
  if (first === undefined) return null;
  const meaning = first.facts?.sentence ?? (first.sentence || name);
  const values = metrics.flatMap((metric, run) => {
    if (metric === undefined) return [];
    return metrics.length === 1
      ? metric.value
      : t('{value} in {run}', { value: metric.value, run: getLetter(run) });
  });
  return `${translate(meaning).replace(/[.。]$/, '')}: ${values.join(', ')}`;
}

function describeVerdict(
  scenario: OpenScenario,
  all: readonly OpenScenario[],
  topics: readonly string[],
): Omit<Line, 'runs'> {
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
    return {
      text: t('{property} holds: {statement}', {
        property: translate(avoided),
        statement: translate(scenario.statements[avoided] ?? avoided),
      }),
    };
  if (worst !== undefined)
    return {
      isViolation: true,
      text: t('{property} is violated: {evidence}', {
        property: translate(worst.name),
        evidence: describeViolation(worst.property),
      }),
    };
  // Some checks decide only after the faults, and an action must not hide them.
  const [later] = listViolations(model);
  if (later !== undefined)
    return {
      isViolation: true,
      text: t('If all faults ended now, the rest of the run would violate {property}.', {
        property: translate(later.name),
      }),
    };
  if (horizonUs < Infinity)
    return { text: t('No check has failed so far. Your faults last until you end them.') };
  if (status !== 'holds') return { text: translate(summary) };
  return { text: t('No check failed.') };
}

/** Lists the properties that hold in this run, but that a compared one has violated by then. */
export function listAvoided(
  scenario: OpenScenario,
  all: readonly OpenScenario[],
  topics: readonly string[],
  cursors: readonly Cursor[] = [],
): string[] {
  const passed = listPassed(scenario.run.model);
  const violated = all.flatMap((other, run) =>
    listViolations(
      other.run.model,
      cursors[run]?.timeUs ?? findHorizonUs(other),
      cursors[run]?.row,
    ),
  );
  return [...new Set(putTopicsFirst(violated, topics).map(({ name }) => name))].filter((name) =>
    passed.includes(name),
  );
}
