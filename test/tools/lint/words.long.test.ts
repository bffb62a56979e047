import { expect, it } from 'vitest';

import words from '../../../tools/lint/words.js';
import { lintLines } from './typed-rule.ts';

const RULE = 'words/no-word-lists';
const REPORTED = [
  'const UNDONE = /fail|cancel|refund/i;',
  'const LOGIN = /\\/log-?in$/;',
  'const RUSSIAN = /отмена/;',
  "const BUILT = new RegExp('^(?:health|ready)$');",
  "const JOINED = new RegExp(['health', 'ready'].join('|'));",
  "(status: string) => ['failed', 'declined'].includes(status);",
  "const KEYS = ['x-request-id'] as const; (name: string) => KEYS.includes(name);",
  "const TABLES = new Set(['migrations']); (name?: string) => TABLES.has(name);",
  "const HINTS = ['unique']; (text: string) => HINTS.some((hint) => text.includes(hint));",
  "(message: string) => message.startsWith('duplicate');",
  '/** @guess */ const WITHOUT_REASON = /refund/;',
];
const ALLOWED = [
  'const UUID = /(?<first>[\\da-f]{8})\\b\\w\\s\\p{Letter}/u;',
  "(kind: 'kill' | 'stop' | 'pause') => ['kill', 'stop'].includes(kind);",
  "(kinds: string[]) => kinds.includes('kill');",
  "const HEAD = ['name', 'count'].join(' ');",
  "/** @standard RFC 9110 */ const SAFE = ['GET']; (method: string) => SAFE.includes(method);",
  '/** @own The kinds of fault */ const RESTART = /^(?:kill|stop)/;',
  '/** @guess Chooses the advice. */ function advise(text: string) { return /lock/.test(text); }',
];

it('no-word-lists reports words that are matched against text, unless they are marked', () => {
  expect(lintLines(words, RULE, [...REPORTED, ...ALLOWED])).toEqual(
    REPORTED.map((_, index) => [RULE, index + 1]),
  );
});
