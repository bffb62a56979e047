// `npm run release:check`: runs `.ci/run`, and what that leaves out. See "Release" in CONTRIBUTING.md.
import { auditBundledPackages } from './audit.mjs';
import { listBugSteps } from './bug-steps.mjs';
import { installTestPrograms, runLogged } from './command.mjs';
import { HOST_STEPS } from './host-steps.mjs';
import { PRODUCT } from './inputs.mjs';
import { INSTALLER_STEPS } from './installer-steps.mjs';
import { listRaceSteps } from './race-steps.mjs';
import { runStepCommand } from './step-command.mjs';
import { TEMPLATE_STEPS } from './template-steps.mjs';
import { HASHES_STEP, listReleaseTestSteps } from './test-steps.mjs';

const listSteps = () => [
  // It comes first, because it also installs the packages that the other steps need.
  {
    name: 'ci',
    inputs: [['.']],
    runsAlone: true,
    run: async (log) => ({ notes: (await runLogged(log, ['sh', '.ci/run'])).slice(-1) }),
  },
  { name: 'audit', inputs: [PRODUCT, ['tools/release/audit.mjs']], run: auditBundledPackages },
  HASHES_STEP,
  ...HOST_STEPS,
  ...INSTALLER_STEPS,
  ...TEMPLATE_STEPS,
  ...listRaceSteps(),
  ...listBugSteps(),
  ...listReleaseTestSteps(),
];

await runStepCommand({
  script: 'release:check',
  listSteps,
  prepare: installTestPrograms,
  folder: '.cache/release/steps',
  notIncluded: 'npm run soak, npm run coverage, and the searches of the benchmarks',
});
