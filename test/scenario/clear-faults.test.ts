import { expect, it } from 'vitest';

import { prepareChange } from '../../src/scenario/spec/split-faults.ts';

it.for([
  [{ nemesis: 'auto' }, undefined],
  [{ nemesis: 'default', faults: [{ id: 'a', kind: 'kill' }] }, 'default'],
])('gives `--set faults=[]` an effect on %j', ([document, profile]) => {
  prepareChange(document, ['faults'], []);
  expect(document.nemesis).toBe(profile);
});
