import type { Scenario } from '../../scenario/index.ts';

/** The fields in which the messages and records of the built-in protocols have numbers of nodes. */
export const NODE_FIELDS: ReadonlySet<string> = new Set(
  'ask candidateId keepFor leader leaderId learners members origin outgoing participants peers producer target votedFor voters votes'.split(
    ' ',
  ),
);

/** Whether the subject runs a built-in protocol. In a user's message, a number may mean anything. */
export function isOurs({ subject }: Pick<Scenario, 'subject'>): boolean {
  return subject.isBuiltIn || subject.basedOn !== undefined;
}

/** Replaces the numbers of nodes in the value of one of the {@link NODE_FIELDS}. */
export function toNodeNames(value: unknown, names: readonly string[] | undefined): unknown {
  if (Array.isArray(value)) return value.map((item) => toNodeNames(item, names));
  return typeof value === 'number' ? (names?.[value] ?? value) : value;
}
