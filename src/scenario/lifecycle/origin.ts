import type { Problems } from '../spec/problems.ts';
import type { Path } from '../spec/yaml-source.ts';
import type { LifecycleOptions } from './options.ts';
import { lifecycleShape } from './schema.ts';

const LOCATED_KEYS = ['command', 'dependsOn', 'ready'];

/** Returns the lifecycle options of a service in a scenario file, with the lines that define it. */
export function readLifecycleOptions(
  written: object,
  path: Path,
  problems: Problems,
): LifecycleOptions {
  const options = Object.entries(written).filter(([key]) => Object.hasOwn(lifecycleShape, key));
  const place = problems.locate(path.slice(0, -1), String(path.at(-1)));
  if (place === null) return Object.fromEntries(options);
  const lines = LOCATED_KEYS.filter((key) => key in written).map(
    (key) => [key, problems.locate(path, key)?.line ?? place.line] as const,
  );
  return { ...Object.fromEntries(options), origin: { ...place, lines: Object.fromEntries(lines) } };
}
