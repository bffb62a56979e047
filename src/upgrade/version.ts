import { isMapping } from '../util/index.ts';

/** Stored data has a format that this release cannot read. The reader adds the name of the file. */
export class FormatError extends Error {
  override readonly name: string = 'FormatError';
  /** True if a newer release wrote the data. */
  readonly isNewer: boolean;

  constructor(found: unknown, expected: string, isNewer: boolean) {
    const formats = `the format is ${JSON.stringify(found ?? null)}, but this version reads ${expected}`;
    super(isNewer ? `${formats}. A newer splitbrain wrote it: upgrade splitbrain` : formats);
    this.isNewer = isNewer;
  }
}

/**
 * Returns the version in the `format` of stored data.
 * @param current The format that this release writes, such as `splitbrain-fuzz/2`.
 * @throws FormatError if the data has another format, or a newer version.
 */
export function readVersion(data: unknown, current: string): number {
  const found = isMapping(data) ? data['format'] : undefined;
  const [name, latest] = current.split('/');
  const match = typeof found === 'string' ? /^(.+)\/([1-9]\d*)$/.exec(found) : null;
  if (match === null || match[1] !== name) throw new FormatError(found, current, false);
  const version = Number(match[2]);
  if (version > Number(latest)) throw new FormatError(found, current, true);
  return version;
}
