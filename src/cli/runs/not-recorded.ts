import { packageVersion } from '../../report/package-version.ts';
import { projectPath, protocolOption, scenarioWord } from '../../report/reproduce.ts';
import { shellWord } from '../../report/reproduce-words.ts';
import { runScenario } from '../../scenario/run/run.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { OpenedRun } from './open-run.ts';
import { modulesOf } from '../inputs/own-code.ts';

/**
 * Explains why a rerun differs from its recording. It runs the seed once more: if the two new runs
 * agree, the code has changed, and otherwise the run is non-deterministic. `divergence` is a
 * sentence on where the rerun and the recording diverge.
 */
export function notRecordedText(
  opened: OpenedRun,
  { hash }: Pick<RunResult, 'hash'>,
  parting = '',
): string {
  const { scenario, seed, schedule } = opened;
  const again = runScenario(scenario, { seed, schedule }).hash;
  const run =
    `${scenario.name} seed ${seed}: expected trace ${String(opened.hash)}, got ${hash}: ` +
    `this is not the recorded run.${parting === '' ? '' : ` ${parting}`}`;
  return again === hash
    ? `! CHANGED SINCE THE RECORDING  ${run} ${whatChanged(opened)} Use \`splitbrain run\` to record it again.`
    : `! NON-DETERMINISTIC  ${run} A second run gave ${again}. ${divergenceAdvice(opened)}`;
}

/** Names the command that runs the seed twice and shows where the two runs diverge. */
export function divergenceAdvice({ scenario, seed, keptOnlyIn }: OpenedRun): string {
  const { name, file, protocol } = scenario;
  const command =
    keptOnlyIn === null
      ? [scenarioWord(name, file), '--seed', seed, '--other-seed', seed].map(shellWord).join(' ') +
        protocolOption(protocol.name, file)
      : [keptOnlyIn, keptOnlyIn].map((folder) => shellWord(projectPath(folder))).join(' ');
  return `To find the first event that differs, run: npx splitbrain diff ${command}`;
}

function whatChanged({ scenario, otherVersion, nodeVersion = process.version }: OpenedRun): string {
  if (otherVersion !== null)
    return `It was recorded by splitbrain ${otherVersion}, and runs may differ in version ${packageVersion()}.`;
  const hasOwnCode = modulesOf(scenario).length > 0;
  if (hasOwnCode && nodeVersion !== process.version)
    return `The run is deterministic, so either your code changed or Node.js behaves differently: it was recorded on ${nodeVersion}, this is ${process.version}.`;
  return hasOwnCode
    ? 'The run is deterministic, so your code or its scenario has changed.'
    : 'The run is deterministic, so splitbrain or the recorded files have changed.';
}
