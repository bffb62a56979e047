import { resolve } from 'node:path';

import type { MountRequest } from '../../sim/index.ts';
import { describeValue, fromPosixPath, isMapping, toPosixPath } from '../../util/index.ts';
import { VOLUME_PATTERN, VOLUME_SOURCE } from '../spec/service-options.ts';

/**
 * Converts the `volumes` option of a service. Relative paths start at the working directory.
 * @throws TypeError
 */
export function compileVolumes(where: string, volumes: unknown = {}): MountRequest[] {
  if (!isMapping(volumes))
    throw new TypeError(
      `${where}: expected an object such as { '/data': 'uploads' }, got ${describeValue(volumes)}`,
    );
  const requests = Object.entries(volumes).map(([written, source]): MountRequest => {
    const path = toPosixPath(resolve(written));
    if (path === '/') throw new TypeError(`${where}: nothing can be mounted at /`);
    if (typeof source === 'string' && VOLUME_PATTERN.test(toPosixPath(source))) {
      const [, name, file, mode] = VOLUME_PATTERN.exec(toPosixPath(source))!;
      const isReadOnly = mode !== undefined;
      return name === undefined
        ? {
            kind: 'bind',
            path,
            source: resolve(file!.startsWith('/') ? fromPosixPath(file!) : file!),
            isReadOnly,
          }
        : { kind: 'volume', path, source: name, isReadOnly };
    }
    const [[key, value] = [], ...others] = isMapping(source) ? Object.entries(source) : [];
    if (others.length === 0) {
      if (key === 'directory' && value === true) return { kind: 'directory', path };
      if (key === 'content' && typeof value === 'string')
        return { kind: 'content', path, source: value, isReadOnly: true };
      if (key === 'link' && typeof value === 'string')
        return { kind: 'link', path, source: resolve(value) };
    }
    throw new TypeError(`${where}['${written}']: ${VOLUME_SOURCE}, got ${describeValue(source)}`);
  });
  // A mount may lie inside another, or behind a link.
  const rank = ({ kind, path }: MountRequest): number =>
    kind === 'link' ? 0 : path.split('/').length;
  return requests.sort((a, b) => rank(a) - rank(b));
}

/** Changes each relative path in the `volumes` of a scenario file. */
export function mapVolumePaths(volumes: unknown, change: (path: string) => string): unknown {
  if (!isMapping(volumes)) return volumes;
  const convert = (path: string): string =>
    path.startsWith('/') ? path : change(path).replace(/^(?![./])/, './');
  const convertSource = (source: unknown): unknown => {
    if (typeof source === 'string') return source.replace(/^\..*?(?=(:ro)?$)/s, convert);
    return isMapping(source) && typeof source['link'] === 'string'
      ? { link: convert(source['link']) }
      : source;
  };
  return Object.fromEntries(
    Object.entries(volumes).map(([path, source]) => [convert(path), convertSource(source)]),
  );
}
