import { formatMetric, getVerdictLabel, type RunResult } from '../../scenario/index.ts';
import type { Figure } from '../../protocols/index.ts';
import { capitalizeUnlessName } from '../../util/index.ts';
import { diffMetrics } from './metric-diff.ts';
import { formatUnchecked } from '../text/verdict-text.ts';

/** The metrics to compare after those that the scenario requires, most informative first. */
const KEY_METRICS = [
  'availability',
  'stale-reads-share',
  'outage-max',
  'refused',
  'data-reads',
  'read-latency-p99',
  'write-latency-p99',
];
/** Values within this ratio of each other count as equal. */
const MIN_NOTABLE_RATIO = 1.2;
const MAX_METRICS = 2;

/**
 * Summarizes the difference in one sentence: a property that only one run violates, or else the
 * metrics that differ most notably.
 */
export function summarizeDiff(a: RunResult, b: RunResult): string {
  const broken = [
    ['A', findViolationOnlyIn(a, b), 'B'],
    ['B', findViolationOnlyIn(b, a), 'A'],
  ] as const;
  for (const [run, property, other] of broken)
    if (property !== undefined) {
      const names = [...a.scenario.servers, ...a.scenario.clients];
      const message = capitalizeUnlessName(property.sentence.replace(/\.$/, ''), names);
      const contrast = describeContrast(property.name, run === 'A' ? [a, b] : [b, a], other);
      return `${property.name} is violated in ${run} but ${contrast}. ${message}.`;
    }
  const differences = findNotableMetrics(a, b).map(
    ({ name, a: inA, b: inB }) => `${name} is ${inA} in A and ${inB} in B`,
  );
  return differences.length === 0
    ? 'No property passes in one run and fails in the other, and the main metrics are similar.'
    : `No property passes in one run and fails in the other, but ${differences.join('; ')}.`;
}

/** A run that left out the operations or the check has not passed the same test. */
function describeContrast(
  property: string,
  [failing, other]: readonly [RunResult, RunResult],
  name: string,
): string {
  const same = other.properties.find((one) => one.name === property)!;
  if (getVerdictLabel(same) !== 'holds') return `${formatUnchecked(same)} in ${name}`;
  const skipped = other.scenario.script
    .filter(({ id }) => failing.world.invokedSteps.has(id) && !other.world.invokedSteps.has(id))
    .map(({ id, client, f }) => `${id} (${client}'s ${f})`);
  return skipped.length === 0
    ? `passes in ${name}`
    : `not in ${name}, which never ran ${skipped.join(', ')}`;
}

function findViolationOnlyIn(
  one: RunResult,
  other: RunResult,
): RunResult['properties'][number] | undefined {
  return one.properties.find(
    ({ name, verdict }) =>
      verdict === 'violated' &&
      other.properties.some((same) => same.name === name && same.verdict === 'holds'),
  );
}

function findNotableMetrics(
  a: RunResult,
  b: RunResult,
): readonly { readonly name: string; readonly a: string; readonly b: string }[] {
  const required = [a, b].flatMap(({ scenario }) => Object.keys(scenario.required.figures));
  const names = [...new Set([...required, ...KEY_METRICS])];
  const differing = new Set(diffMetrics(a.figures, b.figures).map(({ name }) => name));
  return names
    .filter((name) => differing.has(name))
    .flatMap((name) => {
      const [inA, inB] = [a, b].map(({ figures }) => figures.find((one) => one.name === name));
      return inA === undefined || inB === undefined || !differsNotably(inA, inB)
        ? []
        : [{ name, a: formatMetric(inA), b: formatMetric(inB) }];
    })
    .slice(0, MAX_METRICS);
}

function differsNotably({ value: a }: Figure, { value: b }: Figure): boolean {
  const [less, more] = a < b ? [a, b] : [b, a];
  return more > less * MIN_NOTABLE_RATIO;
}
