import { mergeConfig } from 'vitest/config';

import { listNodeDependentFiles } from '../tools/release/test-files.mjs';
import shared from './support/shared-config.ts';

/**
 * `npm run test:services`: the tests that depend on the Node.js release. The soak repeats them on
 * each supported one.
 */
export default mergeConfig(shared, { test: { include: listNodeDependentFiles() } });
