// Vitest runs this before each test file.
import { afterAll } from 'vitest';

import { takeReached } from './switch.mjs';

// eslint-disable-next-line no-empty-pattern -- vitest reads the names of fixtures from this pattern
afterAll(({}, file) => {
  Object.assign(file.meta, takeReached());
});
