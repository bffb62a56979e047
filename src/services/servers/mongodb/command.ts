import type { Cursors } from './cursors.ts';
import { notSimulated } from './errors.ts';
import type { PipelineContext } from './stages.ts';
import type { Store } from './store.ts';
import { isTrue } from './values.ts';
import type { Document, Value } from './values.ts';

/** A client's command and the state that it operates on. */
export interface Call {
  readonly name: string;
  readonly body: Document;
  readonly database: string;
  /** Inside a transaction, this is the transaction's snapshot. */
  readonly store: Store;
  readonly context: PipelineContext;
  readonly cursors: Cursors;
  readonly newId: () => Value;
}

export interface Command {
  /**
   * The command's supported options, in addition to the common ones. Any other option is reported
   * as not simulated.
   */
  readonly options: readonly string[];
  readonly run: (call: Call) => Document;
}

/**
 * Options that every command accepts. The server handles sessions, concerns and preferences, and
 * the others do not affect results.
 */
const COMMON_OPTIONS = new Set([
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

export function validateOptions({ name, body }: Call, known: readonly string[]): void {
  for (const [option, value] of body)
    if (option !== name && !COMMON_OPTIONS.has(option) && !known.includes(option) && isTrue(value))
      throw notSimulated(`the option ${option} of ${name}`);
}

/** Returns the namespace of the collection named in the command's first field. */
export const getNamespace = ({ name, body, database }: Call): string =>
  `${database}.${body.get(name) as string}`;
