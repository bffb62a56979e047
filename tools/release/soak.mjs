// `npm run soak [-- folder]`: more seeds, variants, Node.js releases and real servers than the gate.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

import { installTestPrograms } from './command.mjs';
import { listSoakSteps } from './soak-steps.mjs';
import { runStepCommand } from './step-command.mjs';

await runStepCommand({
  script: 'soak',
  listSteps: listSoakSteps,
  folder: '.cache/release/soak',
  notIncluded: 'the gate (.ci/run)',
  countsTests: true,
  summarizesSelection: true,
  prepare() {
    if (!existsSync('test/packages/node_modules'))
      execFileSync('npm', ['run', '--silent', 'setup'], { stdio: 'inherit' });
    installTestPrograms();
  },
});
