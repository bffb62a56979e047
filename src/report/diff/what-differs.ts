import { figureText } from '../../scenario/metrics/figure-text.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Figure } from '../../protocols/kit/protocol.ts';
import { asSentence } from '../../util/text/plain-text.ts';
import { figureDifferences } from './figure-diff.ts';

/** Figures that tell the most of a run, the most telling first, where its scenario names none. */
const TELLING = [
  'availability',
  'stale-reads-share',
  'outage-max',
  'refused',
  'data-reads',
  'read-latency-p99',
  'write-latency-p99',
];
/** Less is the same. */
const TELLING_RATIO = 1.2;
const MOST = 2;

/** What became of the difference, in a sentence: what is broken in one run alone, else what was measured. */
export function whatDiffers(a: RunResult, b: RunResult): string {
  const broken = [
    ['A', brokenOnlyIn(a, b), 'B'],
    ['B', brokenOnlyIn(b, a), 'A'],
  ] as const;
  for (const [run, property, other] of broken)
    if (property !== undefined) {
      const names = [...a.scenario.servers, ...a.scenario.clients];
      const sentence = asSentence(property.sentence.replace(/\.$/, ''), names);
      return `Only in ${run} is ${property.name} violated: ${sentence}. In ${other} it holds.`;
    }
  const told = tellingFigures(a, b).map(
    ({ name, a: inA, b: inB }) => `${name} is ${inA} in A and ${inB} in B`,
  );
  return told.length === 0
    ? 'Both come to the same, at other times.'
    : `The same holds in both, and ${told.join('; ')}.`;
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
