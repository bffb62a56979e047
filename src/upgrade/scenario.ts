// Scenario and services files have no version, so their old names are replaced whenever one is read.

import { isMapping, type Path } from '../util/index.ts';
import { OLD_FAULTS, OLD_METRICS, OLD_PROPERTIES, type OldNames } from './old-names.ts';

/** The names that a scenario's protocol defines. None of them counts as an old name. */
export interface OwnNames {
  readonly configKeys: readonly string[];
  readonly checksAndMetrics: readonly string[];
}

/** Receives each renamed key, so that an error can refer to the place where it was written. */
type OnRename = (from: Path, to: Path) => void;
type Mapping = Readonly<Record<string, unknown>>;
type Section = readonly [pattern: Path, names: OldNames];

/** Matches every key of a mapping, and every item of a list. */
const ANY = '*';

export const OLD_CONFIG: OldNames = {
  atATime: 'maxConcurrency',
  warmUpAtATime: 'warmUpConcurrency',
  judgeBelief: 'checkBelief',
  lookEvery: 'lossCheckInterval',
};

/**
 * Returns a copy of a scenario or a services file with today's names. A key that is also present
 * under today's name stays, and is reported as unknown.
 */
export function upgradeScenario<Data>(data: Data, own?: OwnNames, onRename?: OnRename): Data {
  const renamed = listSections(own).reduce<unknown>(
    (value, [pattern, names]) =>
      mapAt(value, pattern, [], (section, path) => renameKeys(section, names, path, onRename)),
    data,
  );
  return [['faults'], ['faults', 'scheduled']].reduce(
    (value, list) => mapAt(value, [...list, ANY], [], renameKind),
    renamed,
  ) as Data;
}

/**
 * Upgrades a scenario inside a file that a release up to 0.5.0 wrote. There, no workload and no
 * script meant idle clients.
 */
export function upgradeStoredScenario<Data>(data: Data): Data {
  const isIdle = isMapping(data) && data['workload'] === undefined && data['script'] === undefined;
  const isWhole = ['name', 'title', 'topology', 'duration'].every((key) => isIdle && key in data);
  return isWhole ? { ...data, script: [] } : data;
}

/** Lists the mappings that may have old keys. A section comes before the sections inside it. */
function listSections(own?: OwnNames): readonly Section[] {
  const { configKeys = [], checksAndMetrics = [] } = own ?? {};
  const select = (names: OldNames, isOld: (old: string, current: string) => boolean): OldNames =>
    Object.fromEntries(Object.entries(names).filter((pair) => isOld(...pair)));
  const isFree = (old: string): boolean => !checksAndMetrics.includes(old);
  const hasKey = (key: string): boolean => configKeys.includes(key);
  const tiers = hasKey('tiers') && hasKey('balancer') ? OLD_CONFIG : {};
  return [
    [[], { promises: 'consistency' }],
    [['services', ANY, 'gateway'], { atATime: 'maxConcurrency' }],
    [['services', ANY, 'http'], { lostAnswerRate: 'lostResponseRate' }],
    [['faults', 'weights'], OLD_FAULTS],
    [['nemesis', 'weights'], OLD_FAULTS],
    [['require'], { figures: 'metrics' }],
    [['require', 'metrics'], select(OLD_METRICS, isFree)],
    [['properties'], select(OLD_PROPERTIES, isFree)],
    [['config'], select(OLD_CONFIG, (old, current) => hasKey(current) && !hasKey(old))],
    // A cache may stand directly under `config`, and the keys that lead to the others have synonyms.
    [['config'], tiers],
    [['config', ANY, ANY, ANY], tiers],
    [['config', ANY, ANY, ANY, ANY], tiers],
  ];
}

/** Keeps the order of the keys, on which the draws from `weights` depend. */
function renameKeys(section: Mapping, names: OldNames, path: Path, onRename?: OnRename): Mapping {
  const entries = Object.entries(section).map(([key, value]): [string, unknown] => {
    const current = findCurrentName(key, names);
    if (current === undefined || Object.hasOwn(section, current)) return [key, value];
    onRename?.([...path, key], [...path, current]);
    return [current, value];
  });
  return Object.fromEntries(entries);
}

function renameKind(fault: Mapping): Mapping {
  const { kind } = fault;
  const current = typeof kind === 'string' ? findCurrentName(kind, OLD_FAULTS) : undefined;
  return current === undefined ? fault : { ...fault, kind: current };
}

/** Scenarios may spell a name in any letter case, and with any separators. */
function findCurrentName(written: string, names: OldNames): string | undefined {
  const fold = (name: string): string => name.toLowerCase().replaceAll(/[-_ ]/g, '');
  return Object.entries(names).find(([old]) => fold(old) === fold(written))?.[1];
}

/** Copies `value` with `change` applied to each mapping at `pattern`. */
function mapAt(
  value: unknown,
  [step, ...rest]: Path,
  path: Path,
  change: (section: Mapping, path: Path) => Mapping,
): unknown {
  const visit = (inner: unknown, key: string | number): unknown =>
    step === ANY || step === key ? mapAt(inner, rest, [...path, key], change) : inner;
  if (Array.isArray(value)) return step === ANY ? value.map(visit) : value;
  if (!isMapping(value)) return value;
  if (step === undefined) return change(value, path);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, visit(inner, key)]));
}
