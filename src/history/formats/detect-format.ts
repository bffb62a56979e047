import type { Buffer } from 'node:buffer';
import { startsWithCsvHeader } from './csv/csv-rows.ts';
import type { FieldReader } from '../fields/field-reader.ts';
import { normalizeFieldNames } from '../fields/field-roles.ts';
import { HistoryError } from '../history-error.ts';
import { JsonElements, type JsonElement } from './json/json-elements.ts';
import { JsonParser } from './json/json-parser.ts';
import { isTimedOperation } from './timed-operation.ts';

/**
 * The file formats of histories.
 *
 * - `jsonl`: one JSON event per line. `json`: JSON events in any other layout.
 * - `edn`: Jepsen's EDN. `jepsen-text`: Jepsen's `history.txt` and `jepsen.log`.
 * - `porcupine`: the Jepsen logs in Porcupine's test data.
 * - `porcupine-json`: whole operations with start and end times, as JSON or CSV.
 * - `kv`: Porcupine's key-value logs, which are EDN maps with a `:key` and initially empty strings.
 */
export type HistoryFormat =
  | 'jsonl'
  | 'json'
  | 'edn'
  | 'jepsen-text'
  | 'porcupine'
  | 'porcupine-json'
  | 'kv';

export const HISTORY_FORMATS: readonly HistoryFormat[] = [
  'jsonl',
  'json',
  'edn',
  'jepsen-text',
  'porcupine',
  'porcupine-json',
  'kv',
];

/**
 * Matches leading blank lines, comments and a Markdown code fence. In EDN, `#` can also start a tag
 * or a set.
 */
const BEFORE = /^(?:[\s,]+|(?:;|\/\/|#[ \t!\n]|```)[^\n]*(?:\n|$))*/;
const BEFORE_JSON = /^(?:[\s,]+|(?:;|\/\/|#|```)[^\n]*(?:\n|$))*/;
const JSON_START = /^(?:\{\s*"|\[\s*(?:(?:\/\/|#|;)[^\n]*\n\s*)*(?:\{\s*"|\]|$))/;
const LOG_LINE = /^(?:\S+ \S+\s+)?(?:TRACE|DEBUG|INFO|WARN|ERROR)\b.*\bjepsen\b/m;
const TEXT_LINE = /^\s*(?:\d+|:\w[\w-]*)\s+:(?:invoke|ok|fail|info)\s+\S/m;

/**
 * Detects the format from the first bytes of a file.
 * @throws HistoryError if no format matches.
 */
export function detectFormat(
  head: Buffer,
  file: string | undefined,
  reader: FieldReader,
): HistoryFormat {
  if (head.subarray(0, 2).includes(0))
    throw new HistoryError(
      { file, line: 1, column: 1 },
      'the file starts with a zero byte',
      'text in UTF-8, or in UTF-16 with a byte-order mark',
      'Check that this is the right file, and save it as UTF-8.',
    );
  const text = head.toString('utf8');
  if (/^INFO\s+jepsen\.util\s+-/m.test(text)) return 'porcupine';
  const start = text.replace(BEFORE, '');
  if (start === '') return 'jsonl';
  const json = text.replace(BEFORE_JSON, '');
  if (JSON_START.test(json)) return detectJsonFormat(json, reader);
  if (/^\{\s*:/.test(start)) return isKeyValueLog(start) ? 'kv' : 'edn';
  if (/^[[({]/.test(start)) return 'edn';
  if (startsWithCsvHeader(text, reader)) return 'porcupine-json';
  if (start.startsWith('#')) return 'edn';
  if (LOG_LINE.test(start) || TEXT_LINE.test(start)) return 'jepsen-text';
  throw new HistoryError(
    { file, line: 1, column: 1 },
    `unrecognized format: the file starts with ${JSON.stringify(start.slice(0, 24))}`,
    'JSON Lines ({"process": ...}), a JSON array, Jepsen EDN ([{:process ...), history.txt, jepsen.log, or CSV with a header such as: client, op, key, value, start, end',
    'If this is a history, set its format with --format. If it is CSV with other column names, map them, as in --field began=start.',
  );
}

function detectJsonFormat(start: string, reader: FieldReader): HistoryFormat {
  const first = findFirstElement(start);
  if (/^\{\s*"operations"/.test(start) && !/"process"/.test(first?.text ?? ''))
    return 'porcupine-json';
  // An event may have a field with one of Porcupine's names.
  const isEvent = /"type"\s*:\s*":?invoke"/i.test(first?.text ?? '');
  if (!isEvent && /"(?:Call|Return|ClientId)"\s*:/i.test(first?.text ?? start))
    return 'porcupine-json';
  if (first !== undefined && isWholeOperation(first.text, reader)) return 'porcupine-json';
  // The format is JSON Lines if the first object fits on the first line.
  const isLine = start.startsWith('{') && first?.line === 1 && first.column === 1;
  const lines = first === undefined ? start.trimEnd() : first.text;
  return (isLine || (first === undefined && start.startsWith('{'))) && !lines.includes('\n')
    ? 'jsonl'
    : 'json';
}

/**
 * Whether a JSON object is a whole operation with start and end times, as opposed to a single
 * event.
 */
function isWholeOperation(text: string, reader: FieldReader): boolean {
  try {
    const fields = new JsonParser(text, undefined, 1).parse();
    return isTimedOperation(
      reader.map(normalizeFieldNames(fields as Readonly<Record<string, unknown>>), String, {}),
    );
  } catch {
    return false;
  }
}

function findFirstElement(start: string): JsonElement | undefined {
  let first: JsonElement | undefined;
  const done = new Error();
  const elements = new JsonElements(undefined, (element) => {
    first = element;
    throw done;
  });
  try {
    elements.push(start);
  } catch {
    // Either the first element was found, or the input is malformed, which the reader will report.
  }
  return first;
}

function isKeyValueLog(start: string): boolean {
  const line = start.split('\n', 1)[0]!;
  // Porcupine's store holds only strings, and a missing key reads as "".
  const hasOtherResult = /^(?=.*:type\s+:ok\b)(?=.*:f\s+:get\b).*:value\s+[^\s"]/m.test(start);
  return !hasOtherResult && /:key[\s,]/.test(line) && /:f\s+:(?:put|append|get)\b/.test(line);
}
