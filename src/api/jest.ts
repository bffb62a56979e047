/** The jest face: `simTest` for people's own nodes, `campaign` for scenarios, in CommonJS tests and in ES modules. */
import { expect, test } from '@jest/globals';

import { campaignWith, simTestWith, type RunnerFace } from '../testing/runner-adapter.ts';
import { testLine } from '../testing/test-line.ts';

const face: RunnerFace = {
  register: (name, body, timeoutMs) => {
    test(name, body, timeoutMs);
  },
  rerun: (name) => testLine(['npx', 'jest', '-t'], name, expect.getState().testPath),
};

export const simTest: ReturnType<typeof simTestWith> = simTestWith(face);
export const campaign: ReturnType<typeof campaignWith> = campaignWith(face);

export type * from '../testing/runner-adapter.ts';
