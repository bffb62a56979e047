// Tells which actions concern the entry, election, lock or transaction that a violation is about.

import type { History } from '../../history/index.ts';
import type { ViolationSubject } from '../../protocols/index.ts';
import { isMapping } from '../../util/index.ts';
import type { Action } from './actions.ts';
import { getFields } from './format-data.ts';
import type { StateChange } from './state-changes.ts';

export interface Focus {
  readonly subject: ViolationSubject | undefined;
  /** The ids that the violation's sentence contains. */
  readonly quoted: readonly string[];
  readonly nodes: readonly number[];
  /** The action in which the violation occurred, unless it is a failure to act. */
  readonly last: Action | undefined;
}

/** Returns the field in which marks and messages name a subject, and its value. */
function identify(subject: ViolationSubject | undefined): readonly [string, unknown] | undefined {
  switch (subject?.kind) {
    case 'entry':
      return ['index', subject.index];
    case 'election':
      return ['term', subject.term];
    case 'lock':
      return ['key', subject.key];
    case 'transaction':
      return ['gid', subject.id];
    case 'operations':
    case undefined:
      return undefined;
  }
}

/** Puts the changes of the subject first. Beside a lock's, the others only show its replication. */
export function selectChanges(
  changes: readonly StateChange[],
  subject: ViolationSubject | undefined,
): StateChange[] {
  const id = identify(subject)?.[1];
  const own = changes.filter(({ path }) => path.some((key) => key === id));
  if (subject?.kind === 'lock' && own.length > 0) return own;
  return [...own, ...changes.filter((change) => !own.includes(change))];
}

function listData({ trigger, effects, marks, code }: Action): unknown[] {
  return [
    ...marks.map(({ detail }) => detail),
    ...code.flatMap(({ act }) => (act.kind === 'told' ? [act.text.parameters] : [])),
    ...[trigger, ...effects].map(({ payload }) => getFields(payload)),
  ];
}

function listValues(action: Action, field: string): unknown[] {
  return listData(action)
    .map((fields) => (fields as Record<string, unknown> | null | undefined)?.[field])
    .filter((value) => value !== undefined);
}

/** A number counts only in the subject's own field. A key or an id counts wherever it occurs. */
export function isAbout(
  action: Action,
  { subject, quoted }: Pick<Focus, 'subject' | 'quoted'>,
): boolean {
  const [field, value] = identify(subject) ?? [];
  if (field !== undefined && listValues(action, field).includes(value)) return true;
  const ids: readonly unknown[] = typeof value === 'string' ? [value, ...quoted] : quoted;
  const contains = (data: unknown): boolean =>
    ids.includes(data) ||
    ((isMapping(data) || Array.isArray(data)) && Object.values(data).some(contains));
  return ids.length > 0 && contains([listData(action), action.changes.map(({ path }) => path)]);
}

/** Returns a test for the actions that work only on another lock or transaction. */
export function createUnrelatedTest(
  actions: readonly Action[],
  focus: Focus,
  history: History,
): (action: Action) => boolean {
  const operations = findOperations(
    new Set(actions.filter((action) => isAbout(action, focus))),
    focus.subject,
    history,
  );
  return (action) =>
    isAboutAnother(action, focus.subject) &&
    !isAbout(action, focus) &&
    ![...action.operations].some((index) => operations.has(index));
}

/** Locks and transactions are mostly independent of each other, unlike entries and elections. */
function isAboutAnother(action: Action, subject: ViolationSubject | undefined): boolean {
  if (subject?.kind !== 'lock' && subject?.kind !== 'transaction') return false;
  const isForAnotherLock = subject.kind === 'lock' && action.operations.size > 0;
  return isForAnotherLock || listValues(action, identify(subject)![0]).length > 0;
}

/** Returns the operations that work on the subject. */
function findOperations(
  about: ReadonlySet<Action>,
  subject: ViolationSubject | undefined,
  history: History,
): Set<number> {
  const all = history.operations();
  if (subject?.kind === 'lock')
    return new Set(all.filter(({ key }) => key === subject.key).map(({ index }) => index));
  return new Set([...about].slice(0, 1).flatMap(({ operations }) => [...operations]));
}
