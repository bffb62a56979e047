import { suggest } from '../../util/nearest.ts';
import { ConfigError, type ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import type { Names } from './target.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { isBuiltIn } from '../registry.ts';
import { displayConfigKeys } from '../../util/aliases.ts';

/**
 * Parses the `config` section with the protocol's parser. Returns null, and reports why, if it is
 * invalid.
 */
export function compileConfig(
  file: ScenarioFile,
  protocol: ProtocolDefinition,
  names: Names,
  problems: Problems,
): unknown {
  const section = file.config ?? {};
  for (const key of protocol.clientConfigKeys ?? []) {
    const entries = section[key];
    if (typeof entries !== 'object' || entries === null) continue;
    for (const name of Object.keys(entries))
      if (!names.clients.includes(name))
        problems.add(
          ['config', key],
          `unknown client "${name}"`,
          suggest(name, names.clients),
          name,
        );
  }
  for (const [key, namesIn] of Object.entries(protocol.serverConfigKeys ?? {}))
    for (const name of new Set(namesIn(section[key])))
      if (!names.servers.includes(name))
        problems.add(
          ['config'],
          `${key} refers to an unknown server "${name}"`,
          suggest(name, names.servers),
          key,
        );
  try {
    return protocol.parseConfig(section, names.servers.length);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const display = isBuiltIn(protocol) ? displayConfigKeys : String;
    problems.add(
      ['config'],
      display(error.message),
      display(error.fix),
      error.key in section ? error.key : undefined,
    );
    return null;
  }
}
