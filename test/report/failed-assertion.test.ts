import { AssertionError } from 'node:assert';
import { describe, expect, it } from 'vitest';

import { formatFailureName } from '../../src/report/text/verdict-text.ts';
import { isFailedAssertion } from '../../src/scenario/checks/failed-assertion.ts';

function createError(file: string, fields: object = {}): Error {
  return Object.assign(new Error('oversold'), { stack: `Error\n    at ${file}:1:1`, ...fields });
}

describe('isFailedAssertion', () => {
  it('accepts an AssertionError from any node', () => {
    expect(isFailedAssertion(new AssertionError({ message: 'no' }), false)).toBe(true);
  });

  it('accepts a plain Error only from the code of a client', () => {
    expect(isFailedAssertion(createError('/app/client.js'), true)).toBe(true);
    expect(isFailedAssertion(createError('/app/server.js'), false)).toBe(false);
    expect(isFailedAssertion(createError('/app/node_modules/pg/client.js'), true)).toBe(false);
  });

  it('rejects programming errors and system errors', () => {
    expect(isFailedAssertion(createError('/app/a.js', { name: 'TypeError' }), true)).toBe(false);
    expect(isFailedAssertion(createError('/app/a.js', { code: 'ECONNRESET' }), true)).toBe(false);
  });
});

describe('formatFailureName', () => {
  it.each([
    ['no-exceptions: Error in check', '', 'assertion failed'],
    ['expectations: AssertionError at line 7', ' at line 7', 'assertion failed at line 7'],
    ['no-exceptions', undefined, 'no-exceptions'],
    ['no-hung-requests', undefined, 'no-hung-requests'],
  ])('formats the signature "%s"', (signature, assertionSite, expected) => {
    expect(formatFailureName(signature, { assertionSite })).toBe(expected);
  });
});
