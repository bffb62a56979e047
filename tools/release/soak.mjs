// `npm run soak [-- folder]`: more seeds, variants, Node.js releases and real servers than the gate.
import { execFileSync } from 'node:child_process';

import { installTestPrograms } from './command.mjs';
import { listSoakSteps, runSoak } from './soak-steps.mjs';
import { runStepCommand } from './step-command.mjs';

await runStepCommand({
  script: 'soak',
  listSteps: listSoakSteps,
  run: runSoak,
  folder: '.cache/release/soak',
  notIncluded: 'the gate (.ci/run)',
  countsTests: true,
  summarizesSelection: true,
  prepare() {
    execFileSync('npm', ['run', '--silent', 'setup'], { stdio: 'inherit' });
    installTestPrograms();
  },
});
