import { expect, it } from 'vitest';

import { compileServicesFile } from '../../../src/services/define/service-file.ts';

it('reads `faults: none` in a services file as an empty list', () => {
  const text = 'name: quiet\nservices: { cache: redis }\nfaults: none';
  const { scenario } = compileServicesFile(text, 'quiet.yaml');
  expect(scenario.faults).toEqual([]);
  expect(scenario.nemesis).toBeUndefined();
});
