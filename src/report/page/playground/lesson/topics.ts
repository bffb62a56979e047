// Guesses what a claim is about, from the output that the index quotes for it. That only chooses
// what to show.

import { displayName } from '../../../../util/index.ts';
import type { MetricData, RunHead } from '../../../html/report-data.ts';
import { formatSeconds } from '../../../text/format.ts';
import type { RunModel } from '../../model/run-model.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import { isConsistency, listViolations } from './violations.ts';

const MAX_REQUIRED_METRICS = 2;
const ABOUT_AVAILABILITY = /requests served|operations succeeded/;
const ABOUT_OPERATIONS =
  /\b(?:read|write|cas)\b.*: (?:ok|failed: )|linearizable|sequential|causal|#\d|^Stale read|\d operations succeeded/;

export function findMetric({ run }: OpenScenario, name: string): MetricData | undefined {
  return run.model.data.head.figures?.find((metric) => displayName(metric.name) === name);
}

/** Returns the displayed names of the metrics and properties that the lesson is about. */
export function listTopics(
  scenarios: readonly OpenScenario[],
  quotes: readonly string[],
): string[] {
  const heads = scenarios.map(({ run }) => run.model.data.head);
  const metrics = heads.flatMap(({ figures = [] }) => figures);
  const names = [...metrics, ...heads.flatMap(({ properties }) => properties)].map(({ name }) =>
    displayName(name),
  );
  const quoted = quotes.flatMap((quote) => {
    const words = ` ${quote.replace(ABOUT_AVAILABILITY, 'availability').replace('stale reads', 'stale-reads')} `;
    return names.filter(
      (name) => words.startsWith(` ${name} `) || words.includes(` ${name} is violated`),
    );
  });
  const shown = heads
    .flatMap(({ properties }) => properties)
    .filter(
      ({ verdict, sentence }) =>
        verdict === 'violated' && quotes.some((quote) => sentence.includes(quote)),
    )
    .map(({ name }) => displayName(name));
  const isAboutEvents =
    quotes.length > 0 &&
    scenarios.every(
      ({ document, run }) =>
        document.workload === undefined || listQuotedMoments(run.model, quotes).length > 0,
    );
  if (quoted.length + shown.length > 0 || isAboutEvents) return [...new Set([...quoted, ...shown])];
  const differs = (name: string): boolean =>
    new Set(scenarios.map((scenario) => findMetric(scenario, name)?.value)).size > 1;
  const required = new Set(
    metrics.filter(({ isRequired }) => isRequired).map(({ name }) => displayName(name)),
  );
  return [...required]
    .filter((name) => scenarios.length === 1 || differs(name))
    .slice(0, MAX_REQUIRED_METRICS);
}

/** Whether the lesson is about what the clients saw, and not about the servers. */
export function isAboutHistory(
  scenarios: readonly OpenScenario[],
  quotes: readonly string[],
): boolean {
  // Lag explains a stale read from a replica better than the order of operations does.
  const isAboutLag = scenarios.every(
    ({ document, run }) =>
      document.protocol === 'replication' &&
      listViolations(run.model)
        .map(({ name }) => name)
        .join() === 'linearizable',
  );
  if (quotes.length > 0)
    return (
      (!isAboutLag || quotes.some((quote) => isConsistency(quote.split(' ')[0]!))) &&
      quotes.every((quote) => ABOUT_OPERATIONS.test(quote))
    );
  return scenarios.some(
    ({ document: { properties = {} }, run }) =>
      Object.keys(properties).some((name) => /sequential|causal/.test(name)) &&
      listViolations(run.model).some(
        ({ property }) => isConsistency(property.name) && property.declared === 'violated',
      ),
  );
}

export function putTopicsFirst<T extends { readonly name: string }>(
  items: readonly T[],
  topics: readonly string[],
): T[] {
  return items.toSorted(
    (a, b) => Number(topics.includes(b.name)) - Number(topics.includes(a.name)),
  );
}

/** Returns the first required event that each quote matches. */
export function listQuotedMoments(
  { data }: RunModel,
  quotes: readonly string[],
): NonNullable<RunHead['moments']> {
  return quotes.flatMap(
    (quote) =>
      data.head.moments?.find(({ timeUs, text }) =>
        `${formatSeconds(timeUs)} ${text}`.includes(quote),
      ) ?? [],
  );
}
