// Writes the simulation of a project, or continues from the one that exists.

import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';

import {
  Deployment,
  findReplicaGroup,
  findSources,
  inspectProject,
  readOpenApi,
  readRecordedRequests,
  type Findings,
  type ProjectSources,
} from '../../services/project/index.ts';
import { PROJECT_SIMULATIONS } from '../inputs/default-scenarios.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { CommandError } from '../io/exit-codes.ts';
import { getStdoutStyle, print, printLines } from '../io/output.ts';
import { formatFindings } from './findings.ts';
import { generateClusterAdapter, generateClusterSimulation } from './generate/cluster-files.ts';
import { generateSimulation } from './generate/simulation-file.ts';
import { learnClient, type SimulatedProject } from './learn-client.ts';
import { readProject } from './project.ts';
import { SimulationText, type Inputs } from './simulation-text.ts';
import { createFile, updateFile } from './write-files.ts';
import { checkOutputFolder, NEW_FILE } from '../../util/index.ts';

export interface WrittenSimulation {
  /** Relative to the project. */
  readonly file: string;
  /** Null for a cluster, or if the project has no service that `init` could find by itself. */
  readonly sources: ProjectSources | null;
  /** The commands that the simulation needs first. */
  readonly installs: readonly string[];
  readonly hasRecordings: boolean;
  readonly isUsable: boolean;
  /** For a new simulation of a cluster, the adapter that the user must complete. */
  readonly adapterFile?: string;
}

/** Returns null if the folder has neither a simulation nor a service. */
export async function writeSimulation(
  folder: string,
  passed: Inputs,
): Promise<WrittenSimulation | null> {
  const existing = PROJECT_SIMULATIONS.find((name) => existsSync(join(folder, name)));
  const before = existing === undefined ? null : readSimulation(join(folder, existing));
  const edited = before?.isUntouched === false ? before : null;
  edited?.checkRepeatedOptions();
  if (edited !== null && passed.compose !== undefined)
    throw new CommandError(
      `--compose cannot change ${existing!}, which you have edited. Set its option \`compose\`, or delete the file.`,
    );
  if (edited?.hasAdapter === true)
    throw new CommandError(
      `${existing!} has an \`adapter\`, whose contract sends the requests, so \`init\` has no client to learn. Complete any lines marked TODO, and run \`splitbrain fuzz\`. To start again, delete the file.`,
    );
  const inputs = { ...recallInputs(before?.inputs ?? {}, folder), ...passed };
  const recordings = (inputs.requests ?? []).map(readRecordedRequests);
  const sources = findSources(folder, inputs);
  if (sources === null && edited === null) return null;
  const project = edited === null ? describeProject(sources!) : reuse(edited, folder, sources);
  const { modules, packages } = readProject(folder);
  const file = existing ?? `splitbrain.sim.${modules && packages !== null ? 'js' : 'mjs'}`;
  const description =
    sources?.api ?? (inputs.openapi === undefined ? null : readOpenApi(inputs.openapi));
  checkOutputFolder(folder, NEW_FILE);
  const path = join(folder, file);
  const { name, deployment } = project;
  const isDescribed = recordings.length > 0 || inputs.openapi !== undefined;
  const group = edited !== null || isDescribed ? null : findReplicaGroup(deployment);
  if (group !== null) {
    const adapterFile = file.replace(/\.sim\..*/, '.adapter.mjs');
    const text = generateClusterSimulation(name, deployment, adapterFile);
    print(
      `Cluster: ${group.names.join(', ')} run the same program, and name each other in ${group.setting}.`,
    );
    print('The likely contract is `store`, which checks that reads and writes are linearizable.\n');
    if (before === null) createFile(path, text);
    else updateFile(path, text, '');
    createFile(join(folder, adapterFile), generateClusterAdapter(deployment, group));
    const installs = [...deployment.installs];
    return { file, sources: null, installs, hasRecordings: false, isUsable: false, adapterFile };
  }
  const { discovery, part } = await learnClient(project, {
    file: { name: file },
    description,
    recordings,
  });
  const remembered = mapInputs(inputs, (one) => relative(folder, one).replaceAll(sep, '/'));
  // The user may have saved the file during discovery.
  const now = existsSync(path) ? readSimulation(path) : null;
  const base =
    now?.isUntouched === false
      ? now
      : new SimulationText(file, generateSimulation(name, deployment));
  if (now === null) createFile(path, base.withPart(part, remembered));
  else if (base === now && discovery.results.length === 0 && now.hasPartFor(remembered))
    print(`kept    ${relative('.', path)} (nothing was learned)`);
  else updateFile(path, base.withPart(part, remembered), describeUpdate(base, base === now));
  return {
    file,
    sources,
    installs: [...deployment.installs],
    hasRecordings: recordings.length > 0,
    isUsable: discovery.blocker === null,
  };
}

function readSimulation(path: string): SimulationText {
  const bytes = readFileSync(path);
  const text = bytes.toString();
  if (!Buffer.from(text).equals(bytes))
    throw new CommandError(`${path} is not UTF-8, so \`init\` could damage it. Save it as UTF-8.`);
  return new SimulationText(path, text);
}

function describeUpdate({ partName, keptCount }: SimulationText, isEdited: boolean): string {
  if (!isEdited) return '';
  return ` (only ${partName}${keptCount === 0 ? '' : ', because you edited the earlier client'})`;
}

function recallInputs(inputs: Inputs, folder: string): Inputs {
  const requests = inputs.requests?.filter((file) => existsSync(join(folder, file)));
  for (const file of inputs.requests ?? [])
    if (!requests!.includes(file)) print(`${file} no longer exists, so its requests are not used.`);
  return mapInputs({ ...inputs, ...(requests && { requests }) }, (file) => join(folder, file));
}

function mapInputs(
  { compose, openapi, requests = [] }: Inputs,
  convert: (file: string) => string,
): Inputs {
  return {
    ...(compose !== undefined && { compose: convert(compose) }),
    ...(openapi !== undefined && { openapi: convert(openapi) }),
    ...(requests.length > 0 && { requests: requests.map(convert) }),
  };
}

function describeProject(sources: ProjectSources): SimulatedProject {
  const { folder, envExample } = sources;
  // Commands that load .env cannot even be inspected without it.
  if (envExample !== null)
    createFile(
      join(folder, '.env'),
      readText(join(folder, envExample)),
      ` (a copy of ${envExample})`,
    );
  const findings = createFindings();
  if (sources.api !== null) findings.found.push([sources.api.file!, `describes the API`]);
  const inspected = inspectProject(sources, findings);
  printLines(formatFindings(findings, getStdoutStyle({}).width));
  if (inspected === null)
    throw new CommandError(
      'none of the services of this project can be started, so no simulation was written. Fix what is listed above, or pass an entry file: splitbrain init ./server.js. For an example, use --example.',
    );
  return { ...inspected, edited: null };
}

/** The project's files now only suggest a service to call, and users and keys to try. */
function reuse(
  edited: SimulationText,
  folder: string,
  sources: ProjectSources | null,
): SimulatedProject {
  const inspected = (sources && inspectProject(sources, createFindings())) ?? {
    name: '',
    deployment: new Deployment(resolve(folder), [], [], createFindings()),
    target: { name: '', env: {}, envFile: null },
  };
  inspected.deployment.installs.clear();
  return { ...inspected, edited };
}

function createFindings(): Findings {
  return { found: [], guessed: [], skipped: [] };
}
