import { expect, it } from 'vitest';

import bytes from '../../../tools/lint/bytes.js';
import { lintLines } from './typed-rule.ts';

const REPORTED = [
  '(bytes: Uint8Array) => bytes.slice(1);',
  '(bytes: Buffer) => bytes.slice();',
  '(bytes?: Uint8Array) => bytes?.slice();',
  '<T extends Int32Array | Uint8Array>(bytes: T) => bytes.slice();',
];
const ALLOWED = [
  '(bytes: Uint8Array) => bytes.subarray(1);',
  '(parts: Uint8Array[]) => parts.slice(1);',
  '(words: Int32Array) => words.slice();',
  '<T extends string>(text: T) => text.slice(1);',
];

it('no-slice reports slice on any value that may be a Buffer', () => {
  const lines = [...REPORTED, ...ALLOWED, 'interface Buffer extends Uint8Array {}'];
  expect(lintLines(bytes, 'bytes/no-slice', lines)).toEqual(
    REPORTED.map((_, index) => ['bytes/no-slice', index + 1]),
  );
});
