// A suite may draw settings that are safe only under an assumption. It writes that assumption into
// the run, but only if its hints list it, and never for a setting that the user wrote.

import { ConfigError, type ConfigInput, type Risk } from '../../protocols/index.ts';
import { expandNames, MAY_FAIL, type RunSubject } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { isSuite, selectHints } from '../documents/suite.ts';
import { isPinned } from './pins.ts';

/** Whether a variant leaves this setting alone. */
export function keepsSetting(original: ScenarioDocument, key: string): boolean {
  return (
    (isSuite(original) && Object.hasOwn(original.config ?? {}, key)) ||
    isPinned(original, 'config', key)
  );
}

/** Adds what the drawn settings need to the scenario's own `assumes` and `properties`. */
export function withVariantAssumptions(
  drawn: ScenarioDocument,
  original: ScenarioDocument,
  protocol: RunSubject | undefined,
): ScenarioDocument {
  const servers = expandNames(drawn.topology.servers, 'n').length;
  const risks = listRisks(protocol, drawn.config ?? {}, servers);
  const [granted, refused] = [true, false].map((wanted) =>
    risks.filter((risk) => isGranted(risk, original, protocol) === wanted).flatMap(listNeeds),
  );
  const isUsable = (need: string): boolean => granted!.includes(need) && !refused!.includes(need);
  const assumes = risks.flatMap(({ assumption }) =>
    assumption !== undefined && isUsable(assumption) ? [assumption] : [],
  );
  const properties = risks
    .flatMap((risk) => (risk.assumption === undefined ? listNeeds(risk) : []))
    .filter((name) => isUsable(name) && !isDeclaredByUser(drawn, original, name))
    .map((name) => [name, MAY_FAIL] as const);
  return {
    ...drawn,
    ...(assumes.length > 0 && { assumes: [...new Set([...(original.assumes ?? []), ...assumes])] }),
    ...(properties.length > 0 && {
      properties: { ...drawn.properties, ...Object.fromEntries(properties) },
    }),
  };
}

/**
 * Whether a variant would make the settings unsafe in a way that the suite does not accept. With a
 * write quorum that the user chose, for example, it must not draw a read quorum that misses it.
 */
export function addsRisk(
  before: ConfigInput,
  after: ConfigInput,
  servers: number,
  original: ScenarioDocument,
  protocol: RunSubject | undefined,
): boolean {
  if (original.pinned === undefined) return false;
  const getKey = (risk: Risk): string => listNeeds(risk)[0]!;
  const known = listRisks(protocol, before, servers).map(getKey);
  return listRisks(protocol, after, servers).some(
    (risk) => !known.includes(getKey(risk)) && !isGranted(risk, original, protocol),
  );
}

function listRisks(
  protocol: RunSubject | undefined,
  config: ConfigInput,
  servers: number,
): readonly Risk[] {
  try {
    return protocol?.listRisks?.(protocol.parseConfig(config, servers), servers) ?? [];
  } catch (error) {
    if (error instanceof ConfigError) return [];
    throw error;
  }
}

/** A level that is not traced would not be checked at all, so only the strongest one is given up. */
function listNeeds({ assumption, properties, isTraced }: Risk): readonly string[] {
  return assumption === undefined ? properties.slice(0, isTraced ? Infinity : 1) : [assumption];
}

function isGranted(
  risk: Risk,
  original: ScenarioDocument,
  protocol: RunSubject | undefined,
): boolean {
  const servers = expandNames(original.topology.servers, 'n').length;
  // `--swarm` accepts only what its own variants add to the scenario.
  if (!isSuite(original))
    return (
      !risk.settings.some((key) => keepsSetting(original, key)) &&
      listRisks(protocol, original.config ?? {}, servers).every(
        ({ reason }) => reason !== risk.reason,
      )
    );
  const { variantsAssume = [] } = selectHints(original, protocol) ?? {};
  if (!variantsAssume.includes(listNeeds(risk)[0]!)) return false;
  // A preset may be the source of any setting.
  const hasPreset = isPinned(original, 'config', 'system');
  return !risk.settings.some((key) => hasPreset || keepsSetting(original, key));
}

/** A suite declares its levels only to have them checked. */
function isDeclaredByUser(
  drawn: ScenarioDocument,
  original: ScenarioDocument,
  name: string,
): boolean {
  if (drawn.properties?.[name] === 'violated' || isPinned(original, 'properties', name))
    return true;
  return !isSuite(original) && original.properties?.[name] !== undefined;
}
