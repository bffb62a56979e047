import type { Cursors } from './cursors.ts';
import { notSimulated } from './errors.ts';
import type { Oplog } from './oplog.ts';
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
  readonly oplog: Oplog;
  /** How long the command has waited since its first attempt. See {@link CommandWaits}. */
  readonly waitedMs: number;
}

/**
 * Thrown by a command that has nothing to return yet. The server runs it again when the oplog or
 * its majority point advances, and after `remainingMs` at the latest.
 */
export class CommandWaits extends Error {
  readonly remainingMs: number;

  constructor(remainingMs: number) {
    super();
    this.remainingMs = remainingMs;
  }
}

export const getCommandName = (body: Document): string => body.keys().next().value ?? '';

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
