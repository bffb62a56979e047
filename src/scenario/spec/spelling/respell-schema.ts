import { guessDuration } from '../../../protocols/index.ts';
import type { Problems } from '../problems.ts';
import { isAcceptedAt, listKeysAt, listSchemasAt, listWordsAt } from '../schema-keys.ts';
import { isMapping, type Path } from '../../../util/index.ts';
import type { Draft } from './draft.ts';
import { ADVICE, findAdvice, findStandardWord, isListed, SYNONYMS } from './synonyms.ts';

/** Settings that users write one level too high or in a related section, and where they belong. */
const MOVES: readonly (readonly [from: Path, to: Path])[] = [
  [['servers'], ['topology', 'servers']],
  [['nodes'], ['topology', 'servers']],
  [['clients'], ['topology', 'clients']],
  [['latency'], ['network', 'latency']],
  [
    ['workload', 'clients'],
    ['topology', 'clients'],
  ],
  [['workload', 'duration'], ['duration']],
  [
    ['workload', 'rate'],
    ['workload', 'arrivals', 'perSecond'],
  ],
];

/** Respells the top-level keys, and moves settings to the sections where they belong. */
export function respellSections(draft: Draft): void {
  for (const key of ['expect', 'expected', 'checks'])
    if (isVerdictList(draft.get([key]))) draft.move([key], ['properties']);
  draft.respellKeys([], listKeysAt([]), SYNONYMS.keys);
  const topology = draft.get(['topology']);
  if (typeof topology === 'number' || Array.isArray(topology))
    draft.set(['topology'], { servers: topology });
  for (const [from, to] of MOVES) draft.move(from, to);
  if (typeof draft.get(['workload', 'operations']) === 'object')
    draft.move(['workload', 'operations'], ['workload', 'mix']);
  if (Array.isArray(draft.get(['workload', 'keys'])))
    draft.move(['workload', 'keys'], ['workload', 'keyNames']);
  if (draft.get(['workload']) === 'default') draft.set(['workload'], {});
  expandList(draft, ['properties'], 'holds');
  expandList(draft, ['workload', 'mix'], 1);
  expandList(draft, ['require', 'metrics'], {});
}

function isVerdictList(value: unknown): boolean {
  if (Array.isArray(value)) return true;
  const { holds, violated } = SYNONYMS.values;
  const isVerdict = (one: unknown): boolean =>
    typeof one === 'string' && isListed(one, `holds violated ${holds} ${violated}`);
  return isMapping(value) && Object.values(value).some(isVerdict);
}

/** Reads a name, or a list of names, as a mapping that gives each the same value. */
export function expandList(draft: Draft, path: Path, value: unknown): void {
  const names = [draft.get(path)].flat();
  if (names.length > 0 && names.every((name) => typeof name === 'string'))
    draft.set(path, Object.fromEntries(names.map((name) => [name, value])));
}

/** Respells the keys and values at and below `path` that the schema rejects. */
export function respellBySchema(draft: Draft, problems: Problems, path: Path = []): void {
  if (listSchemasAt(path).length === 0 || isAcceptedAt(path, draft.get(path))) return;
  const known = listKeysAt(path);
  draft.respellKeys(path, known, SYNONYMS.keys);
  for (const key of draft.listKeys(path)) {
    const standard = findStandardWord(key, known, SYNONYMS.keys);
    const advice =
      standard === undefined
        ? findAdvice(key, ADVICE.keys)
        : `it means the same as "${standard}": keep one of them`;
    if (known.length > 0 && standard !== key && advice !== undefined)
      problems.advise([...path, key], advice);
    respellBySchema(draft, problems, [...path, key]);
  }
  for (const item of draft.listItems(path)) respellBySchema(draft, problems, item);
  const value = draft.get(path);
  if (typeof value === 'object') return;
  const reading = listReadings(value, path, problems).find((one) => isAcceptedAt(path, one));
  if (reading !== undefined) draft.set(path, reading);
}

/** Lists what a scalar can stand for. A duration without a unit has no obvious meaning. */
function listReadings(value: unknown, path: Path, problems: Problems): unknown[] {
  const text = String(value);
  const key = path.at(-1);
  // A longer number has lost digits, and `007` is not the seed `7`.
  if (key === 'seed') return problems.getSourceText(path) === text ? [text] : [];
  const scalars = [
    findStandardWord(text, listWordsAt(path), SYNONYMS.values),
    ...(typeof value === 'string' ? [value, respellDuration(value), text.replace(/ %$/, '%')] : []),
    ...(value === 0 ? ['0s', '0%'] : []),
    ...(typeof value === 'number' && value > 0 && value < 1 && !isBound(key)
      ? [`${Number((value * 100).toPrecision(6))}%`]
      : []),
  ].filter((one) => one !== undefined);
  const lists = key === 'servers' || key === 'clients' ? [] : scalars.map((one) => [one]);
  const isRange = scalars.some((one) => isAcceptedAt(['duration'], one));
  return [
    ...scalars,
    ...(typeof value === 'string' && /^\d+$/.test(value) ? [Number(value)] : []),
    ...lists,
    ...(isRange ? scalars.map((one) => [one, one]) : []),
    ...(typeof value === 'string' && (key === 'when' || path.at(-2) === 'events')
      ? [{ mark: value }]
      : []),
  ];
}

function isBound(key: unknown): boolean {
  return key === 'atLeast' || key === 'atMost';
}

/** Reads `5 s`, `2sec` or `1m30s` as a duration. Returns undefined for text without a unit. */
export function respellDuration(text: string): string | undefined {
  return /\d\s*\p{L}+$/u.test(text) ? (guessDuration(text) ?? undefined) : undefined;
}
