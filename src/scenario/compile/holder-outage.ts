// A lease expires only if its holder is out of action while the servers and a rival are well.
// Overlapping random faults seldom arrange that, and a campaign on a real library has few runs.

import { NEMESIS_GENERATORS, type Fault, type RandomStream } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';
import { getSystemTimes } from './system-times.ts';

const OUTAGE_PPM = 600_000;

/** Draws an outage of the first client of a lock adapter that begins a long hold, or returns null. */
export function drawHolderOutage(scenario: Scenario, stream: RandomStream): Fault | null {
  const { subject, nemesis, durationUs } = scenario;
  const outages = subject.campaign?.holderOutages;
  if (outages === undefined || nemesis === null) return null;
  // A trigger could fire outside the period that the scenario allows.
  if (nemesis.fromUs > 0 || (nemesis.untilUs ?? Infinity) < durationUs) return null;
  const kinds = outages.filter((kind) => (nemesis.profile.weights[kind] ?? 0) > 0);
  if (kinds.length === 0 || !stream.chance(OUTAGE_PPM)) return null;
  const leaseMs = Math.ceil(Math.max(...getSystemTimes(scenario).timeoutsUs) / 1_000);
  const forUs = 1_000 * stream.between(Math.ceil(1.5 * leaseMs), 3 * leaseMs);
  return {
    id: 'long-holder',
    start: {
      when: { kind: 'mark', mark: 'acquired', node: null, where: { isLong: true }, nth: 1 },
      // The lease may have been renewed by then.
      delayUs: 1_000 * stream.below(leaseMs),
    },
    end: { forUs },
    action: NEMESIS_GENERATORS.get(stream.pick(kinds))!.draw(stream, forUs),
  };
}
