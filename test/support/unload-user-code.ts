// Test files share a process. Without this, the workers of a later file would load the modules of
// an earlier one, which may have deleted them.
import { afterAll } from 'vitest';

import { unloadUserCode } from '../e2e/cli.ts';

afterAll(unloadUserCode);
