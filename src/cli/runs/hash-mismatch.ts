import {
  formatCommand,
  packageVersion,
  projectPath,
  quoteShellArgument,
} from '../../report/index.ts';
import { runScenario, type RunResult } from '../../scenario/index.ts';
import type { OpenedRun } from './open-run.ts';
import { selectRun } from './select-run.ts';
import { listScenarioModules } from '../inputs/user-code.ts';
import { getUsedHostVariables } from '../../sim/index.ts';

/**
 * Explains why a rerun differs from its recording. It runs the seed once more: if the two new runs
 * agree, the code has changed, and otherwise the run is non-deterministic. `divergence` is a
 * sentence on where the rerun and the recording diverge.
 */
export function describeHashMismatch(
  opened: OpenedRun,
  { hash }: Pick<RunResult, 'hash'>,
  divergence = '',
): string {
  const { scenario, seed, schedule } = opened;
  const again = runScenario(scenario, { seed, schedule }).hash;
  const run =
    `${scenario.name} seed ${seed}: expected trace ${String(opened.hash)}, got ${hash}: ` +
    `this is not the recorded run.${divergence === '' ? '' : ` ${divergence}`}`;
  return again === hash
    ? `! CHANGED SINCE THE RECORDING  ${run} ${describeLikelyChange(opened)} Use \`splitbrain run\` to record it again.`
    : `! NON-DETERMINISTIC  ${run} A second run gave ${again}. ${suggestDiffCommand(opened)}`;
}

/** Names the command that runs the seed twice and shows where the two runs diverge. */
export function suggestDiffCommand(opened: OpenedRun): string {
  const { scenario, seed, keptOnlyIn } = opened;
  const run = selectRun(opened);
  // `diff` cannot derive its first run, so it needs the derived file.
  const isDerived = run.swarm === true || run.strategy !== undefined || run.set?.length !== 0;
  const command =
    keptOnlyIn === null
      ? formatCommand('diff', isDerived ? { target: projectPath(scenario.file!), seed } : run, {
          'other-seed': seed,
        })
      : `${formatCommand('diff', run)} ${quoteShellArgument(run.target)}`;
  return `To find the first event that differs, run: ${command}`;
}

function describeLikelyChange({
  scenario,
  otherVersion,
  nodeVersion = process.version,
}: OpenedRun): string {
  if (otherVersion !== null)
    return `It was recorded by splitbrain ${otherVersion}, and runs may differ in version ${packageVersion()}.`;
  const hasUserCode = listScenarioModules(scenario).length > 0;
  if (hasUserCode && nodeVersion !== process.version)
    return `The run is deterministic, so either your code changed or Node.js behaves differently: it was recorded on ${nodeVersion}, this is ${process.version}.`;
  if (hasUserCode && getUsedHostVariables() !== undefined)
    return 'The run is deterministic, so your code, its scenario or a variable that it reads from the shell has changed.';
  return hasUserCode
    ? 'The run is deterministic, so your code or its scenario has changed.'
    : 'The run is deterministic, so splitbrain or the recorded files have changed.';
}
