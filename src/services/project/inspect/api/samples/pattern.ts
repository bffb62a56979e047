// Tests and generates text for the `pattern` of a schema. `randexp` ignores lengths and Unicode
// properties, and its random output is unreadable.

import { runInNewContext } from 'node:vm';

import { RegExpParser, type AST } from '@eslint-community/regexpp';

import { getOrCreate } from '../../../../../util/index.ts';

/** A pattern that backtracks exponentially still handles a text of this length quickly. */
const MAX_SAFE_LENGTH = 20;
const MATCH_TIMEOUT_MS = 1_000;
const REPEATED_GROUP = /\)[*+{]/;
export const MAX_TEXT_LENGTH = 1_024;
/** Mixed text takes its characters from each of these in turn, to satisfy password rules. */
const ALPHABETS = [
  'abcdefghijklmnopqrstuvwxyz',
  '1234567890',
  'ABCDEFGHIJKLMNOPQRSTUVWXYZ',
  '!@#$%&*-_.+/: ',
];
const OTHER_CHARACTERS = '"\'(),;<=>?[\\]^`{|}~\t\néаαあ中';

const compiled = new Map<string, RegExp | null>();
const slowPatterns = new Set<string>();

/** Returns null for the syntax of another language. */
function compile(pattern: string): RegExp | null {
  return getOrCreate(compiled, pattern, () => {
    // Generators for JavaScript sometimes write a whole literal.
    const [, source = pattern, ignoresCase = ''] =
      /^\/(\^.*)\/[gmu]*(i?)[gmu]*$/.exec(pattern) ?? [];
    for (const flags of ['u', ''])
      try {
        return new RegExp(source, flags + ignoresCase);
      } catch {
        continue;
      }
    return null;
  });
}

export function matchesPattern(text: string, pattern: string): boolean {
  const expression = compile(pattern);
  if (expression === null) return true;
  if (text.length <= MAX_SAFE_LENGTH || !REPEATED_GROUP.test(pattern)) return expression.test(text);
  if (slowPatterns.has(pattern)) return false;
  try {
    return (
      runInNewContext(
        'expression.test(text)',
        { expression, text },
        { timeout: MATCH_TIMEOUT_MS },
      ) === true
    );
  } catch {
    slowPatterns.add(pattern);
    return false;
  }
}

interface Style {
  /** How many characters to add beyond the fewest that the pattern needs. */
  readonly extraLength: number;
  /** Selects the alternatives and the characters. */
  readonly offset: number;
  readonly isMixed: boolean;
}

/** Lists texts that probably match. Assertions are ignored, so the caller must test each. */
export function* generateMatches(pattern: string, minLength: number): Generator<string> {
  const expression = compile(pattern);
  if (expression === null) return;
  const { source, unicode } = expression;
  let root: AST.Pattern;
  try {
    root = new RegExpParser().parsePattern(source, 0, source.length, { unicode });
  } catch {
    return;
  }
  for (let offset = 0; offset < 12; offset += 1) {
    const write = (extraLength: number, isMixed: boolean): string =>
      new MatchWriter({ extraLength, offset, isMixed }, expression.flags).write(root);
    const { length } = write(0, false);
    if (length > MAX_TEXT_LENGTH) return;
    const missing = Math.max(minLength - length, 0);
    for (const extraLength of [missing + 5, missing, missing + 1, missing + 11])
      for (const isMixed of [false, true]) yield write(extraLength, isMixed);
  }
}

class MatchWriter {
  readonly #style: Style;
  readonly #flags: string;
  readonly #groups = new Map<AST.Node, string>();
  #extraLength: number;
  #length = 0;
  #steps = 0;

  constructor(style: Style, flags: string) {
    this.#style = style;
    this.#flags = flags;
    this.#extraLength = style.extraLength;
  }

  write(node: AST.Pattern | AST.Element): string {
    this.#steps += 1;
    if (node.type === 'Assertion') return '';
    if (node.type === 'Quantifier') return this.#repeat(node);
    if (node.type === 'Backreference') return this.#groups.get([node.resolved].flat()[0]!) ?? '';
    if (!('alternatives' in node)) {
      this.#length += 1;
      return node.type === 'Character' ? String.fromCodePoint(node.value) : this.#pick(node);
    }
    const { elements } = node.alternatives[this.#style.offset % node.alternatives.length]!;
    const text = elements.map((element) => this.write(element)).join('');
    this.#groups.set(node, text);
    return text;
  }

  #repeat({ element, min, max }: AST.Quantifier): string {
    let text = '';
    for (let count = 0; count < max && this.#steps < 4 * MAX_TEXT_LENGTH; count += 1) {
      if (count >= min && this.#extraLength <= 0) break;
      const before = this.#extraLength;
      const part = this.write(element);
      if (count >= min) this.#extraLength = before - Math.max(part.length, 1);
      text += part;
    }
    return text;
  }

  #pick(node: AST.CharacterClass | AST.CharacterSet | AST.ExpressionCharacterClass): string {
    const { offset, isMixed } = this.#style;
    const expression = compile(this.#flags.includes('i') ? `/^${node.raw}/i` : node.raw);
    const first = isMixed ? this.#length % ALPHABETS.length : 0;
    const listed = (node.type === 'CharacterClass' ? node.elements : []).flatMap((element) => {
      if (element.type === 'CharacterClassRange') return [element.min.value];
      return element.type === 'Character' ? [element.value] : [];
    });
    for (const alphabet of [
      ...ALPHABETS.slice(first),
      ...ALPHABETS,
      String.fromCodePoint(...listed),
      OTHER_CHARACTERS,
    ]) {
      const allowed = Array.from(alphabet).filter((character) => expression?.test(character));
      // Symbols start from the most widely accepted one.
      const position = /\w/.test(alphabet[0] ?? '') ? this.#length - 1 + offset : offset;
      if (allowed.length > 0) return allowed[position % allowed.length]!;
    }
    return '';
  }
}
