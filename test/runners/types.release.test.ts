import { it } from 'vitest';

import { expectDeclarationsToCompile } from './compile.ts';
import { Installed } from './installed.ts';

// TypeScript before version 6 defaults to `node10` for CommonJS.
it.for(['node10', 'node16', 'nodenext', 'bundler'] as const)(
  'typescript-oldest accepts the type declarations with moduleResolution %s',
  (resolution, { onTestFinished }) => {
    const installed = new Installed();
    onTestFinished(() => installed.remove());
    expectDeclarationsToCompile(installed, 'typescript-oldest', resolution);
  },
);
