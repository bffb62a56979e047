import type { Cursors } from './cursors.ts';
import { notSimulated } from './errors.ts';
import type { Surroundings } from './stages.ts';
import type { Store } from './store.ts';
import { isTrue } from './values.ts';
import type { Document, Value } from './values.ts';

/** One request of a client, with what it works on. */
export interface Call {
  readonly name: string;
  readonly body: Document;
  readonly database: string;
  /** Of a transaction its own view. */
  readonly store: Store;
  readonly surroundings: Surroundings;
  readonly cursors: Cursors;
  readonly newId: () => Value;
}

export interface Command {
  /** What it knows beside what every command may be told; anything else is refused by name. */
  readonly options: readonly string[];
  readonly run: (call: Call) => Document;
}

/** Of sessions, concerns and preferences the server takes care, the rest changes no result. */
const ANY = new Set([
  'lsid',
  '$db',
  'txnNumber',
  'startTransaction',
  'autocommit',
  '$clusterTime',
  '$readPreference',
  'readConcern',
  'writeConcern',
  'apiVersion',
  'apiStrict',
  'apiDeprecationErrors',
  'comment',
  'maxTimeMS',
  'hint',
  'allowDiskUse',
  'noCursorTimeout',
  'bypassDocumentValidation',
]);

export function refuseOptions({ name, body }: Call, known: readonly string[]): void {
  for (const [option, value] of body)
    if (option !== name && !ANY.has(option) && !known.includes(option) && isTrue(value))
      throw notSimulated(`the option ${option} of ${name}`);
}

/** The collection that a command names first. */
export const namespaceOf = ({ name, body, database }: Call): string =>
  `${database}.${body.get(name) as string}`;
