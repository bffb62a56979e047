import type { Figure } from '../../protocols/index.ts';
import type { RequiredMetric } from '../model/requirements.ts';
import type { Problems } from '../spec/problems.ts';
import type { RequiredMetricEntry } from '../spec/schema.ts';
import { parseDurationUs } from '../spec/units.ts';

type Unit = Figure['unit'];

/** A duration without a unit is in microseconds. A smaller number was probably meant as ms. */
const MIN_PLAIN_US = 10_000;

const UNITS: Readonly<Record<Unit, { readonly noun: string; readonly example: string }>> = {
  us: { noun: 'a duration', example: '150ms' },
  percent: { noun: 'a percentage', example: '95%' },
  count: { noun: 'a count', example: '7' },
};

/**
 * Compiles the bounds of one metric under `require.metrics`.
 * @param unit Undefined if the protocol does not declare the metric. The run then checks the unit.
 */
export function compileMetricBounds(
  name: string,
  entry: RequiredMetricEntry,
  unit: Unit | undefined,
  problems: Problems,
): RequiredMetric {
  const path = ['require', 'metrics', name];
  let writtenUnit: Unit | undefined;
  let hasWrongUnit = false;
  for (const key of ['atLeast', 'atMost'] as const) {
    const bound = entry[key];
    if (typeof bound === 'number' && unit === 'us' && bound > 1 && bound < MIN_PLAIN_US)
      problems.warn(
        [...path, key],
        `${name} is a duration, so ${bound} means ${bound} microseconds`,
        `add the unit, as in ${bound}ms`,
      );
    if (typeof bound !== 'string') continue;
    const boundUnit = bound.endsWith('%') ? 'percent' : 'us';
    const expected = unit ?? writtenUnit ?? boundUnit;
    writtenUnit = boundUnit;
    if (boundUnit === expected) continue;
    hasWrongUnit = true;
    problems.add(
      [...path, key],
      `${name} is ${UNITS[expected].noun}, but ${bound} is ${UNITS[boundUnit].noun}`,
      `write ${UNITS[expected].noun}, such as ${UNITS[expected].example}`,
    );
  }
  const atLeast = parseBound(entry.atLeast ?? 0);
  const atMost = parseBound(entry.atMost ?? Infinity);
  if (atLeast > atMost && !hasWrongUnit)
    problems.add(
      path,
      `atLeast (${String(entry.atLeast)}) is greater than atMost (${String(entry.atMost)})`,
      'lower `atLeast` or raise `atMost`',
      'atLeast',
    );
  return {
    atLeast,
    atMost,
    ...(writtenUnit === 'us' ? { isTime: true } : {}),
    ...(writtenUnit === 'percent' ? { isPercent: true } : {}),
  };
}

function parseBound(bound: number | string): number {
  if (typeof bound === 'number') return bound;
  return bound.endsWith('%') ? Number(bound.slice(0, -1)) : parseDurationUs(bound);
}
