import { posix } from 'node:path';

import { suggest } from '../../../util/index.ts';
import { requireText, type ComposeValue } from './compose-value.ts';
import { Interpolator } from './interpolate.ts';
import type { ComposeModel, ServiceDefinition } from './load-model.ts';

/** A volume, a bind mount, a secret or a config of a container. */
export interface ComposeMount {
  /** `source` is a volume's name, a path on the host, a file's content, or empty. */
  readonly kind: 'volume' | 'bind' | 'content' | 'anonymous' | 'tmpfs';
  readonly source: string;
  /** The absolute path in the container. */
  readonly target: string;
  readonly isReadOnly: boolean;
  readonly value: ComposeValue;
}

const MAX_VOLUMES_FROM_DEPTH = 8;

/** Lists the mounts of a service. `attempt` skips an entry that is not supported. */
export function listMounts(
  definition: ServiceDefinition,
  model: ComposeModel,
  attempt: (read: () => ComposeMount) => ComposeMount | undefined,
  depth = 0,
): ComposeMount[] {
  const { value } = definition;
  const readAll = (key: string, read: (entry: ComposeValue) => ComposeMount): ComposeMount[] =>
    value
      .get(key)
      .items()
      .flatMap((entry) => attempt(() => read(entry)) ?? []);
  const inherited = value
    .get('volumes_from')
    .items()
    .flatMap((entry) => {
      const [name = '', mode] = entry.scalar().text.split(':');
      const other = model.services.get(name);
      if (other === undefined || depth > MAX_VOLUMES_FROM_DEPTH)
        return entry.reject(
          `cannot use the volumes of "${name}"`,
          'name another service of this file',
        );
      return listMounts(other, model, attempt, depth + 1).map((mount) => ({
        ...mount,
        isReadOnly: mount.isReadOnly || mode === 'ro',
      }));
    });
  const all = [
    ...inherited,
    ...readAll('volumes', (entry) => readVolume(entry, definition, model)),
    ...readAll('tmpfs', (entry) => createMount('tmpfs', '', entry.text().split(':')[0]!, entry)),
    ...readAll('secrets', (entry) => readSecret(entry, '/run/secrets', model.secrets, definition)),
    ...readAll('configs', (entry) => readSecret(entry, '/', model.configs, definition)),
  ];
  // A later file overrides a mount with the same target.
  return [...new Map(all.map((mount) => [mount.target, mount])).values()];
}

function createMount(
  kind: ComposeMount['kind'],
  source: string,
  target: string,
  value: ComposeValue,
  isReadOnly = false,
): ComposeMount {
  return { kind, source, target: posix.resolve('/', target), isReadOnly, value };
}

function readVolume(
  entry: ComposeValue,
  { name }: ServiceDefinition,
  { volumes, services }: ComposeModel,
): ComposeMount {
  const [first = '', second, mode = ''] = entry.isMapping ? [] : entry.text().split(':');
  const source = entry.isMapping ? entry.get('source').text() : second === undefined ? '' : first;
  const target = entry.isMapping ? entry.get('target').text() : (second ?? first);
  const isReadOnly = entry.isMapping
    ? entry.get('read_only').flag()
    : mode.split(',').includes('ro');
  const type = entry.isMapping
    ? entry.get('type').text()
    : /^[./~]/.test(source)
      ? 'bind'
      : 'volume';
  if (target === '') entry.reject('the path in the container is missing', 'write source:/path');
  if (type === 'tmpfs') return createMount('tmpfs', '', target, entry);
  if (type === 'bind') {
    const path = source.startsWith('~') ? source : entry.with({ text: source }).hostPath();
    return createMount('bind', path, target, entry, isReadOnly);
  }
  if (type !== 'volume' || (entry.isMapping && entry.get('volume').get('subpath').isSet))
    entry.unsupported(
      'only bind mounts, whole volumes and tmpfs are simulated',
      'mount one of these',
    );
  if (source === '') {
    // Other services can reach an anonymous volume only through `volumes_from`.
    const isShared = [...services.values()].some((other) =>
      other.value
        .get('volumes_from')
        .items()
        .some((item) => item.scalar().text.split(':')[0] === name),
    );
    const generated = `${name}${target.replaceAll(/\W/g, '-')}`;
    return createMount(isShared ? 'volume' : 'anonymous', generated, target, entry);
  }
  if (!volumes.has(source))
    entry.reject(
      `the volume "${source}" is not defined`,
      `add it under the top-level \`volumes\`, or write ./${source} for a directory`,
    );
  const options = volumes.get(source)!.get('driver_opts');
  return options.get('o').text().includes('bind')
    ? createMount('bind', options.get('device').hostPath(), target, entry, isReadOnly)
    : createMount('volume', source, target, entry, isReadOnly);
}

function readSecret(
  entry: ComposeValue,
  folder: string,
  defined: ReadonlyMap<string, ComposeValue>,
  { variables }: ServiceDefinition,
): ComposeMount {
  const name = (entry.isMapping ? entry.get('source') : entry).text();
  const target = posix.resolve(folder, (entry.isMapping && entry.get('target').text()) || name);
  const secret = defined.get(name);
  if (secret === undefined)
    return entry.reject(
      `"${name}" is not defined at the top level`,
      suggest(name, [...defined.keys()]),
    );
  const [file, content, variable] = ['file', 'content', 'environment'].map((key) =>
    secret.get(key),
  );
  if (file!.isSet) return createMount('bind', file!.hostPath(), target, file!, true);
  if (content!.isSet) return createMount('content', content!.text(), target, entry, true);
  if (!variable!.isSet)
    secret.unsupported(`"${name}" is external, so its value is unknown`, 'give it a `file`');
  const reference = `\${${variable!.text()}}`;
  const text = requireText(new Interpolator(variables).interpolate(reference, variable!.place));
  return createMount('content', text, target, entry, true);
}
