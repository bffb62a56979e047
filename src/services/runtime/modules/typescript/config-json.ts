import { getLineInfo } from 'acorn';
import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';

import { isRecord } from '../../../../util/index.ts';
import { sourceError } from '../module-error.ts';

const FIX = 'Correct the JSON. Comments and trailing commas are allowed.';

/**
 * Parses JSON with comments and trailing commas.
 * @throws SyntaxError with the file and line.
 */
export function parseConfigJson(path: string, text: string): Record<string, unknown> {
  const errors: ParseError[] = [];
  const value: unknown =
    parse(text, errors, { allowTrailingComma: true, allowEmptyContent: true }) ?? {};
  const [first] = errors;
  if (first === undefined && isRecord(value)) return value;
  const code = first === undefined ? 'ObjectExpected' : printParseErrorCode(first.error);
  const problem = code.replaceAll(/\B[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const { line, column } = getLineInfo(text, Math.min(first?.offset ?? 0, text.trimEnd().length));
  throw sourceError(path, text, { line, column, problem }, FIX);
}

/** Returns the strings in a value that should be a string or an array of strings. */
export function toStrings(value: unknown): string[] {
  return [value].flat().filter((item) => typeof item === 'string');
}
