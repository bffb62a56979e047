// These run before `npm ci`, so they use no package.
import { isInstalled } from '../test/installed-packages.mjs';
import { createShellStep, ROOT } from './command.mjs';

/** Repeats an installation once, because a download can fail. */
const retry = (line) => `{ ${line} || { sleep 5 && ${line}; }; }`;

/** Lists independent steps that install what a tier, `gate` or `release`, needs. The first also builds. */
export function listInstallSteps(tier) {
  const install = isInstalled(ROOT) ? [] : [retry('npm ci --ignore-scripts')];
  const programs = [`sh .ci/install-programs ${tier}`];
  if (tier === 'release') programs.push('sh .ci/install-go .cache/release/programs');
  return [
    createShellStep('build', [...install, 'npm run --silent build'].join(' && ')),
    createShellStep('install test packages', retry('npm run --silent setup')),
    createShellStep('install programs', programs.map(retry).join(' && ')),
  ];
}
