import { figureText } from '../../scenario/metrics/figure-text.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Figure } from '../../protocols/kit/protocol.ts';
import { asSentence } from '../../util/text/plain-text.ts';
import { figureDifferences } from './figure-diff.ts';
import { displayName } from '../../util/aliases.ts';

/** The metrics to compare after those that the scenario requires, most informative first. */
const TELLING = [
  'availability',
  'stale-reads-share',
  'outage-max',
  'refused',
  'data-reads',
  'read-latency-p99',
  'write-latency-p99',
];
/** Values within this ratio of each other count as equal. */
const TELLING_RATIO = 1.2;
const MOST = 2;

/**
 * Summarizes the difference in one sentence: a property that only one run violates, or else the
 * metrics that differ most notably.
 */
export function whatDiffers(a: RunResult, b: RunResult): string {
  const broken = [
    ['A', brokenOnlyIn(a, b), 'B'],
    ['B', brokenOnlyIn(b, a), 'A'],
  ] as const;
  for (const [run, property, other] of broken)
    if (property !== undefined) {
      const names = [...a.scenario.servers, ...a.scenario.clients];
      const sentence = asSentence(property.sentence.replace(/\.$/, ''), names);
      return `${displayName(property.name)} is violated in ${run} but passes in ${other}. ${sentence}.`;
    }
  const told = tellingFigures(a, b).map(
    ({ name, a: inA, b: inB }) => `${displayName(name)} is ${inA} in A and ${inB} in B`,
  );
  return told.length === 0
    ? 'No property passes in one run and fails in the other, and the main metrics are similar.'
    : `No property passes in one run and fails in the other, but ${told.join('; ')}.`;
}

function brokenOnlyIn(
  one: RunResult,
  other: RunResult,
): RunResult['properties'][number] | undefined {
  return one.properties.find(
    ({ name, verdict }) =>
      verdict === 'violated' &&
      other.properties.some((same) => same.name === name && same.verdict === 'holds'),
  );
}

function tellingFigures(
  a: RunResult,
  b: RunResult,
): readonly { readonly name: string; readonly a: string; readonly b: string }[] {
  const asked = [a, b].flatMap(({ scenario }) => Object.keys(scenario.required.figures));
  const names = [...new Set([...asked, ...TELLING])];
  const differing = new Set(figureDifferences(a.figures, b.figures).map(({ name }) => name));
  return names
    .filter((name) => differing.has(name))
    .flatMap((name) => {
      const [inA, inB] = [a, b].map(({ figures }) => figures.find((one) => one.name === name));
      return inA === undefined || inB === undefined || !isTelling(inA, inB)
        ? []
        : [{ name, a: figureText(inA), b: figureText(inB) }];
    })
    .slice(0, MOST);
}

function isTelling({ value: a }: Figure, { value: b }: Figure): boolean {
  const [less, more] = a < b ? [a, b] : [b, a];
  return more > less * TELLING_RATIO;
}
