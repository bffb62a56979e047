import {
  affectsClients,
  isAutoProfile,
  NEMESIS_KINDS,
  NEMESIS_PROFILES,
  resolveWeights,
  SHORT_KINDS,
  type NemesisProfile,
} from '../../sim/index.ts';
import type { Problems } from '../spec/problems.ts';
import type { Scenario } from '../model/scenario.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs, parsePercentPpm } from '../spec/units.ts';
import { adviseAdding } from './target.ts';
import { explainContractLimit } from '../model/contract-limits.ts';
import type { RunSubject } from '../model/subject.ts';

/** Removes the fault kinds that are ruled out from the weights. The result can be empty. */
export function omitUntolerated(
  weights: NemesisProfile['weights'],
  untolerated: readonly string[],
): NemesisProfile['weights'] {
  const rest = Object.entries(weights).filter(
    ([kind]) => !listMilderKinds(kind).some((name) => untolerated.includes(name)),
  );
  return Object.fromEntries(rest);
}

/** The milder form of a kind. A subject that does not tolerate it tolerates neither. */
const MILDER_KINDS: Readonly<Record<string, string>> = {
  'power-loss-all': 'power-loss-majority',
  'late-reply': 'late-copy',
};

function listMilderKinds(kind: string): string[] {
  const milder = MILDER_KINDS[kind] ?? kind;
  return [kind, milder, toShortKind(milder)];
}

/** A protocol that does not tolerate `duplicate` or `kill-leader` does not tolerate the long form. */
function toShortKind(kind: string): string {
  return kind
    .replace(/^long-/, '')
    .replace(/^late-copy/, 'duplicate')
    .replace(/^late/, 'reorder');
}

/** Compiles the profile of random faults: a name, or a mapping that changes one. */
export function compileNemesis(
  nemesis: ScenarioFile['nemesis'],
  clients: readonly string[],
  durationUs: number,
  untolerated: readonly string[],
  problems: Pick<Problems, 'add'>,
  hasContract = false,
  hasAssumptions = false,
): Scenario['nemesis'] {
  if (nemesis === undefined) return null;
  const entry = typeof nemesis === 'string' ? { profile: nemesis } : nemesis;
  const isAuto = isAutoProfile(entry);
  const base = NEMESIS_PROFILES[isAuto ? 'services' : (entry.profile ?? 'default')]!;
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
  const tolerated =
    entry.weights === undefined
      ? omitUntolerated(base.weights, untolerated)
      : resolveWeights(entry.weights);
  const isEmptied = entry.weights === undefined && Object.keys(tolerated).length === 0;
  if (isEmptied && hasContract) {
    if ((entry.profile ?? 'default') !== 'default')
      problems.add(
        ['nemesis'],
        `the options of the adapter rule out every fault of the profile \`${entry.profile!}\``,
        'use another profile, or change `adapter.assumes` or `adapter.maelstrom`',
      );
    return null;
  }
  if (isEmptied && hasAssumptions)
    problems.add(
      ['assumes'],
      `the assumptions rule out every fault of the profile \`${entry.profile ?? 'default'}\``,
      'use another profile, or remove an assumption',
    );
  // A scenario may name a profile to show how it breaks a protocol.
  const weights = isEmptied ? base.weights : tolerated;
  if (Object.values(weights).every((weight) => weight === 0))
    problems.add(
      ['nemesis', 'weights'],
      'all weights are 0',
      'give at least one fault kind a positive weight',
    );
  // The long faults of a named profile leave out the clients if there are none.
  const required = entry.weights === undefined ? SHORT_KINDS : NEMESIS_KINDS;
  const clientKind = required.find((kind) => affectsClients(kind) && weights[kind]);
  if (clients.length === 0 && clientKind !== undefined)
    problems.add(
      ['nemesis'],
      `the profile includes ${clientKind}, but there are no clients`,
      `use only fault kinds that target servers, or ${adviseAdding('clients')}`,
    );
  for (const key of ['gap', 'for', 'aimed'] as const)
    if (entry[key] !== undefined && SHORT_KINDS.every((kind) => !weights[kind]))
      problems.add(
        ['nemesis', key],
        `\`${key}\` applies only to short faults, and none has a weight`,
        `remove \`${key}\`: long faults are scaled to the timeouts under \`config\``,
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
  const hasOwnWeights = entry.weights !== undefined;
  const isDefault = !hasOwnWeights && (entry.profile ?? 'default') === 'default';
  const aimed = entry.aimed !== undefined && { aimedPpm: parsePercentPpm(entry.aimed) };
  const outage = entry.profile === 'services' && !hasOwnWeights && { hasReplicaOutage: true };
  return {
    profile,
    ...(isAuto && { isAuto }),
    ...outage,
    ...aimed,
    hasOwnWeights,
    ...(isDefault && { isDefault }),
    ...((entry.gap ?? entry.for) !== undefined && { hasOwnTimes: true }),
    fromUs,
    untilUs,
  };
}

/** Reports the settings that cannot be combined with services or the profile `auto`. */
export function checkAutoProfile(
  nemesis: ScenarioFile['nemesis'],
  { planner, contract }: RunSubject,
  problems: Pick<Problems, 'add'>,
): void {
  const hasServices = planner !== undefined;
  if (hasServices && typeof nemesis === 'object' && nemesis.aimed !== undefined)
    problems.add(
      ['nemesis', 'aimed'],
      '`aimed` follows the messages of a protocol, and services send requests instead',
      'remove it: the profile `auto` aims its faults at requests',
    );
  if (!isAutoProfile(nemesis)) return;
  if (contract !== undefined) problems.add(['nemesis'], ...explainContractLimit('faults: auto'));
  else if (!hasServices)
    problems.add(
      ['nemesis'],
      'the profile `auto` needs a Node.js service, because it chooses faults from its requests',
      'use the profile `default`',
    );
  for (const [key, value] of Object.entries(typeof nemesis === 'object' ? nemesis : {}))
    if (value !== undefined && ['weights', 'gap', 'for'].includes(key))
      problems.add(
        ['nemesis', key],
        'the profile `auto` chooses the kinds and durations of faults itself',
        `remove \`${key}\`, or use the profile \`default\``,
      );
}
