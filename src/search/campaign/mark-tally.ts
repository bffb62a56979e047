// Counts the marks that a user's program publishes, or that a scenario waits for.

import type { Scenario } from '../../scenario/index.ts';
import { listPublishedMarks, MAX_PUBLISHED_MARKS, TOO_MANY_MARKS } from '../../sim/index.ts';
import { compareText } from '../../util/index.ts';
import type { Subject } from '../documents/document.ts';
import type { RunReport } from './seed-runner.ts';
import { compareSeeds } from './seeds.ts';

export interface MarkCount {
  readonly name: string;
  readonly runs: number;
  /** The smallest seed that reached it. Missing if `runs` is 0. */
  readonly seed?: string;
}

export interface MarkTally {
  /** By scenario, and ordered by name. Missing if there are no such marks. */
  ownMarks?: Record<string, MarkCount[]>;
}

export function addOwnMarks(tally: MarkTally, scenario: string, report: RunReport): void {
  const { result, marks, seed } = report;
  const published = listPublishedMarks(result.world.simulation);
  const names = new Set([...published, ...listAwaitedMarks(result.scenario)]);
  const counts = [...names].map((name) =>
    published.includes(name) || marks.has(name) ? { name, runs: 1, seed } : { name, runs: 0 },
  );
  if (counts.length > 0) mergeOwnMarks(tally, { ownMarks: { [scenario]: counts } });
}

/** Includes the triggers that no check requires, so that the summary names a misspelt one. */
function listAwaitedMarks({ requiredMarks = [], faults, mayMiss, subject }: Scenario): string[] {
  const optional = (subject.isBuiltIn ? [] : faults).flatMap(({ id, start, end }) => [
    ...(mayMiss.has(id) ? [start] : []),
    ...(end !== null && 'until' in end ? [end.until] : []),
  ]);
  const triggers = optional.flatMap((moment) =>
    'when' in moment && moment.when.kind === 'mark' ? [moment.when.mark] : [],
  );
  return [...requiredMarks, ...triggers];
}

export function mergeOwnMarks(total: MarkTally, part: MarkTally): void {
  for (const [scenario, added] of Object.entries(part.ownMarks ?? {})) {
    const byName = Map.groupBy([...listOwnMarks(total, scenario), ...added], ({ name }) => name);
    const sums = [...byName].map(([name, counts]): MarkCount => {
      const [seed] = counts.flatMap((count) => count.seed ?? []).sort(compareSeeds);
      const runs = counts.reduce((sum, count) => sum + count.runs, 0);
      return { name, runs, ...(seed !== undefined && { seed }) };
    });
    (total.ownMarks ??= {})[scenario] = sums.sort((a, b) => compareText(a.name, b.name));
  }
}

export function listOwnMarks({ ownMarks = {} }: MarkTally, scenario: string): MarkCount[] {
  return Object.hasOwn(ownMarks, scenario) ? ownMarks[scenario]! : [];
}

/** Lists the entries of `requiredMarks` that no run reached. */
export function listMissedMarks(tally: MarkTally, { document }: Subject): string[] {
  const reached = listOwnMarks(tally, document.name).filter(({ runs }) => runs > 0);
  return (document.requiredMarks ?? []).filter(
    (mark) => !reached.some(({ name }) => name === mark),
  );
}

/** Each run may stay within the limit although its names contain random values. */
export function describeExcessMarks({ ownMarks = {} }: MarkTally): string[] {
  return Object.entries(ownMarks)
    .filter(([, counts]) => counts.filter(({ runs }) => runs > 0).length > MAX_PUBLISHED_MARKS)
    .map(([scenario]) => `the runs of ${scenario} published ${TOO_MANY_MARKS}`);
}
