import { expect, test } from 'vitest';

import { findExpectedFailuresProblem } from '../../../src/services/checks/expected-failures.ts';

test('expectedFailures takes routes and the names of services', () => {
  const valid = ['api', 'GET /a/:id', '* /b/*', 'POST /graphql addItem'];
  expect(findExpectedFailuresProblem(valid, ['api'])).toBeNull();
  for (const entry of ['ap', '/orders', 'post /orders'])
    expect(findExpectedFailuresProblem([entry], ['api'])).toContain(entry);
  expect(findExpectedFailuresProblem('api', ['api'])).toContain('list');
});
