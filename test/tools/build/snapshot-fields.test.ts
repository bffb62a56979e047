import { join } from 'node:path';

import { expect, it } from 'vitest';

import { snapshotFields } from '../../../tools/build/snapshot-fields.mjs';

it('fails, and names the list to update, if an instrumented folder is missing', () => {
  expect(() => snapshotFields(join(import.meta.dirname, '../../../src/util'))).toThrow(/FOLDERS/);
});
