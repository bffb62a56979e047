import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { suggest } from '../../util/nearest.ts';
import type { Problems } from '../spec/problems.ts';
import type { HealPlan, RecoveryBound, Scenario } from '../scenario.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs, writeDuration } from '../spec/units.ts';

type LivenessEntry = Exclude<ScenarioFile['liveness'], string | undefined>;

/**
 * The `liveness:` section; the default bound is what the configuration needs. A core that does not suffice is refused here:
 * whoever is healed in a run is owed an answer, and there is no excuse afterwards.
 */
export function compileLiveness(
  entry: ScenarioFile['liveness'],
  protocol: ProtocolDefinition,
  config: unknown,
  servers: readonly string[],
  recovery: RecoveryBound,
  problems: Problems,
): Pick<Scenario, 'livenessUs' | 'heal'> {
  if (entry === 'none') return { livenessUs: null, heal: { kind: 'all' } };
  const stated = typeof entry === 'object' ? entry.within : entry;
  const livenessUs = stated === undefined ? recovery.boundUs : parseDurationUs(stated);
  if (livenessUs < recovery.boundUs && recovery.basis !== '')
    problems.warn(
      typeof entry === 'object' ? ['liveness', 'within'] : ['liveness'],
      `after the heal correct code may need ${writeDuration(recovery.boundUs)} under this configuration: ${recovery.basis}`,
      `write ${writeDuration(recovery.boundUs)}, or leave it out: that is the default`,
    );
  const heal =
    typeof entry === 'object'
      ? compileHeal(entry, protocol, config, servers, problems)
      : ({ kind: 'all' } as const);
  return { livenessUs, heal };
}

function compileHeal(
  { heal = 'all', left = {} }: LivenessEntry,
  protocol: ProtocolDefinition,
  config: unknown,
  servers: readonly string[],
  problems: Problems,
): HealPlan {
  const named = typeof heal === 'object';
  if (!named && Object.keys(left).length > 0)
    problems.add(
      ['liveness', 'left'],
      '`left` says what becomes of the servers outside a named core, and `heal` names none',
      'write `heal: [n1, n2]`, the servers that are healed',
    );
  if (heal === 'all') return { kind: 'all' };
  if (protocol.core === undefined) {
    problems.add(
      ['liveness', 'heal'],
      `${protocol.name} needs every server: no part of them is a core`,
      'write `heal: all`',
    );
    return { kind: 'all' };
  }
  // A configuration that was refused is null, and the file has been told so.
  const excuse = config === null ? null : (protocol.core.excuse?.(config) ?? null);
  if (excuse !== null)
    problems.add(
      ['liveness', 'heal'],
      `no core can be relied on: ${excuse}`,
      'write `heal: all`, or take this out of `config`',
    );
  if (!named) return { kind: 'quorum-core' };
  for (const [index, name] of heal.entries())
    if (!servers.includes(name))
      problems.add(
        ['liveness', 'heal', index],
        `no server is called "${name}"`,
        suggest(name, servers),
      );
  for (const name of Object.keys(left))
    if (!servers.includes(name) || heal.includes(name))
      problems.add(
        ['liveness', 'left'],
        heal.includes(name) ? `${name} is in the core` : `no server is called "${name}"`,
        'name servers outside the core',
        name,
      );
  const ids = servers.map((_, index) => index);
  const core = ids.filter((id) => heal.includes(servers[id]!));
  if (config !== null && !protocol.core.suffices(config, ids, core))
    problems.add(
      ['liveness', 'heal'],
      `${heal.join(', ')} cannot serve without the others`,
      'name more servers',
    );
  return { kind: 'core', core: heal, left };
}
