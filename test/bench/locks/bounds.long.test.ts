import { expect, it } from 'vitest';

import { measureBounds } from './measure-bounds.ts';
import { LOCK_SCHEMES } from '../../../src/bench/locks/scheme.ts';

it.each(LOCK_SCHEMES.map((scheme) => [scheme.title, scheme] as const))(
  '%s stays within each derived bound and comes within a tenth of it',
  (_, scheme) => {
    for (const { what, boundUs, measuredUs } of measureBounds(scheme)) {
      expect(measuredUs, what).toBeLessThanOrEqual(boundUs);
      // A bound that no run approaches may simply be too loose.
      expect(measuredUs, what).toBeGreaterThan(0.9 * boundUs);
    }
  },
);
