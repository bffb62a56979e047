import { isRecord } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import type { FieldReader } from '../fields/field-reader.ts';
import { normalizeFieldNames, spellAsIn } from '../fields/field-roles.ts';
import { addStatus, isError, parseOutcome } from '../fields/status.ts';
import type { SourcePlace } from '../history-error.ts';
import { returnsValue } from '../interpret/divide-value.ts';
import { formatWord } from '../interpret/word-outcomes.ts';
import type { PorcupineRequest } from './porcupine-operation.ts';
import type { Fields } from './timed-operation.ts';

interface StructContext {
  /** Such as `operation 3`. */
  readonly name: string;
  readonly position: SourcePlace;
  readonly reader: FieldReader;
  readonly fail: (problem: string, expected: string) => never;
}

/** The recognized fields of an Output. An object with none of them has an unsupported format. */
const OUTPUT_FIELDS: readonly string[] = ['value', 'output', 'status', 'error'];

/** Parses the `Input` and the `Output` of Porcupine's Go struct. */
export function parseStruct(fields: Fields, context: StructContext): PorcupineRequest {
  const { name, position, reader } = context;
  const read = (record: Fields): Fields =>
    reader.map(normalizeFieldNames(record), spellAsIn(record), position);
  const request = isRecord(fields['input']) ? fields['input'] : {};
  const input = read(request);
  const code = input['f'] ?? input['op'];
  const f = typeof code === 'number' && 'key' in input ? STORE_CODES[code] : code;
  if (typeof f !== 'string')
    return context.fail(
      `${name} has the Input ${formatField(fields['input'])}`,
      'an operation name in "f": {"f": "read", "key": "x"}',
    );
  const plain = f.toLowerCase();
  // The Output may also be a plain value, or null for a write that returns nothing.
  const result = fields['output'];
  const response = isRecord(result)
    ? result
    : { value: returnsValue(plain) ? result : (result ?? undefined) };
  const output = isRecord(result) ? read(result) : response;
  const [argumentName, resultName] = [
    'input' in input ? 'input' : 'value',
    'output' in output ? 'output' : 'value',
  ];
  // A mapped field may also be beside the Input and the Output.
  const findMapped = (role: 'key' | 'status'): unknown =>
    reader.maps(role) ? fields[role] : undefined;
  const key = findMapped('key') ?? input['key'];
  const [argument, error] = [input[argumentName], output['error'] ?? undefined];
  // As in a row, an error without a status does not show that the operation had no effect.
  const stated = findMapped('status') ?? output['status'] ?? (isError(error) ? 'info' : 'ok');
  const status = parseOutcome(stated, plain) ?? stated;
  if (isError(error) && (findMapped('status') ?? output['status']) === undefined)
    reader.errorsWithoutStatus.add(formatWord(error));
  if (status === 'fail')
    reader.noteFailure(findMapped('status') === undefined ? output : fields, stated, error);
  reader.noteUnused(input, ['f' in input ? 'f' : 'op', 'key', argumentName], spellAsIn(request));
  reader.noteUnused(output, [resultName, 'status', 'error'], spellAsIn(response));
  const names = Object.keys(output);
  if (
    argument === undefined &&
    names.length > 0 &&
    !names.some((one) => OUTPUT_FIELDS.includes(one))
  )
    context.fail(`${name} has the Output ${formatField(result)}`, '{"status": "ok", "value": 1}');
  return {
    f,
    key,
    input: isGoStruct(request) && plain === 'get' ? undefined : argument,
    output: output[resultName],
    status,
    error: addStatus(error, stated, plain),
  };
}

/**
 * The operation names by numeric code in Porcupine's key-value model, which is `KvInput` in the MIT
 * 6.5840 labs.
 */
const STORE_CODES: readonly string[] = ['get', 'put', 'append'];

/**
 * Whether the input is the Go struct of a string store, where all fields are present and a missing
 * key reads as "".
 */
export function isGoStruct(input: unknown): boolean {
  return isRecord(input) && 'Key' in input && typeof input['Value'] === 'string';
}

export function formatField(value: unknown): string {
  return value === undefined ? 'missing' : canonicalJson(value);
}
