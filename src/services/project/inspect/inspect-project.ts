import { basename, join, posix, relative, resolve } from 'node:path';

import { findComposeFile } from '../compose/select-files.ts';
import { slugify } from '../../../util/index.ts';
import { findOpenApiFiles, readOpenApi } from './api/openapi.ts';
import type { Api } from './api/operation.ts';
import { Deployment, type Program, type Findings } from './deployment/deployment.ts';
import { findEnvExample } from './deployment/environment.ts';
import { addCompose, API_NAME } from './deployment/from-compose.ts';
import { addPrograms } from './deployment/from-scripts.ts';
import { addJobs, orderPrograms } from './deployment/jobs.ts';
import { isService, mayBeService } from './deployment/package-kinds.ts';
import { checkInstallations } from './deployment/prerequisites.ts';
import { addReplicaScripts } from './deployment/replicas.ts';
import { addServers, checkEngines } from './deployment/servers.ts';
import { addSchemas } from './deployment/sql-files.ts';
import { addStubs } from './deployment/stubs.ts';
import { listPackages, type Package } from './packages.ts';
import { listProjectFiles } from './list-files.ts';
import { readOrEmpty, tryRead } from './try-read.ts';
import { readEnvFile } from '../command/env-files.ts';
import { getKind } from '../files/index.ts';

/** The files that the user has named, relative to the working directory. */
export interface ChosenFiles {
  readonly compose?: string | undefined;
  readonly openapi?: string | undefined;
}

/** The files that describe a project with services. */
export interface ProjectSources {
  readonly folder: string;
  readonly packages: readonly Package[];
  readonly files: readonly string[];
  /** Relative to the project. */
  readonly composeFile: string | null;
  /** Whether the user named the Compose file, so that a mistake in it is fatal. */
  readonly isComposeChosen: boolean;
  readonly api: Api | null;
  /** The problems of the files that were found but cannot be read. */
  readonly unreadable: readonly string[];
  /** The example to copy first, if the project cannot start without a `.env` that it lacks. */
  readonly envExample: string | null;
}

/** Describes what a project runs. */
export interface InspectedProject {
  readonly name: string;
  readonly deployment: Deployment;
  /** The program that the clients call. */
  readonly target: Program;
}

const OTHER_COMPOSE_FILE =
  /^(?:(?:docker|deploy|infra)\/(?:docker-)?compose|(?:docker-)?compose[.-](?:dev|development|local))\.ya?ml$/;
/** A folder with one of these has a service, even if no package looks like one. */
const DEPLOYMENT_FILE = /^(?:Dockerfile|Procfile|ecosystem\.config\.c?js)$/;
const NEEDS_ENV_FILE = /--env-file[= ](?:\.\/)?\.env(?![.\w])|\benv-cmd\b|\benv_file\b/;

/** Returns null if the folder has neither a Compose file nor a package that looks like a service. */
export function findSources(folder: string, chosen: ChosenFiles): ProjectSources | null {
  const unreadable: string[] = [];
  const standard =
    chosen.compose ??
    findComposeFile(folder) ??
    (listsComposeFiles(folder, unreadable) ? folder : null);
  const isChosen = standard !== null || chosen.openapi !== undefined;
  const files = listProjectFiles(folder);
  const packages = listPackages(folder, files, (pack) => isService(folder, pack), unreadable);
  const isUnclear = unreadable.length > 0 || files.some((file) => DEPLOYMENT_FILE.test(file));
  if (!isChosen && !isUnclear && !packages.some((pack) => mayBeService(folder, pack))) return null;
  const composeFile =
    standard === null
      ? (files.find((file) => OTHER_COMPOSE_FILE.test(file)) ?? null)
      : toRelative(folder, standard) || '.';
  const readApi = (file: string): Api => ({ ...readOpenApi(file), file: toRelative(folder, file) });
  let api = chosen.openapi === undefined ? null : readApi(chosen.openapi);
  for (const file of findOpenApiFiles(folder, files))
    api ??= tryRead(unreadable, file, () => readApi(join(folder, file)));
  const texts = [
    composeFile === null || composeFile === '.' ? '' : readOrEmpty(join(folder, composeFile)),
    ...Object.values(packages[0]?.manifest.scripts ?? {}),
  ];
  const envExample = texts.some((text) => NEEDS_ENV_FILE.test(text))
    ? (findEnvExample(folder) ?? null)
    : null;
  const isComposeChosen = chosen.compose !== undefined;
  return { folder, packages, files, composeFile, isComposeChosen, api, unreadable, envExample };
}

/** Whether `COMPOSE_FILE` tells `docker compose` which files to use in a directory. */
function listsComposeFiles(folder: string, notes: string[]): boolean {
  const file = join(folder, '.env');
  const variables =
    getKind(file) === 'file' ? tryRead(notes, '.env', () => readEnvFile(file, 'dotenv')) : null;
  return Boolean(process.env['COMPOSE_FILE'] ?? variables?.['COMPOSE_FILE']);
}

function toRelative(folder: string, file: string): string {
  return relative(folder, file).replaceAll('\\', '/');
}

/** Returns null if the project has no program that can run in a simulation. */
export function inspectProject(
  { folder, packages, files, composeFile, isComposeChosen, api, unreadable }: ProjectSources,
  findings: Findings,
): InspectedProject | null {
  findings.skipped.push(...unreadable);
  const deployment = new Deployment(resolve(folder), packages, files, findings);
  const dependencies =
    composeFile === null
      ? new Map<string, object>()
      : addCompose(deployment, composeFile, isComposeChosen);
  if (deployment.programs.every(({ isJob }) => isJob)) addReplicaScripts(deployment);
  if (deployment.programs.every(({ isJob }) => isJob)) addPrograms(deployment);
  checkInstallations(deployment);
  if (deployment.programs.every(({ isJob }) => isJob)) return null;
  const schemas = addJobs(deployment);
  addServers(deployment);
  addSchemas(deployment, schemas);
  addStubs(deployment);
  orderPrograms(deployment, dependencies);
  checkEngines(deployment);
  const target = chooseTarget(deployment, api);
  return { name: chooseName(folder, packages), deployment, target };
}

/** Returns the folder of the workspace that contains a program's entry file. */
function findPackageFolder({ folder, processes }: Program, packages: readonly Package[]): string {
  return (
    packages.findLast((pack) => processes.at(-1)?.startsWith(`${pack.folder}/`))?.folder ?? folder
  );
}

/** Chooses the program that the clients call. */
function chooseTarget({ programs, packages }: Deployment, api: Api | null): Program {
  const isDescribed = (program: Program): boolean => {
    const folder = findPackageFolder(program, packages);
    return folder !== '.' && api?.file?.startsWith(posix.join(folder, '/')) === true;
  };
  const score = (program: Program): number =>
    8 * Number(isDescribed(program)) +
    4 * Number(/api|backend|gateway/.test(program.name)) +
    2 * Number(program.hasPort) +
    Number(API_NAME.test(program.name));
  const [target] = programs
    .filter(({ isJob }) => !isJob)
    .sort((one, other) => score(other) - score(one));
  return target!;
}

function chooseName(folder: string, packages: readonly Package[]): string {
  const written =
    packages.find((pack) => pack.folder === '.')?.manifest.name || basename(resolve(folder));
  return slugify(written.replace(/^@.*\//, ''), 40) || 'project';
}
