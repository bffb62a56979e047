import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import { suggest } from '../../util/nearest.ts';
import type { Problems } from '../spec/problems.ts';
import type { HealPlan, RecoveryBound, Scenario } from '../scenario.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { parseDurationUs, writeDuration } from '../spec/units.ts';

type LivenessEntry = Exclude<ScenarioFile['liveness'], string | undefined>;

/**
 * Compiles the `liveness` section. The default bound is the recovery time of the configuration. A
 * set of healed servers that is not a quorum is rejected here, so that the run never needs an
 * exemption for it.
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
      `with this configuration, correct code can need ${writeDuration(recovery.boundUs)} to recover: ${recovery.basis}`,
      `write ${writeDuration(recovery.boundUs)}, or omit the bound to get that default`,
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
      '`left` applies to the servers that are not in the `heal` list, but `heal` is not a list',
      'list the servers to heal: `heal: [n1, n2]`',
    );
  if (heal === 'all') return { kind: 'all' };
  if (protocol.core === undefined) {
    problems.add(
      ['liveness', 'heal'],
      `${protocol.name} needs every server, so it cannot recover with only a quorum`,
      'write `heal: all`',
    );
    return { kind: 'all' };
  }
  // The config is null if it was invalid, which has already been reported.
  const exemption = config === null ? null : (protocol.core.excuse?.(config) ?? null);
  if (exemption !== null)
    problems.add(
      ['liveness', 'heal'],
      `a quorum alone is not guaranteed to recover: ${exemption}`,
      'write `heal: all`, or change this setting in `config`',
    );
  if (!named) return { kind: 'quorum-core' };
  for (const [index, name] of heal.entries())
    if (!servers.includes(name))
      problems.add(['liveness', 'heal', index], `unknown server "${name}"`, suggest(name, servers));
  for (const name of Object.keys(left))
    if (!servers.includes(name) || heal.includes(name))
      problems.add(
        ['liveness', 'left'],
        heal.includes(name) ? `${name} is also in \`heal\`` : `unknown server "${name}"`,
        'list only servers that are not in `heal`',
        name,
      );
  const ids = servers.map((_, index) => index);
  const core = ids.filter((id) => heal.includes(servers[id]!));
  if (config !== null && !protocol.core.suffices(config, ids, core))
    problems.add(
      ['liveness', 'heal'],
      `${heal.join(', ')} cannot serve requests without the other servers`,
      'heal more servers',
    );
  return { kind: 'core', core: heal, left };
}
