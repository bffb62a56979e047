// `npm run release:check`: runs every check at full size. See "Release" in CONTRIBUTING.md.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { Command } from 'commander';

import { auditBundledPackages } from './audit.mjs';
import { listBugSteps, listRaceSteps } from './benchmark-steps.mjs';
import { ROOT, runLogged, runScript } from './command.mjs';
import { hashSource, runSteps, summarize } from './progress.mjs';
import { listTestSteps } from './test-steps.mjs';

const PREVIOUS_RELEASE = 'ad21711c';

const check = (name, command = ['npm', 'run', '--silent', name]) => ({
  name,
  run: (log) => void runLogged(log, command),
});
/** Speed has no threshold, so the summary shows the ratios. */
const measure = (name, ...args) => ({ name, run: (log) => ({ notes: runScript(log, ...args) }) });

const STEPS = [
  ...['typecheck', 'lint', 'format:check'].map((name) => check(name)),
  check('package', ['npx', 'publint', '--strict']),
  { name: 'audit', run: auditBundledPackages },
  ...listTestSteps(),
  check('coverage'),
  check('conformance'),
  ...listBugSteps(),
  ...listRaceSteps(),
  measure('speed/real', 'bench:speed'),
  measure('speed/previous', 'bench:compare', PREVIOUS_RELEASE),
];

const program = new Command('npm run release:check --')
  .description('Runs every check at full size, except those that have passed on the same source.')
  .argument('[steps...]', 'steps such as long/3, or groups such as bugs (default: all)')
  .option('--list', 'only print the names of the steps')
  .parse();
const matches = (name, word) => `${name}/`.startsWith(`${word}/`);
const isSelected = (name) =>
  program.args.length === 0 || program.args.some((word) => matches(name, word));
const unknown = program.args.find((word) => !STEPS.some(({ name }) => matches(name, word)));
if (unknown !== undefined)
  program.error(`error: no step is named ${unknown}. --list prints the names.`);

if (program.opts().list)
  console.log(
    STEPS.map(({ name }) => name)
      .filter(isSelected)
      .join('\n'),
  );
else {
  process.chdir(ROOT);
  execFileSync(process.execPath, ['tools/build.mjs'], { stdio: 'inherit' });
  const folder = join('.cache/release', hashSource(ROOT));
  console.log(`Logs and results: ${folder}`);
  const { lines, exitCode } = summarize(await runSteps(STEPS, folder, isSelected, console.log));
  console.log(['== summary', ...lines].join('\n'));
  process.exitCode = exitCode;
}
