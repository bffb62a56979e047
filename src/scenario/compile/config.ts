import { findNearest, suggest } from '../../util/index.ts';
import { ConfigError, type ConfigInput } from '../../protocols/index.ts';
import type { Names } from './target.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import type { RunSubject } from '../model/subject.ts';

/**
 * Parses the `config` section with the protocol's parser. Returns null, and reports why, if it is
 * invalid.
 */
export function compileConfig(
  file: ScenarioFile,
  subject: RunSubject,
  names: Pick<Names, 'servers' | 'clients'>,
  problems: Problems,
): unknown {
  const section = file.config ?? {};
  for (const key of subject.clientKeys ?? []) {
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
  for (const [key, namesIn] of Object.entries(subject.serverKeys ?? {}))
    for (const name of new Set(namesIn(section[key])))
      if (!names.servers.includes(name))
        problems.add(
          ['config'],
          `${key} refers to an unknown server "${name}"`,
          suggest(name, names.servers),
          key,
        );
  return parseSection(section, subject, names.servers.length, problems);
}

/**
 * A parser stops at its first error. To find the others, this removes the rejected key and parses
 * again, but reports no error that the removal may have caused.
 */
function parseSection(
  section: ConfigInput,
  subject: RunSubject,
  serverCount: number,
  problems: Problems,
  removed: readonly string[] = [],
): unknown {
  try {
    const config = subject.parseConfig(section, serverCount, (path, reason, fix) => {
      problems.warn(['config', ...path.slice(0, -1)], reason, fix, path.at(-1));
    });
    return removed.length === 0 ? config : null;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const { key, message, fix } = error;
    const isWritten = Object.hasOwn(section, key);
    const words = `${message} ${fix}`.split(/\W+/);
    const isOwnError = isWritten && !removed.some((one) => words.includes(one));
    const isUnknown = !Object.hasOwn(subject.configKeys, key);
    if (removed.length === 0 || isOwnError || (isWritten && isUnknown))
      problems.add(['config'], message, fix, isWritten ? key : undefined);
    if (!isWritten) return null;
    const meant = isUnknown ? (findNearest(key, Object.keys(subject.configKeys)) ?? key) : key;
    const rest = Object.fromEntries(Object.entries(section).filter(([one]) => one !== key));
    return parseSection(rest, subject, serverCount, problems, [...removed, meant]);
  }
}
