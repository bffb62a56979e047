// Makes `fuzz raft --protocol FILE` run the file's simulations whose adapter fits that suite.

import { PROTOCOLS, toRunSubject, type Scenario } from '../../scenario/index.ts';
import { getUserModule, isSuite } from '../../search/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { printStderr } from '../io/output.ts';
import { isBundled, loadScenario, selectScenarios } from './find-scenarios.ts';
import { resolveCodeFile } from './module-argument.ts';
import { suiteLevels, suiteReplacements } from './protocol-option.ts';
import { selectModuleScenarios } from './user-code.ts';

interface AdapterSimulation {
  /** The argument that selects it. */
  readonly file: string;
  readonly contract: string;
  readonly suites: readonly string[];
}

/** @throws CommandError if an argument names a suite that none of the files' adapters fits. */
export function replaceSuites(paths: readonly string[], args: readonly string[]): void {
  const simulations = paths.flatMap(listAdapterSimulations);
  const [first] = simulations;
  if (first === undefined) return;
  const selected: Scenario[] = [];
  for (const argument of args) {
    const entries = selectScenarios([argument]);
    if (!entries.every(({ file }) => isBundled(file))) continue;
    const named = entries.map(({ file }) => loadScenario(file)).filter(isSuite);
    const fitting = simulations.filter(({ suites }) =>
      named.some(({ name }) => suites.includes(name)),
    );
    if (fitting.length === 0 || named.length < entries.length)
      throw new CommandError(
        `--protocol ${first.file} cannot run ${argument}: its adapter has the contract "${first.contract}". Write ${first.suites.join(' or ')} in place of ${argument}, or pass the file as the scenario`,
      );
    suiteReplacements.set(
      argument,
      fitting.map(({ file }) => file),
    );
    selected.push(...named);
  }
  for (const simulation of simulations) selectLevel(simulation, selected);
}

/** A simulation runs once. Its contract lists the strongest suite first, which implies the others. */
function selectLevel({ file, suites }: AdapterSimulation, selected: readonly Scenario[]): void {
  const [strongest, ...others] = suites.flatMap(
    (suite) => selected.find(({ name }) => name === suite) ?? [],
  );
  if (strongest === undefined) return;
  suiteLevels.set(file, strongest.suiteLevel);
  if (others.some(({ suiteLevel }) => suiteLevel !== undefined))
    printStderr(
      `note: ${file} runs only in ${strongest.name}, the strongest of the selected suites`,
    );
}

function listAdapterSimulations(path: string): AdapterSimulation[] {
  const { protocols } = getUserModule(resolveCodeFile(path) ?? path)!;
  if (protocols.every((name) => toRunSubject(PROTOCOLS[name]!).contract === undefined)) return [];
  return selectModuleScenarios(path)!.flatMap(({ file }) => {
    const { contract } = loadScenario(file).subject;
    return contract === undefined ? [] : { file, contract: contract.name, suites: contract.suites };
  });
}
