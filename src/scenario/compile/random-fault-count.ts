import { SHORT_KINDS } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Problems } from '../spec/problems.ts';
import { MAX_DURATION_US } from '../../protocols/index.ts';
import { writeDuration } from '../spec/units.ts';

/** A run draws its whole schedule before the first event. This many faults take about a second. */
const MAX_RANDOM_FAULTS = 100_000;

export function checkRandomFaultCount(
  { nemesis, durationUs, subject }: Scenario,
  problems: Problems,
): void {
  if (nemesis === null || nemesis.isAuto === true) return;
  // The longest duration stands for that of a test whose body has not run yet.
  if (subject.isTest === true && durationUs === MAX_DURATION_US) return;
  const { weights, gapMinUs, gapMaxUs } = nemesis.profile;
  if (gapMaxUs === 0 || SHORT_KINDS.every((kind) => !weights[kind])) return;
  const gapUs = (gapMinUs + gapMaxUs) / 2;
  const spanUs = Math.min(nemesis.untilUs ?? Infinity, durationUs) - nemesis.fromUs;
  if (spanUs / gapUs > MAX_RANDOM_FAULTS)
    problems.add(
      ['duration'],
      `the run would have about ${Math.round(spanUs / gapUs)} random faults, and the limit is ${MAX_RANDOM_FAULTS}`,
      `use at most ${writeDuration(nemesis.fromUs + gapUs * MAX_RANDOM_FAULTS)}, or set a longer \`gap\` or an earlier \`until\` under \`faults\``,
    );
}
