import { formatCommand, packageVersion, projectPath, type Mismatch } from '../../report/index.ts';
import { getUsedHostVariables } from '../../sim/index.ts';
import {
  describeEnvironmentChange,
  formatEnvironment,
  getRunEnvironment,
  runScenario,
  type RunResult,
} from '../../scenario/index.ts';
import type { OpenedRun } from './open-run.ts';
import { selectRun } from './select-run.ts';
import { quoteShellArgument } from '../../util/index.ts';

/**
 * Explains why a rerun differs from its recording. It runs the seed once more: if the two new runs
 * agree, the code has changed, and otherwise the run is non-deterministic. `divergence` is a
 * sentence on where the rerun and the recording diverge.
 */
export function explainHashMismatch(
  opened: OpenedRun,
  { hash }: Pick<RunResult, 'hash'>,
  divergence = '',
): Mismatch {
  const { scenario, seed, schedule } = opened;
  const again = runScenario(scenario, { seed, schedule });
  const run =
    `${scenario.name} seed ${seed}: expected trace ${String(opened.hash)}, got ${hash}: ` +
    `this is not the recorded run.${divergence === '' ? '' : ` ${divergence}`}`;
  return again.hash === hash
    ? {
        kind: 'changed',
        text: `! CHANGED SINCE THE RECORDING  ${run} ${describeLikelyChange(opened, again)} Use \`splitbrain run\` to record it again.`,
      }
    : {
        kind: 'nondeterministic',
        text: `! NON-DETERMINISTIC  ${run} A second run gave ${again.hash}. ${suggestDiffCommand(opened)}`,
      };
}

export function describeHashMismatch(...args: Parameters<typeof explainHashMismatch>): string {
  return explainHashMismatch(...args).text;
}

/** Names the command that runs the seed twice and shows where the two runs diverge. */
export function suggestDiffCommand(opened: OpenedRun): string {
  const { scenario, seed, keptOnlyIn } = opened;
  const run = selectRun(opened);
  // `diff` cannot derive its first run, so it needs the derived file.
  const isDerived = run.swarm === true || run.set?.length !== 0;
  const command =
    keptOnlyIn === null
      ? formatCommand('diff', isDerived ? { target: projectPath(scenario.file!), seed } : run, {
          'other-seed': seed,
        })
      : `${formatCommand('diff', run)} ${quoteShellArgument(run.target)}`;
  return `To find the first event that differs, run: ${command}`;
}

/** Explains a hash that differs from `--expect`, which says nothing about the host that it is from. */
export function describeUnexpectedHash(opened: OpenedRun, result: RunResult): string {
  const environment = getRunEnvironment(result);
  const here = formatEnvironment({ splitbrain: packageVersion(), ...environment });
  const causes =
    describeEnvironmentChange(opened.environment, environment) ??
    `If the hash is from another host, compare that host with this one: ${here}.`;
  return `The run is deterministic, but it is not the expected one. ${causes}${formatSubjectAdvice(opened)} If the code or the scenario has changed, omit --expect. Otherwise check the hash, the seed and the file for a typo.`;
}

function formatSubjectAdvice({ scenario }: OpenedRun): string {
  const { changedHash } = scenario.subject.advice ?? {};
  return changedHash === undefined ? '' : ` ${changedHash}`;
}

function describeLikelyChange(opened: OpenedRun, result: RunResult): string {
  const { otherVersion, environment } = opened;
  const current = getRunEnvironment(result);
  const changes = [
    otherVersion &&
      `It was recorded by splitbrain ${otherVersion}, and runs may differ in version ${packageVersion()}.`,
    describeEnvironmentChange(environment, current),
  ].filter(Boolean);
  if (changes.length > 0) return changes.join(' ');
  if (current === undefined)
    return 'The run is deterministic, so splitbrain or the recorded files have changed.';
  const inputs =
    getUsedHostVariables() === undefined
      ? 'your code or its scenario'
      : 'your code, its scenario or a variable that it reads from the shell';
  return `The run is deterministic, so ${inputs} has probably changed.${formatSubjectAdvice(opened)}`;
}
