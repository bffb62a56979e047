import {
  NEMESIS_KINDS,
  NEMESIS_PROFILES,
  affectsClients,
  type NemesisProfile,
} from '../../sim/faults/nemesis-profile.ts';
import type { Problems } from '../spec/problems.ts';
import type { Scenario } from '../scenario.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs } from '../spec/units.ts';
import { adviseAdding } from './target.ts';

/**
 * Removes the fault kinds that the protocol cannot tolerate from the weights, unless that would
 * leave none.
 */
export function omitUntolerated(
  weights: NemesisProfile['weights'],
  untolerated: readonly string[],
): NemesisProfile['weights'] {
  const rest = Object.entries(weights).filter(([kind]) => !untolerated.includes(kind));
  return rest.length === 0 ? weights : Object.fromEntries(rest);
}

/** Compiles the profile of random faults: a name, or a mapping that changes one. */
export function compileNemesis(
  nemesis: ScenarioFile['nemesis'],
  clients: readonly string[],
  durationUs: number,
  untolerated: readonly string[],
  problems: Pick<Problems, 'add'>,
): Scenario['nemesis'] {
  if (nemesis === undefined) return null;
  const entry = typeof nemesis === 'string' ? { profile: nemesis } : nemesis;
  const base = NEMESIS_PROFILES[entry.profile ?? 'default']!;
  const range = (
    key: 'gap' | 'for',
    fallback: readonly [number, number],
  ): readonly [number, number] => {
    const pair = entry[key];
    if (pair === undefined) return fallback;
    const [minUs, maxUs] = [parseDurationUs(pair[0]), parseDurationUs(pair[1])];
    if (minUs > maxUs || maxUs === 0)
      problems.add(
        ['nemesis', key],
        `the range [${pair.join(', ')}] is empty or reversed`,
        'put the smaller value first',
      );
    return [minUs, maxUs];
  };
  const [gapMinUs, gapMaxUs] = range('gap', [base.gapMinUs, base.gapMaxUs]);
  const [forMinUs, forMaxUs] = range('for', [base.forMinUs, base.forMaxUs]);
  const weights = entry.weights ?? omitUntolerated(base.weights, untolerated);
  if (Object.values(weights).every((weight) => weight === 0))
    problems.add(
      ['nemesis', 'weights'],
      'all weights are 0',
      'give at least one fault kind a positive weight',
    );
  const clientKind = NEMESIS_KINDS.find((kind) => affectsClients(kind) && weights[kind]);
  if (clients.length === 0 && clientKind !== undefined)
    problems.add(
      ['nemesis'],
      `the profile includes ${clientKind}, but there are no clients`,
      `use only fault kinds that target servers, or ${adviseAdding('clients')}`,
    );
  const fromUs = entry.from === undefined ? 0 : parseDurationUs(entry.from);
  if (durationUs > 0 && fromUs >= durationUs)
    problems.add(
      ['nemesis', 'from'],
      'random faults would start after the fault phase has ended',
      'increase `duration`',
    );
  const untilUs = entry.until === undefined ? durationUs : parseDurationUs(entry.until);
  if (entry.until !== undefined && untilUs <= fromUs)
    problems.add(
      ['nemesis', 'until'],
      'random faults would end before they start',
      'write a later time, or omit it to continue until the end of the fault phase',
    );
  const profile = { weights, gapMinUs, gapMaxUs, forMinUs, forMaxUs };
  return { profile, hasOwnWeights: entry.weights !== undefined, fromUs, untilUs };
}
