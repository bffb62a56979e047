import { type Path } from '../../../util/index.ts';
import { DECLARABLE_PROPERTIES } from '../../model/property-names.ts';
import type { Problems } from '../problems.ts';
import type { Draft } from './draft.ts';
import { listFaultPaths } from './respell-faults.ts';
import { ADVICE, findAdvice, findStandardWord, SYNONYMS } from './synonyms.ts';
import { listMetricNames } from '../../metrics/metric-definitions.ts';
import type { RunSubject } from '../../model/subject.ts';

const ACCOUNTS = 4;

/** Respells the names that the protocol defines: operations, marks, messages and properties. */
export function respellProtocolNames(draft: Draft, protocol: RunSubject, problems: Problems): void {
  const { operations, marks, onDemandMarks = [], messageTypes, invariants, bugs } = protocol;
  respellMix(draft, operations, problems);
  draft.respellValue(['require', 'okDuringFaults'], operations, SYNONYMS.operations);
  for (const step of draft.listItems(['script'])) {
    draft.respellValue([...step, 'do'], operations, SYNONYMS.operations);
    const reason = findImplied(draft.get([...step, 'do']), operations);
    if (reason !== undefined) problems.advise([...step, 'do'], `remove this step: ${reason}`);
  }
  for (const event of listEventPaths(draft)) {
    draft.respellValue([...event, 'mark'], [...marks, ...onDemandMarks], SYNONYMS.marks);
    draft.respellValue([...event, 'message'], messageTypes, SYNONYMS.messages);
  }
  for (const fault of listFaultPaths(draft))
    for (const key of ['type', 'types'])
      draft.respellValue([...fault, key], messageTypes, SYNONYMS.messages);
  const properties = [...invariants.map(({ name }) => name), ...DECLARABLE_PROPERTIES];
  if (draft.has(['properties'])) draft.respellKeys(['properties'], properties, SYNONYMS.properties);
  if (draft.has(['require', 'metrics']))
    draft.respellKeys(['require', 'metrics'], listMetricNames(protocol, [], []));
  draft.respellValue(
    ['bug'],
    bugs.map(({ id }) => id),
  );
}

/** Respells the words that select nodes. `known` has the node names, roles and keywords. */
export function respellTargets(draft: Draft, known: readonly string[]): void {
  for (const fault of listFaultPaths(draft)) {
    for (const key of ['target', 'from', 'to']) {
      const path = [...fault, key];
      draft.respellValue(path, [...known, 'random 1', 'random 1 client'], SYNONYMS.targets);
      const [only, ...others] = draft.listItems(path).map((item) => draft.get(item));
      if (others.length === 0 && isKeyword(only)) draft.set(path, only);
    }
    draft.respellValue([...fault, 'groups'], [...known, 'rest'], SYNONYMS.targets);
  }
  for (const event of listEventPaths(draft))
    for (const key of ['node', 'from', 'to'])
      draft.respellValue([...event, key], known, SYNONYMS.targets);
}

/** A list takes only node names, so `[leader]` has to become `leader`. */
function isKeyword(word: unknown): boolean {
  return word === 'leader' || word === 'follower' || word === 'holder';
}

/** Lists the triggers and the required events. */
function listEventPaths(draft: Draft): Path[] {
  return [
    ...[...listFaultPaths(draft), ...draft.listItems(['script'])].flatMap((path) => [
      [...path, 'when'],
      [...path, 'until', 'when'],
    ]),
    ...draft.listItems(['require', 'events']),
  ].filter((path) => draft.has(path));
}

/** Returns why an unknown operation needs no entry of its own, or undefined. */
function findImplied(name: unknown, operations: readonly string[]): string | undefined {
  if (typeof name !== 'string' || operations.includes(name)) return undefined;
  const reason = findAdvice(name, ADVICE.operations);
  return operations.some((operation) => reason?.includes(operation)) ? reason : undefined;
}

function respellMix(draft: Draft, operations: readonly string[], problems: Problems): void {
  const mix = ['workload', 'mix'];
  if (!draft.has(mix))
    for (const key of draft.listKeys(['workload']))
      if (findStandardWord(key, operations, SYNONYMS.operations) !== undefined)
        draft.move(['workload', key], [...mix, key]);
  const hadTransfer = draft.has([...mix, 'transfer']);
  draft.respellKeys(mix, operations, SYNONYMS.operations);
  // A single account would soon be empty, and every later transaction would abort.
  if (!hadTransfer && draft.has([...mix, 'transfer']) && !draft.has(['workload', 'keyNames']))
    draft.setDefault(['workload', 'keys'], ACCOUNTS);
  for (const name of draft.listKeys(mix)) {
    const reason = findImplied(name, operations);
    if (reason === undefined || draft.listKeys(mix).length === 1) continue;
    problems.warn(mix, `needs no weight: ${reason}`, 'remove it', name);
    draft.set([...mix, name], undefined);
  }
  const names = draft.listKeys(mix);
  const written = names.map((name) => draft.get([...mix, name]));
  const weights = toWholeWeights(written);
  for (const [index, weight] of weights.entries()) draft.set([...mix, names[index]!], weight);
}

/** Converts shares such as `70%` or `0.7` to whole weights. Returns none for any other values. */
function toWholeWeights(written: readonly unknown[]): number[] {
  const isPercent = written.every((one) => typeof one === 'string' && /^\d+(\.\d+)?%$/.test(one));
  const isDecimal = written.every((one) => typeof one === 'number' && one >= 0);
  if (!isPercent && !isDecimal) return [];
  const shares = written.map((one) => Number.parseFloat(String(one)));
  const scale = (factor: number): number[] =>
    shares.map((share) => Number((share * factor).toPrecision(12)));
  return [1, 10, 100, 1_000].map(scale).find((all) => all.every(Number.isInteger)) ?? [];
}
