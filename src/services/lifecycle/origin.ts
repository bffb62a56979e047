import { readFileSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

import { captureFrames, formatUserFile } from '../runtime/index.ts';
import type { Problems } from '../../scenario/spec/problems.ts';
import type { Path } from '../../util/index.ts';
import type { LifecycleOptions, ServiceOrigin } from '../project/index.ts';
import { lifecycleShape } from '../spec/lifecycle-schema.ts';

export type LocatedKey = keyof NonNullable<ServiceOrigin['lines']>;

/** A place in a user's file. The line is 0 if it is unknown. */
export interface Place {
  readonly file: string;
  readonly line: number;
}

const LOCATED_KEYS: readonly LocatedKey[] = ['command', 'dependsOn', 'ready'];

/** Returns the lifecycle options of a service in a scenario file, with the lines that define it. */
export function readLifecycleOptions(
  written: object,
  path: Path,
  problems: Problems,
): LifecycleOptions {
  const options = Object.entries(written).filter(([key]) => Object.hasOwn(lifecycleShape, key));
  const lines = LOCATED_KEYS.filter((key) => key in written).map(
    (key) => [key, problems.locate(path, key).line] as const,
  );
  const place = problems.locate(path.slice(0, -1), String(path.at(-1)));
  return { ...Object.fromEntries(options), origin: { ...place, lines: Object.fromEntries(lines) } };
}

/** Returns the place of a service's option, or of the service if that is unknown. */
export function getPlace({ file, line, lines }: ServiceOrigin, key?: LocatedKey): Place {
  return {
    file: isAbsolute(file) ? relative(process.cwd(), file) : file,
    line: (key === undefined ? undefined : lines?.[key]) ?? line,
  };
}

/** Finds the keys of an options object in the text of the module that is defining a simulation. */
export class CallingModule {
  readonly #call: Place = findCall();
  #lines: readonly string[] | null = null;

  locateService(name: string): ServiceOrigin {
    const line = this.#findKey(name, this.#findKey('services', this.#call.line));
    const lines = LOCATED_KEYS.filter((key) => key !== 'command').map(
      (key) => [key, this.#findKey(key, line)] as const,
    );
    return { file: this.#call.file, line, lines: Object.fromEntries(lines) };
  }

  locateKey(key: string): ServiceOrigin {
    return { file: this.#call.file, line: this.#findKey(key, this.#call.line) };
  }

  /** Prefers the first match from `fromLine` on. The options may also be defined before the call. */
  #findKey(key: string, fromLine: number): number {
    this.#lines ??= readLines(this.#call.file);
    const pattern = new RegExp(`(?:^|[\\s{,])['"]?${key.replaceAll(/\W/g, '.')}['"]?\\s*[:(]`);
    const matches = this.#lines.flatMap((text, index) => (pattern.test(text) ? [index + 1] : []));
    return matches.find((line) => line >= fromLine) ?? matches.at(-1) ?? fromLine;
  }
}

function findCall(): Place {
  for (const frame of captureFrames()) {
    const name = frame.getFileName();
    // @standard Node.js's built-in modules
    if (name == null || name.startsWith('node:')) continue;
    // @standard RFC 8089
    const file = name.startsWith('file:') ? fileURLToPath(name) : name;
    if (formatUserFile(file) !== null) return { file, line: frame.getLineNumber() ?? 0 };
  }
  return { file: 'simulation()', line: 0 };
}

/** Returns no lines for a file that cannot be read, because they only improve a message. */
export function readLines(file: string): string[] {
  try {
    return readFileSync(file, 'utf8').split('\n');
  } catch {
    return [];
  }
}
