// A timeout that is longer than the run would never act. Some runs therefore get one fault that
// outlasts it, and last longer.

import { DURATION_PATTERN } from '../../protocols/index.ts';
import {
  fillBag,
  LONG_KINDS,
  NEMESIS_GENERATORS,
  type Fault,
  type NemesisKind,
  type RandomStream,
} from '../../sim/index.ts';
import { isMapping } from '../../util/index.ts';
import { listOpenRisks } from '../model/open-risks.ts';
import { isBasedOnBuiltIn } from '../model/registry.ts';
import { listTriggers } from '../model/risks.ts';
import type { Scenario } from '../model/scenario.ts';
import { parseDurationUs } from '../spec/units.ts';

/** Outlasting more than this would make a run cost as much as a campaign. */
export const MAX_OUTLASTED_US = 120_000_000;
const OUTLASTING_PPM = 250_000;

/** Lists the durations under `config`. Of a range, the longest counts. */
export function listWrittenTimeouts(config: unknown): Scenario['writtenTimeouts'] {
  return Object.entries(isMapping(config) ? config : {}).flatMap(([setting, value]) => {
    const last: unknown = [value].flat().at(-1);
    const isDuration = typeof last === 'string' && DURATION_PATTERN.test(last);
    return isDuration ? [{ setting, us: parseDurationUs(last) }] : [];
  });
}

/** Weights and an end of the random faults are the user's own limits. */
export function mayOutlast({ subject, nemesis, assumes, durationUs }: Scenario): boolean {
  return (
    isBasedOnBuiltIn(subject) &&
    nemesis?.isDefault === true &&
    nemesis.untilUs === durationUs &&
    !assumes.includes('no fault outlasts the run')
  );
}

/** Returns the fault and the extension of the run, or nothing for most seeds. */
export function drawOutlastingFaults(
  scenario: Scenario,
  omitted: readonly NemesisKind[],
  stream: RandomStream,
): Fault[] {
  if (!mayOutlast(scenario) || !stream.chance(OUTLASTING_PPM)) return [];
  const { durationUs, writtenTimeouts } = scenario;
  const { profile, fromUs } = scenario.nemesis!;
  const spanUs = durationUs - fromUs;
  const bag = fillBag(profile, LONG_KINDS).filter((kind) => !omitted.includes(kind));
  const targets = [
    ...listOpenRisks(scenario).flatMap((risk) =>
      risk.timeoutUs === undefined ? [] : [{ us: risk.timeoutUs, kinds: listTriggers(risk) }],
    ),
    ...writtenTimeouts.map(({ us }) => ({ us, kinds: LONG_KINDS })),
  ]
    .map(({ us, kinds }) => ({ us, kinds: bag.filter((kind) => kinds.includes(kind)) }))
    // The other long faults outlast what is shorter.
    .filter(({ us, kinds }) => kinds.length > 0 && us > (spanUs * 2) / 3 && us <= MAX_OUTLASTED_US);
  if (targets.length === 0) return [];
  const { us, kinds } = stream.pick(targets);
  const toMs = (time: number): number => Math.ceil(time / 1_000);
  const longUs = 1_000 * stream.between(toMs(us * 1.2), toMs(us * 1.5));
  const atUs = fromUs + 1_000 * stream.between(0, toMs(spanUs / 2));
  const action = NEMESIS_GENERATORS.get(stream.pick(kinds))!.draw(stream, longUs);
  // Late messages are those of a short period, but each is held for that long.
  const forUs = action.kind === 'late' ? 1_000 * toMs(spanUs / 2) : longUs;
  return [
    { id: 'long-timeout', start: { atUs }, end: { forUs }, action },
    {
      id: 'longer-run',
      start: { atUs: fromUs },
      end: null,
      action: { kind: 'extend-duration', extendByUs: longUs + 1_000 * toMs(spanUs / 2) },
    },
  ];
}
