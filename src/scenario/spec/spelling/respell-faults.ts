import { FAULT_DEFINITIONS, SCHEDULED_ONLY_KINDS } from '../../../sim/index.ts';
import { isMapping, type Path } from '../../../util/index.ts';
import type { Problems } from '../problems.ts';
import { listKeysAt } from '../schema-keys.ts';
import type { Draft } from './draft.ts';
import { foldEndings } from './end-faults.ts';
import {
  ADVICE,
  findAdvice,
  findStandardWord,
  foldSpelling,
  isListed,
  SYNONYMS,
} from './synonyms.ts';

const KINDS = FAULT_DEFINITIONS.map(([kind]) => kind);

const LISTS: readonly Path[] = [['faults'], ['faults', 'scheduled']];

export function listFaultPaths(draft: Draft): Path[] {
  return LISTS.flatMap((list) => draft.listItems(list));
}

/** Respells the kind of each scheduled fault, and the keys whose meaning depends on the kind. */
export function respellFaults(draft: Draft, problems: Problems): void {
  let isAnyOpen = false;
  for (const path of listFaultPaths(draft)) {
    const at = (key: string): Path => [...path, key];
    draft.move(at('type'), at('kind'));
    draft.respellKeys(path, listKeysAt(['faults', 0]), SYNONYMS.keys);
    const written = draft.get(at('kind'));
    if (typeof written !== 'string') continue;
    const hasEnd = draft.has(at('for')) || draft.has(at('until'));
    const isRestart = isListed(written, 'restart reboot') && !hasEnd;
    // After a fault without an end, `restart` may be meant to end that fault.
    const kind =
      isRestart && isAnyOpen ? undefined : findStandardWord(written, KINDS, SYNONYMS.faults);
    if (kind === undefined) {
      problems.advise(at('kind'), findAdvice(written, ADVICE.faults));
      continue;
    }
    isAnyOpen ||= !hasEnd && !isRestart;
    draft.set(at('kind'), kind);
    if (isRestart) draft.set(at('for'), '0s');
    if (kind === 'messages') respellMessages(draft, path, foldSpelling(written), problems);
    if (kind === 'partition' || kind === 'isolate') respellPartition(draft, path);
    if (typeof draft.get([...at('when'), 'event']) === 'string')
      draft.move([...at('when'), 'event'], [...at('when'), 'mark']);
  }
  for (const list of LISTS) foldEndings(draft, list);
}

/** Explains the error for a weight of a kind that cannot be drawn. It replaces earlier advice. */
export function adviseOnWeights(problems: Problems): void {
  for (const section of ['faults', 'nemesis'])
    for (const kind of SCHEDULED_ONLY_KINDS)
      problems.advise(
        [section, 'weights', kind],
        `${kind} cannot be drawn at random: list it under \`faults.scheduled\``,
      );
}

/** A kind such as `drop` or `delay` names the key of a `messages` fault that it needs. */
function respellMessages(draft: Draft, path: Path, written: string, problems: Problems): void {
  const at = (key: string): Path => [...path, key];
  draft.move(at('type'), at('types'));
  problems.advise(at('target'), 'write `to` for the messages to it, or `from` for its own');
  if (written === 'messages') return;
  const effect = /drop|loss/.test(written)
    ? 'drop'
    : /delay|latency|slow/.test(written)
      ? 'delay'
      : written;
  for (const key of ['rate', 'probability', 'percent', 'by'])
    if ((key === 'by') === (effect === 'delay')) draft.move(at(key), at(effect));
  if (effect !== 'delay' && !written.includes('loss')) draft.setDefault(at(effect), '100%');
  // Some protocols have no messages between servers, which are the default of `messages`.
  if (effect === 'drop' || effect === 'delay')
    for (const end of ['from', 'to']) draft.setDefault(at(end), 'all');
}

/** A partition with a `target` isolates it, and a single group is separated from the rest. */
function respellPartition(draft: Draft, path: Path): void {
  const groups = draft.get([...path, 'groups']);
  if (draft.has([...path, 'target']) === (groups !== undefined)) return;
  draft.set([...path, 'kind'], groups === undefined ? 'isolate' : 'partition');
  if (Array.isArray(groups) && groups.length === 1 && !isMapping(groups[0]))
    draft.set([...path, 'groups'], [groups[0], ['rest']]);
}
