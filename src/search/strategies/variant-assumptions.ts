// Writes what the settings of a variant need into its run.

import { ConfigError, type ConfigInput, type Risk } from '../../protocols/index.ts';
import {
  expandNames,
  grantNeeds,
  isAcceptedBySuite,
  listNeeds,
  MAY_FAIL,
  type RunSubject,
} from '../../scenario/index.ts';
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
  const { assumes, mayFail } = grantNeeds(risks, (risk) => isGranted(risk, original, protocol));
  const properties = mayFail
    .filter((name) => !isDeclaredByUser(drawn, original, name))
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
  const listOpen = (config: ConfigInput): string[] =>
    listRisks(protocol, config, servers)
      .filter((risk) => !isGranted(risk, original, protocol))
      .map((risk) => listNeeds(risk)[0]!);
  const known = listOpen(before);
  return listOpen(after).some((need) => !known.includes(need));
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
  // A preset may be the source of any setting.
  const hasPreset = isPinned(original, 'config', 'system');
  return isAcceptedBySuite(
    risk,
    selectHints(original, protocol),
    (key) => hasPreset || keepsSetting(original, key),
  );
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
