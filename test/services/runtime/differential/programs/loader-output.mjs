// The observable effects of rewriting and loading modules.
import assert, { ok } from 'node:assert';
import strict from 'node:assert/strict';
import { tracingChannel } from 'node:diagnostics_channel';
import { createRequire } from 'node:module';

import { print } from '../support/helpers.mjs';

const count = 0;
const assertions = [
  () => assert(count),
  () => assert.ok(count > 0),
  () => ok(count),
  () => strict.ok(count),
  (assert = () => print('shadowed')) => assert(count),
];
for (const assertion of assertions)
  try {
    assertion();
  } catch ({ message }) {
    print([message]);
  }

for (const name of ['module.require', 'module.import'])
  tracingChannel(name).subscribe({
    start: ({ id, url, parentFilename, parentURL }) =>
      print(
        name,
        id ?? url,
        parentFilename === import.meta.filename,
        parentURL === import.meta.url,
      ),
    end: (message) => print('end', 'result' in message),
    asyncEnd: (message) => print('asyncEnd', 'result' in message),
  });
createRequire(import.meta.url)('node:os');
await import('node:os');
