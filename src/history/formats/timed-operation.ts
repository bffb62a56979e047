export type Fields = Readonly<Record<string, unknown>>;

/** What programs call the two moments of an operation that they write as one object; names without case and underscores. */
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

/** The names under which each part of an operation is read. Of several in one row, the first counts. */
export const COLUMNS = {
  begin: BEGINS,
  end: ENDS,
  client: CLIENTS,
  name: NAMES,
  key: ['key'],
  value: ['value', 'val'],
  argument: ['input', 'arg', 'argument', 'args'],
  answer: ['output', 'result', 'response', 'answer', 'returned'],
  status: ['status', 'statuscode', 'httpstatus', 'outcome', 'ok', 'success'],
  error: ['error', 'err'],
} satisfies Record<string, readonly string[]>;

const firstOf = (fields: Fields, names: readonly string[]): string | undefined =>
  names.find((name) => name in fields);

/** Whether an object is a whole operation with its beginning and its end, and no event. Names as `withLowerNames` gives them. */
export function isTimedOperation(fields: Fields): boolean {
  const { type, input } = fields;
  // Porcupine's own struct has the name of the operation inside its input.
  const isStruct = isObject(input) && typeof (fields['f'] ?? fields['op']) !== 'string';
  if (firstOf(fields, BEGINS) === undefined || isStruct) return false;
  const isEvent = typeof type === 'string' && EVENT_TYPE.test(type);
  if (!isEvent) return firstOf(fields, NAMES) !== undefined;
  return !/invoke/i.test(type) && firstOf(fields, ENDS) !== undefined;
}

/** The names under which an operation says when it began and ended; those of Porcupine's struct where it says neither. */
export function momentNames(fields: Fields): readonly [begin: string, end: string] {
  return [firstOf(fields, BEGINS) ?? 'call', firstOf(fields, ENDS) ?? 'return'];
}

export function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
