// Overview: Loads user code without a build step. This file imports a module and registers its
// protocols, simulations and `simTest`s. `module-hooks.ts` has the Node.js loader hooks that strip
// TypeScript types and replace test runners with stubs, and `protocol-file.ts` finds the code that
// a saved scenario refers to.

import { resolve } from 'node:path';

import { parseDocument } from 'yaml';

import {
  defineProtocol,
  type ProtocolDefinition,
  type SmallProtocol,
} from '../../../protocols/index.ts';
import {
  addProtocol,
  registerVariables,
  switchVariables,
  type ScenarioSource,
} from '../../../scenario/index.ts';
import { addShellSecrets, getValueAt, readTextFile } from '../../../util/index.ts';
import { has, listExportedValues, type Exported } from './import-file.ts';
import { loadTestFile, type TestFile } from './test-file.ts';
import { describeUnsupported } from './unsupported-features.ts';
import {
  getUserModule,
  registerUserModule,
  ModuleError,
  type UserModule,
} from '../../../search/index.ts';
import { compileServicesFile } from '../../define/service-file.ts';
import { waitForServices } from '../../lifecycle/service-runtime.ts';
import type { SimulationModule } from '../../define/define-simulation.ts';

/**
 * Imports a TypeScript or JavaScript file and registers the protocols that it exports, so that
 * scenarios can use them. Its `scenarios` export may hold scenarios as objects or YAML text. A YAML
 * file with `services` is loaded as a module too, whose one simulation has those services.
 * @param warn If given, a test file that needs its runner is loaded anyway, and this gets the reason.
 * @throws ModuleError
 */
export async function loadUserModule(
  path: string,
  warn?: (message: string) => void,
): Promise<UserModule> {
  const file = resolve(path);
  const known = getUserModule(file);
  if (known !== undefined) return known;
  const { exported, simulations: tests, omissions, unsupported, variables } = await loadFile(path);
  if (unsupported.length > 0) {
    const error = new ModuleError(path, describeUnsupported(unsupported));
    if (warn === undefined) throw error;
    warn(error.message);
  }
  const values = listExportedValues(exported);
  const simulations = [...values.filter((value) => isSimulation(value)), ...tests];
  const subjects = new Set(simulations.map(({ protocol }) => protocol));
  const exportedProtocols = new Set(values.filter((value) => isProtocol(value)));
  const protocols = [
    ...subjects,
    ...[...exportedProtocols]
      .filter((one) => !subjects.has(one as ProtocolDefinition))
      .map((one) => defineProtocol(one)),
  ];
  for (const protocol of protocols)
    if (!addProtocol(protocol, file))
      throw new ModuleError(
        path,
        `a protocol named "${protocol.name}" already exists: give this simulation or protocol another \`name\``,
      );
  const module: UserModule = {
    file,
    protocols: protocols.map(({ name }) => name),
    scenarios: listScenarios(path, exported, simulations),
    planted: listPlantedBugs(simulations),
    exports: listExportedSimulations(exported),
    omissions,
  };
  if (module.protocols.length === 0 && omissions.some(({ isIntended }) => isIntended === true))
    throw new ModuleError(
      path,
      ['no simTest is left to run', ...omissions.map(({ reason }) => reason)].join('\n  '),
    );
  if (module.protocols.length === 0 && isAdapter(exported))
    throw new ModuleError(
      path,
      'the file exports `server` or `client`, but no simulation. If it is an adapter, pass the file that loads it: ' +
        `\`export default simulation({ name, adapter: { contract, entry: '${path}', timeout } })\`. ` +
        '`splitbrain init --adapter log` writes an example',
    );
  if (module.protocols.length === 0)
    throw new ModuleError(
      path,
      'the file has no simTest and exports no simulation or protocol. Expected `export default simulation({ name, nodes, ... })`, ' +
        'or `export default defineProtocol({ name, nodes, workload })`',
    );
  registerUserModule(module);
  for (const name of module.protocols) registerVariables(name, variables);
  await waitForServices();
  return module;
}

async function loadFile(path: string): Promise<TestFile> {
  switchVariables({});
  addShellSecrets();
  if (!/\.ya?ml$/i.test(path)) return loadTestFile(path);
  const exported = { default: compileServicesFile(readTextFile(resolve(path)), path) };
  return { exported, simulations: [], omissions: [], unsupported: [], variables: {} };
}

/**
 * The properties of the default export are included, because they hold a CommonJS module's exports.
 */
function listExportedSimulations(exported: Exported): ReadonlyMap<string, string> {
  const entries = [...Object.entries(exported['default'] ?? {}), ...Object.entries(exported)];
  return new Map(
    entries.flatMap(([name, value]) =>
      isSimulation(value) ? [[name, value.scenario.name] as const] : [],
    ),
  );
}

function listPlantedBugs(simulations: readonly SimulationModule[]): ReadonlyMap<string, object> {
  return new Map(
    simulations.flatMap(({ scenario, protocol }) =>
      protocol.bugs.map(({ id, mutation }) => {
        const name = `${scenario.name}-${id}`;
        return [id, { ...scenario, name, title: mutation, bug: id }] as const;
      }),
    ),
  );
}

function isAdapter(exported: Exported): boolean {
  return [exported, exported['default']].some((one) => has(one, 'server') || has(one, 'client'));
}

function isProtocol(value: unknown): value is SmallProtocol<unknown, unknown> {
  return has(value, 'createServer') && has(value, 'createClient') && has(value, 'name');
}

function isSimulation(value: unknown): value is SimulationModule {
  return has(value, 'scenario') && has(value, 'protocol') && isProtocol(value.protocol);
}

function listScenarios(
  path: string,
  exported: Readonly<Record<string, unknown>>,
  simulations: readonly SimulationModule[],
): ReadonlyMap<string, ScenarioSource> {
  const defaultExport = exported['default'] as Readonly<Record<string, unknown>> | undefined;
  const written = exported['scenarios'] ?? defaultExport?.['scenarios'] ?? [];
  if (!Array.isArray(written))
    throw new ModuleError(path, 'the export `scenarios` must be an array of scenarios');
  const simulated = simulations.map(({ scenario }) => scenario);
  return new Map(
    [...(written as readonly ScenarioSource[]), ...simulated].map((source, index) => {
      // The compiler reports a malformed scenario when it is selected.
      const name: unknown =
        typeof source === 'string'
          ? parseDocument(source).get('name')
          : getValueAt(source, ['name']);
      const isScalar = typeof name === 'string' || typeof name === 'number';
      return [String(isScalar ? name : index + 1), source] as const;
    }),
  );
}
