import {
  NEMESIS_KINDS,
  NEMESIS_PROFILES,
  touchesClients,
  type NemesisProfile,
} from '../../sim/faults/nemesis-profile.ts';
import type { Problems } from '../spec/problems.ts';
import type { Scenario } from '../scenario.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs } from '../spec/units.ts';
import { adviseAdding } from './target.ts';

/** The weights of a profile without kinds that are fatal by nature; all of them, when it has no others. */
export function survived(
  weights: NemesisProfile['weights'],
  fatal: readonly string[],
): NemesisProfile['weights'] {
  const rest = Object.entries(weights).filter(([kind]) => !fatal.includes(kind));
  return rest.length === 0 ? weights : Object.fromEntries(rest);
}

/** Compiles the profile of random faults: a name, or a mapping that changes one. */
export function compileNemesis(
  nemesis: ScenarioFile['nemesis'],
  clients: readonly string[],
  durationUs: number,
  fatal: readonly string[],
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
        `the range [${pair.join(', ')}] is empty or ends before it begins`,
        'write the smaller one first',
      );
    return [minUs, maxUs];
  };
  const [gapMinUs, gapMaxUs] = range('gap', [base.gapMinUs, base.gapMaxUs]);
  const [forMinUs, forMaxUs] = range('for', [base.forMinUs, base.forMaxUs]);
  const weights = entry.weights ?? survived(base.weights, fatal);
  if (Object.values(weights).every((weight) => weight === 0))
    problems.add(['nemesis', 'weights'], 'all weights are 0', 'give one kind of fault a weight');
  const ofClients = NEMESIS_KINDS.find((kind) => touchesClients(kind) && weights[kind]);
  if (clients.length === 0 && ofClients !== undefined)
    problems.add(
      ['nemesis'],
      `it draws ${ofClients}, and there are no clients`,
      `choose kinds of fault among servers, or ${adviseAdding('clients')}`,
    );
  const fromUs = entry.from === undefined ? 0 : parseDurationUs(entry.from);
  if (durationUs > 0 && fromUs >= durationUs)
    problems.add(
      ['nemesis', 'from'],
      'the nemesis begins when the fault phase is over',
      'raise `duration`',
    );
  const untilUs = entry.until === undefined ? durationUs : parseDurationUs(entry.until);
  if (entry.until !== undefined && untilUs <= fromUs)
    problems.add(
      ['nemesis', 'until'],
      'the nemesis ends before it begins',
      'write a later time, or leave it out: it then ends with the fault phase',
    );
  const profile = { weights, gapMinUs, gapMaxUs, forMinUs, forMaxUs };
  return { profile, hasOwnWeights: entry.weights !== undefined, fromUs, untilUs };
}
