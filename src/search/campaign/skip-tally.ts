import type { RunResult } from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import { getTallies } from './campaign-subject.ts';

/** The checks of an adapter depend on what it reports, so a campaign may never exercise one. */
export interface SkipTally {
  /** By scenario and property: why runs skipped it, or null if any run checked it. */
  skips?: Record<string, Record<string, string | null>>;
}

interface UncheckedProperty {
  readonly scenario: string;
  readonly property: string;
  readonly reason: string;
}

export function measureSkips(name: string, { scenario, properties }: RunResult): SkipTally {
  if (getTallies(scenario.subject).countsSkips !== true) return {};
  const reasons = properties.map((one) => [one.name, one.notJudged ?? null] as const);
  return { skips: { [name]: Object.fromEntries(reasons) } };
}

/** The result does not depend on the order in which parts are merged. */
export function mergeSkips(total: SkipTally, { skips = {} }: SkipTally): void {
  for (const [scenario, reasons] of Object.entries(skips)) {
    const merged = ((total.skips ??= {})[scenario] ??= {});
    for (const [property, reason] of Object.entries(reasons)) {
      const { [property]: other = reason } = merged;
      merged[property] =
        reason === null || other === null ? null : [reason, other].sort(compareText)[0]!;
    }
  }
}

export function listUnchecked({ skips = {} }: SkipTally): UncheckedProperty[] {
  return Object.entries(skips)
    .flatMap(([scenario, reasons]) =>
      Object.entries(reasons).flatMap(([property, reason]) =>
        reason === null ? [] : { scenario, property, reason },
      ),
    )
    .sort((a, b) => compareText(a.scenario, b.scenario) || compareText(a.property, b.property));
}
