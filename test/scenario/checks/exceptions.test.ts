import { expect, it } from 'vitest';

import { checkExceptions } from '../../../src/scenario/checks/exceptions.ts';

const describeCrash = (error: Error): string =>
  JSON.stringify(
    checkExceptions([{ node: 0, event: 1, timeUs: 5, incarnation: 1, error }], () => 'api'),
  );

it('reports the causes of an uncaught error', () => {
  const cause = new Error('getaddrinfo ENOTFOUND stock');
  expect(describeCrash(new TypeError('fetch failed', { cause }))).toContain('ENOTFOUND stock');
});

it('reports an error that is its own cause', () => {
  const error = new Error('loop');
  error.cause = error;
  expect(describeCrash(error)).toContain('Caused by Error: loop');
});
