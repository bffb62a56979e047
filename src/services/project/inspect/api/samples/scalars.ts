// Lists candidates for a text or a number, the most natural first. The caller validates them.

import { UniqueText } from '../placeholders.ts';
import { sampleFormat } from './formats.ts';
import { guessText, guessValue } from './guess-value.ts';
import { generateMatches, MAX_TEXT_LENGTH } from './pattern.ts';
import type { MergedSchema } from './schema.ts';

type Text = string | UniqueText;

const MIN_UNIQUE_DIGITS = 3;
const MAX_UNIQUE_DIGITS = 4;
const MAX_MULTIPLES = 120;
const LETTERS = 'bcdefghijklmnopqrstuvwxyz';
/** Each satisfies a different set of the usual rules for passwords. */
const PASSWORDS = [
  'Secret-password-1',
  'Secret@Pass12',
  'Secret!Pass12',
  'SecretPass12',
  'Secret#1',
  'Secret12',
];

export function* listTexts(schema: MergedSchema, name: string): Generator<Text> {
  const min = Math.min(Math.max(0, ...schema.readNumbers('minLength')), MAX_TEXT_LENGTH);
  const max = Math.min(MAX_TEXT_LENGTH, ...schema.readNumbers('maxLength'));
  const patterns = schema.readTexts('pattern');
  const formatted = schema
    .readTexts('format')
    .flatMap((format) => sampleFormat(format, name) ?? []);
  const guess = guessText(name);
  const isPassword = [guess, ...formatted].includes(PASSWORDS[0]!);
  const hasRules = isPassword || patterns.some((pattern) => pattern.includes('(?='));
  const usual = [...formatted, guess, ...(hasRules ? PASSWORDS : [])];
  // A text that fits as it is keeps its form, such as the digit at the end of a password.
  if (isPassword) yield* usual;
  const fitted = usual.map((text) => fitLength(text, min, max));
  yield* fitted;
  if (guess instanceof UniqueText && patterns.length > 0)
    yield fitLength(new UniqueText(guess.prefix.toUpperCase()), min, max);
  for (const pattern of patterns)
    for (const match of generateMatches(pattern, min)) {
      // A password must be the same in the login.
      if (!isPassword) yield* listUniqueForms(match);
      if (match !== '') yield match;
      if (match.length < min) yield* [match.padEnd(min, 'x'), match.padStart(min, 'x')];
    }
  fitted.push(fitLength(new UniqueText('text'), min, max));
  yield fitted.at(-1)!;
  for (let at = 0; at < LETTERS.length; at += 1) yield* fitted.flatMap((text) => vary(text, at));
  yield '';
}

function fitLength(text: Text, min: number, max: number): Text {
  if (typeof text === 'string') return text.padEnd(min, '1').slice(0, max);
  const { suffix } = text;
  const room = max - MAX_UNIQUE_DIGITS - suffix.length;
  const prefix = text.prefix.padEnd(min - MIN_UNIQUE_DIGITS - suffix.length, 'x');
  if (room > 0 && max > min) return new UniqueText(prefix.slice(0, room), suffix);
  return (
    text.prefix.padEnd(min - suffix.length, 'x').slice(0, Math.max(max - suffix.length, 0)) + suffix
  );
}

/** Tries the number in place of each run of digits, and of the last characters. */
function* listUniqueForms(text: string): Generator<UniqueText> {
  for (const { index, 0: run } of text.matchAll(/\d+|@/g))
    yield new UniqueText(
      text.slice(0, index),
      text.slice(run === '@' ? index : index + run.length),
    );
  if (text.length > MIN_UNIQUE_DIGITS) yield new UniqueText(text.slice(0, -MIN_UNIQUE_DIGITS));
  if (text !== '') yield new UniqueText(text);
}

/** Lists similar texts, for the items of a set. */
function vary(text: Text, at: number): Text[] {
  const letter = LETTERS[at]!;
  if (text instanceof UniqueText)
    return [text.prefix, text.prefix.slice(0, -1)].map(
      (prefix) => new UniqueText(prefix + letter, text.suffix),
    );
  return [
    text.replace(/\d(?=\D*$)/, String((at + 2) % 10)),
    text + letter,
    text.slice(0, -1) + letter,
  ];
}

export function* listNumbers(schema: MergedSchema, name: string): Generator<number> {
  const read = (...keywords: string[]): number[] =>
    keywords.flatMap((one) => schema.readNumbers(one));
  const min = Math.max(...read('minimum', 'exclusiveMinimum'));
  const max = Math.min(...read('maximum', 'exclusiveMaximum'));
  const step = Math.max(0, ...read('multipleOf')) || 1;
  const guess = guessValue(name, 'number') as number;
  yield guess;
  const start = Math.ceil(Math.min(Math.max(guess, min), max) / step);
  for (const direction of [1, -1])
    for (let count = 0; count < MAX_MULTIPLES; count += 1) {
      const multiple = (start + direction * count) * step;
      if (multiple >= min && multiple <= max) yield Number(multiple.toPrecision(15));
    }
  if (Number.isFinite(max - min))
    for (let parts = 2; parts < 10; parts += 1) yield min + (max - min) / parts;
  yield* [min, max].filter(Number.isFinite);
}
