import {
  isMap,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  type Document,
  type YAMLParseError,
} from 'yaml';

import { findMissingCommas, type MissingComma } from './missing-commas.ts';
import { ScenarioError, type ScenarioProblem } from './scenario-error.ts';
import { checkAliases } from './yaml-aliases.ts';

export type Path = readonly (string | number)[];

type SyntaxProblem = Pick<YAMLParseError, 'code' | 'message' | 'pos'>;

const TIME_KEYS: readonly string[] = ['at', 'after', 'for', 'until'];
const TIME_VALUES = new RegExp(
  `\\b(?:${TIME_KEYS.join('|')}): *\\d+(?:\\.\\d+)?(us|ms|s|m|h|d)\\b`,
  'g',
);

/** Parsed YAML that can map each value back to its line and column. */
export class YamlSource {
  readonly value: unknown;
  readonly #text: string;
  readonly #lines = new LineCounter();
  #parsed: Document.Parsed | null = null;

  /** @throws ScenarioError with every YAML syntax error. */
  constructor(text: string, file: string) {
    // The library lacks YAML's rule that a lone CR is a line break.
    this.#text = text.replaceAll(/\r(?!\n)/g, '\n');
    this.value = tryParseJson(text);
    if (this.value !== undefined) return;
    const { errors } = this.#document;
    if (errors.length > 0) {
      const { commas, others } = findMissingCommas(this.#text, errors);
      throw new ScenarioError(file, [
        ...commas.map((comma) => this.#createCommaProblem(comma)),
        ...others.map((error) => this.#createYamlProblem(error)),
      ]);
    }
    const problem = checkAliases(this.#document.contents);
    if (problem !== null) {
      const { line, col } = this.#lines.linePos(problem.offset);
      const { message, fix } = problem;
      throw new ScenarioError(file, [{ line, column: col, path: '', message, fix }]);
    }
    this.value = this.#document.toJS({ maxAliasCount: -1 }) as unknown;
  }

  get #document(): Document.Parsed {
    return (this.#parsed ??= parseDocument(this.#text, {
      lineCounter: this.#lines,
      prettyErrors: false,
      // Otherwise the library would print its warnings directly, bypassing our error list.
      logLevel: 'error',
    }));
  }

  #createCommaProblem({ offset, before }: MissingComma): ScenarioProblem {
    const { line, col } = this.#lines.linePos(offset);
    const message = `a comma is missing before \`${before}\``;
    return { line, column: col, path: '', message, fix: `add a comma before ${before}` };
  }

  #createYamlProblem(error: SyntaxProblem): ScenarioProblem {
    const { line, col } = this.#lines.linePos(error.pos[0]);
    return { line, column: col, path: '', ...describeSyntaxError(error, this.#text) };
  }

  /**
   * Returns the source text of the scalar at `path`, because YAML numbers lose digits beyond 2^53.
   */
  sourceText(path: Path): string | undefined {
    const node: unknown = this.#document.getIn(path, true);
    return isScalar(node) ? node.source : undefined;
  }

  /**
   * Returns the unit to suggest for a number without one: for a fault or step time, the most common
   * unit in the file, if it has any.
   */
  usualUnit(path: Path): string | undefined {
    if (!TIME_KEYS.includes(String(path.at(-1)))) return undefined;
    const counts = new Map<string, number>();
    for (const [, unit] of this.#text.matchAll(TIME_VALUES))
      counts.set(unit!, (counts.get(unit!) ?? 0) + 1);
    return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
  }

  /**
   * Returns the position of the value at `path`, or of its `key`. Falls back to the closest
   * enclosing value.
   */
  locate(path: Path, key?: string): { line: number; column: number } {
    let node: unknown = this.#document.contents;
    let offset = getOffset(node);
    for (const part of key === undefined ? path : [...path, key]) {
      let next: unknown;
      if (isMap(node)) {
        const pair = node.items.find(
          (item) => isPair(item) && formatKey(item.key) === String(part),
        );
        if (pair === undefined) break;
        next = pair.value;
        offset = getOffset(pair.key) ?? offset;
      } else if (isSeq(node)) {
        next = node.items[Number(part)];
        offset = getOffset(next) ?? offset;
      } else break;
      node = next;
      if (isScalar(node) && key === undefined) offset = getOffset(node) ?? offset;
    }
    const { line, col } = this.#lines.linePos(offset ?? 0);
    return { line, column: col };
  }
}

/**
 * Parses text that `JSON.stringify` produced, and returns undefined for any other text. Searches
 * compile one such text for each run, and the YAML parser takes as long as a short run, so it is
 * deferred until a position is needed.
 */
function tryParseJson(text: string): unknown {
  if (!text.startsWith('{"')) return undefined;
  try {
    const value: unknown = JSON.parse(text);
    // An exact round trip proves that no key is duplicated and no number has lost digits.
    return JSON.stringify(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
}

export function describeSyntaxError(
  { code, message, pos }: SyntaxProblem,
  text: string,
): Pick<ScenarioProblem, 'message' | 'fix'> {
  const lineStart = text.lastIndexOf('\n', pos[0]) + 1;
  if (code === 'TAB_AS_INDENT' || (code === 'BAD_INDENT' && text[lineStart] === '\t'))
    return { message: 'the line is indented with a tab', fix: 'indent with spaces' };
  if (message.includes('call stack'))
    return { message: 'brackets are nested too deeply', fix: 'check for an unclosed bracket' };
  if (code !== 'DUPLICATE_KEY')
    return { message: `not valid YAML: ${message}`, fix: suggestSyntaxFix(text) };
  const key = /^[^:\s]*/.exec(text.slice(pos[0]))![0];
  return { message: `duplicate key "${key}"`, fix: 'remove one of the two' };
}

/** Text that was copied from a web page often brings along characters that break YAML. */
function suggestSyntaxFix(text: string): string {
  if (/^```/m.test(text)) return 'remove the lines that start with ```';
  return text.includes('\u00a0')
    ? 'replace the non-breaking spaces (U+00A0) with ordinary spaces'
    : 'correct the YAML syntax here';
}

function formatKey(key: unknown): string {
  return isScalar(key) ? String(key.value) : String(key);
}

function getOffset(node: unknown): number | undefined {
  const range = (node as { range?: readonly number[] | null } | null | undefined)?.range;
  return range?.[0];
}

/** Formats `['faults', 1, 'target']` as `faults[1].target`. */
export function formatPath(path: Path): string {
  return path
    .map((part, index) =>
      typeof part === 'number' ? `[${part}]` : index === 0 ? part : `.${part}`,
    )
    .join('');
}

export function isMapping(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function getValueAt(root: unknown, path: Path): unknown {
  let value = root;
  for (const part of path) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part))
      return undefined;
    value = (value as Record<string | number, unknown>)[part];
  }
  return value;
}
