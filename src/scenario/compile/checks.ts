import { acceptsName } from '../../protocols/index.ts';
import { suggest } from '../../util/index.ts';
import {
  listEnabledChecks,
  listExperimentChecks,
  listRequiredChecks,
  listRequiredExperimentChecks,
} from '../model/resilience-checks.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import type { RunSubject } from '../model/subject.ts';
import { explainContractLimit } from '../model/contract-limits.ts';

type CompiledChecks = Pick<
  Scenario,
  | 'checks'
  | 'requiredChecks'
  | 'experimentChecks'
  | 'experiment'
  | 'acceptedDifferences'
  | 'skippedRoutes'
  | 'requiredMarks'
>;

/** Lists the built-in checks of services that a run of the scenario can report. */
export function listCheckNames(file: ScenarioFile): string[] {
  const own = file.experiment === undefined ? [] : [file.experiment.check];
  return [...new Set([...listEnabledChecks(file), ...listExperimentChecks(file), ...own])];
}

/** Compiles the options `checks`, `experiment`, `acceptedDifferences`, `skippedRoutes` and `requiredMarks`. */
export function compileChecks(
  file: ScenarioFile,
  { planner, invariants, contract, marks }: RunSubject,
  clients: readonly string[],
  problems: Pick<Problems, 'add' | 'warn'>,
): CompiledChecks {
  const { experiment, acceptedDifferences, skippedRoutes, faults = [], nemesis } = file;
  const checks = listEnabledChecks(file);
  const requiredChecks = listRequiredChecks(file, faults.length > 0 || nemesis !== undefined);
  // An experiment repeats the requests of a client to a service.
  const experimentChecks =
    planner === undefined || clients.length === 0 ? [] : listExperimentChecks(file);
  if (planner !== undefined) checkExperiments(file, clients, problems);
  else {
    const reject = (key: string, problem: string): void => {
      if (contract === undefined) problems.add([key], problem, `remove \`${key}\``);
      else problems.add([key], ...explainContractLimit('checks'));
    };
    if (file.checks !== undefined && checks.length + listExperimentChecks(file).length > 0)
      reject('checks', 'these checks need a Node.js service');
    for (const key of ['experiment', 'acceptedDifferences', 'skippedRoutes'] as const)
      if (file[key] !== undefined) reject(key, `\`${key}\` needs a Node.js service`);
  }
  for (const name of listCheckNames(file))
    if (invariants.some((own) => own.name === name))
      problems.add(
        [],
        `"${name}" is the name of a built-in check`,
        `rename your rule or invariant, or set checks: { '${name}': false }`,
      );
  const { requiredMarks } = file;
  for (const [index, mark] of (requiredMarks ?? []).entries())
    if (!acceptsName(marks, mark))
      problems.add(['requiredMarks', index], `unknown mark "${mark}"`, suggest(mark, marks));
  return {
    ...(requiredMarks !== undefined && { requiredMarks }),
    ...(checks.length > 0 && { checks }),
    ...(requiredChecks.length > 0 && { requiredChecks }),
    ...(skippedRoutes !== undefined && { skippedRoutes }),
    ...(experimentChecks.length > 0 && { experimentChecks }),
    ...(experiment !== undefined && { experiment }),
    ...(acceptedDifferences !== undefined && { acceptedDifferences }),
  };
}

function checkExperiments(
  { checks, experiment, acceptedDifferences = [], faults = [], nemesis }: ScenarioFile,
  clients: readonly string[],
  problems: Pick<Problems, 'add' | 'warn'>,
): void {
  const name = experiment?.check ?? listRequiredExperimentChecks({ checks })[0];
  const key = experiment === undefined ? 'checks' : 'experiment';
  const isOn = name !== undefined || listExperimentChecks({ checks, nemesis }).length > 0;
  if (!isOn && acceptedDifferences.length > 0)
    problems.warn(
      ['acceptedDifferences'],
      'has no effect: requests-linearizable and requests-atomic are both off',
      'turn one on under `checks`, or remove `acceptedDifferences`',
    );
  if (name !== undefined && clients.length === 0)
    problems.add(
      [key],
      `${name} repeats the requests of a client, but there is no client`,
      `add a client that sends requests, or remove ${experiment === undefined ? name : '`experiment`'}`,
    );
  if (experiment !== undefined && typeof checks === 'object' && checks[experiment.check] === false)
    problems.add(
      [key],
      `the experiment belongs to ${experiment.check}, which is off`,
      'turn the check on, or remove `experiment`',
    );
  if (experiment !== undefined && (faults.length > 0 || nemesis !== undefined))
    problems.warn([key], 'an experiment injects only its own faults', 'remove `faults`');
}
