import { isRecord } from '../../util/index.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** The accepted names for an operation's start time, in lower case and without underscores. */
const BEGINS: readonly string[] = [
  'start',
  'begin',
  'call',
  'invoke',
  'invoked',
  'started',
  'starttime',
  'begintime',
  'calltime',
  'invoketime',
  'invocationtime',
  'startedat',
  'invokedat',
  'startts',
  'startns',
  'startus',
  'startms',
  'invokens',
  'invokeus',
  'invokems',
];
const ENDS: readonly string[] = [
  'end',
  'finish',
  'return',
  'complete',
  'completed',
  'finished',
  'ended',
  'stop',
  'endtime',
  'finishtime',
  'returntime',
  'completetime',
  'completiontime',
  'stoptime',
  'endedat',
  'finishedat',
  'completedat',
  'endts',
  'endns',
  'endus',
  'endms',
  'completens',
  'completeus',
  'completems',
];
const CLIENTS: readonly string[] = [
  'clientid',
  'client',
  'process',
  'processid',
  'thread',
  'threadid',
  'worker',
  'session',
];
const NAMES: readonly string[] = ['f', 'op', 'operation', 'function', 'action', 'method', 'type'];
export const EVENT_TYPE = /^:?(?:invoke|ok|fail|info)$/i;

/**
 * The accepted names for each field of an operation. If a row has several, the first one listed
 * wins.
 */
export const COLUMNS = {
  begin: BEGINS,
  end: ENDS,
  client: CLIENTS,
  name: NAMES,
  key: ['key'],
  value: ['value', 'val'],
  argument: ['input', 'arg', 'argument', 'args'],
  result: ['output', 'result', 'response', 'answer', 'returned'],
  status: ['status', 'statuscode', 'httpstatus', 'outcome', 'ok', 'success'],
  error: ['error', 'err'],
} satisfies Record<string, readonly string[]>;

const findField = (fields: Fields, names: readonly string[]): string | undefined =>
  names.find((name) => name in fields);

/**
 * Whether an object is a whole operation with a start time, as opposed to a single event. Its keys
 * must be normalized by `normalizeFieldNames`.
 */
export function isTimedOperation(fields: Fields): boolean {
  const { type, input } = fields;
  // Porcupine's struct has the operation name inside its input, and is handled separately.
  const isStruct = isRecord(input) && !NAMES.some((name) => typeof fields[name] === 'string');
  if (findField(fields, BEGINS) === undefined || isStruct) return false;
  const isEvent = typeof type === 'string' && EVENT_TYPE.test(type);
  if (!isEvent) return findField(fields, NAMES) !== undefined;
  return !/invoke/i.test(type) && findField(fields, ENDS) !== undefined;
}

/**
 * Returns the names of an operation's start and end fields. Defaults to Porcupine's `call` and
 * `return`.
 */
export function findTimeFields(fields: Fields): readonly [begin: string, end: string] {
  return [findField(fields, BEGINS) ?? 'call', findField(fields, ENDS) ?? 'return'];
}
