import { statSync } from 'node:fs';
import { join, posix } from 'node:path';

import type { Package } from '../packages.ts';
import { findSqliteFile, isInMemory, usesSqlite } from './databases.ts';
import type { Deployment, Program, Variables } from './deployment.ts';
import { readEnvironment, type Environment } from './environment.ts';
import { createOptions } from './from-scripts.ts';
import { listJobCommands, type JobKind } from './job-commands.ts';
import { findOwner } from './package-state.ts';
import { reportBuild } from './prerequisites.ts';
import { createSecretHider } from './secret-references.ts';
import {
  createsOwnTables,
  declareSql,
  findSqlFiles,
  hasNativeTool,
  reportMissingSql,
  type SqlFiles,
} from './sql-files.ts';
import { chooseStart, type Start } from './start-commands.ts';

const MIGRATES = /migrat|schema|db-?(?:init|setup)|(?:init|setup)-?db/i;

/** A package that may own a database, and the program whose settings its jobs get. */
interface Owner {
  readonly pack: Package;
  readonly model: Program;
}

/**
 * Adds the migrations and seed scripts as jobs, unless the project already runs them.
 * @returns The SQL that the database server has to start with.
 */
export function addJobs(deployment: Deployment): SqlFiles[] {
  const { packages, programs } = deployment;
  const services = programs.filter(({ isJob }) => !isJob);
  const main = services.find(({ hasPort }) => hasPort) ?? services[0]!;
  const schemas: SqlFiles[] = [];
  const seeds: Owner[] = [];
  const seen = new Set<string>();
  // Scripts of the root often only call those of another package, so it comes last.
  for (const pack of [...packages].sort(
    (a, b) => Number(a.folder === '.') - Number(b.folder === '.'),
  )) {
    const own = services.filter((program) => findOwner(deployment, program.folder) === pack);
    if (own.length === 0 && pack.folder !== '.' && !isLibraryOf(deployment, pack)) continue;
    const owner = { pack, model: own.find(({ hasPort }) => hasPort) ?? own[0] ?? main };
    const isSqlite = usesSqlite(deployment, owner.model);
    if (isSqlite && isInMemory(deployment, owner.model)) continue;
    const file = isSqlite ? findSqliteFile(deployment, owner.model) : undefined;
    const existing = file === undefined ? undefined : posix.join(owner.model.folder, file);
    if (existing !== undefined && hasContent(join(deployment.folder, existing))) {
      if (own.length > 0)
        deployment.findings.found.push([existing, 'each run starts from a copy of this database']);
      continue;
    }
    seeds.push(owner);
    if (addMigration(deployment, owner) || createsOwnTables(deployment, pack)) continue;
    const sql = findSqlFiles(deployment, pack.folder);
    if (sql === undefined) reportMissingSql(deployment, pack);
    if (sql === undefined || seen.has(sql.path) || findOwner(deployment, sql.path) !== pack)
      continue;
    seen.add(sql.path);
    if (isSqlite) addSqliteJob(deployment, owner, sql, file);
    else schemas.push(sql);
  }
  for (const owner of seeds)
    if (!isHandled(deployment, owner, /seed/i)) addJob(deployment, owner, 'seed');
  shareSqliteFiles(deployment);
  return schemas;
}

function isLibraryOf(deployment: Deployment, { manifest }: Package): boolean {
  return deployment.findDependency([manifest.name]) !== undefined;
}

function hasContent(file: string): boolean {
  return (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > 0;
}

/** Whether a job of the Compose file, or a step of a start command, already does this. */
function isHandled(deployment: Deployment, { pack }: Owner, pattern: RegExp): boolean {
  return deployment.programs.some(
    ({ name, folder, isJob, processes, composeEnv }) =>
      findOwner(deployment, folder) === pack &&
      (isJob
        ? composeEnv !== null && pattern.test([name, ...processes].join(' '))
        : pattern.test(processes.slice(0, -1).join(' '))),
  );
}

/** Returns false if nothing runs the migrations of the package. */
function addMigration(deployment: Deployment, owner: Owner): boolean {
  if (!isHandled(deployment, owner, MIGRATES)) return addJob(deployment, owner, 'migrate');
  // A seed job runs before the start command that would create its tables.
  const needsTables =
    MIGRATES.test(owner.model.processes.slice(0, -1).join(' ')) &&
    !isHandled(deployment, owner, /seed/i) &&
    listJobCommands(deployment, owner.pack, 'seed').length > 0;
  if (needsTables) addJob(deployment, owner, 'migrate');
  return true;
}

/** Returns false if the package has no such command, or none that can be simulated. */
function addJob(deployment: Deployment, { pack, model }: Owner, kind: JobKind): boolean {
  const { findings, programs } = deployment;
  const commands = listJobCommands(deployment, pack, kind);
  const start = chooseStart(deployment, pack.folder, commands);
  const manifest = posix.join(pack.folder, 'package.json');
  const isReplaced = kind === 'migrate' && hasNativeTool(pack);
  if (typeof start === 'string' && !isReplaced)
    findings.skipped.push(`\`${commands[0]!}\` of ${manifest}: ${start}`);
  if (start === null || typeof start === 'string' || (isReplaced && start.isDeferred === true))
    return false;
  const isRepeated = ({ isJob, processes, folder }: Program): boolean =>
    isJob &&
    processes.at(-1) === start.processes.at(-1) &&
    (folder === pack.folder || pack.folder === '.');
  if (programs.some(isRepeated)) return true;
  const name = chooseJobName(deployment, kind, model);
  const isShared = findOwner(deployment, model.folder) !== pack;
  const environment = readEnvironment(deployment, isShared ? model.folder : pack.folder);
  findings.found.push([manifest, `${name} runs \`${start.command}\` before the services start`]);
  if (start.build !== undefined) reportBuild(deployment, name, pack.folder, start);
  deployment.configure(name, { ...createOptions(deployment, pack, start, environment), job: true });
  deployment.configure(name, {
    env: { ...copyComposeEnv(deployment, model, environment), ...enableJob(kind, environment) },
  });
  programs.push(toJob(model, name, pack.folder, start));
  return true;
}

function chooseJobName(deployment: Deployment, kind: JobKind, model: Program): string {
  return deployment.chooseName(deployment.services.has(kind) ? `${kind}-${model.name}` : kind);
}

function toJob(
  model: Program,
  name: string,
  folder: string,
  { processes }: Pick<Start, 'processes'>,
): Program {
  return { ...model, name, folder, processes, composeEnv: null, isJob: true, hasPort: false };
}

function addSqliteJob(
  deployment: Deployment,
  { model }: Owner,
  sql: SqlFiles,
  file: string | undefined,
): void {
  const { findings, programs } = deployment;
  if (file === undefined) {
    findings.skipped.push(
      `The SQL in ${sql.path}: the file of the SQLite database was not found. Run \`cat ${sql.files.length === 1 ? sql.files[0]! : `$(find ${sql.path} -name '*.sql' | sort)`} | sqlite3 FILE\` to create it. Each run starts from a copy.`,
    );
    return;
  }
  const name = chooseJobName(deployment, 'migrate', model);
  deployment.configure(name, {
    command: ['sqlite3', file, declareSql(deployment, sql)],
    cwd: model.folder === '.' ? undefined : model.folder,
    job: true,
  });
  findings.found.push([sql.path, `${name} applies this SQL to ${file} before the services start`]);
  programs.push(toJob(model, name, model.folder, { processes: [`sqlite3 ${file}`] }));
}

/** Each program has a disk of its own, but those of one package need the same database file. */
function shareSqliteFiles(deployment: Deployment): void {
  const users = deployment.programs.filter((program) => usesSqlite(deployment, program));
  if (users.every(({ composeEnv }) => composeEnv !== null) || users.length < 2) return;
  for (const program of users) {
    const { name, composeEnv, composeVolumes = {} } = program;
    const file = findSqliteFile(deployment, program) ?? '';
    const isMounted = Object.keys(composeVolumes).some(
      (path) => path === '.' || file.startsWith(`${path}/`),
    );
    const path = posix.isAbsolute(file) ? posix.dirname(file) : '.';
    const volumes = {
      ...(!isMounted && { [path]: path === '.' ? '.' : 'database' }),
      ...(composeEnv === null && composeVolumes),
    };
    if (Object.keys(volumes).length > 0)
      deployment.configure(
        name,
        { volumes },
        program === users[0]
          ? 'These volumes share the SQLite database. Your files never change.'
          : undefined,
      );
  }
}

/** Turns on switches such as `ALLOW_SEED=false`, which protect a real database from the script. */
function enableJob(kind: string, { variables }: Environment): Variables {
  const pattern = new RegExp(`^(CAN|ALLOW|ENABLE|RUN)_.*${kind.slice(0, 6).toUpperCase()}`);
  const switches = Object.entries(variables).filter(
    ([name, value]) => pattern.test(name) && /^(0|false)$/.test(value),
  );
  return Object.fromEntries(switches.map(([name, value]) => [name, value === '0' ? '1' : 'true']));
}

/** Gives a job the variables that Compose gives a service, without copying their secrets. */
function copyComposeEnv(
  deployment: Deployment,
  { composeEnv }: Program,
  { file, variables }: Environment,
): object {
  const own = Object.entries(composeEnv ?? {}).filter(([name, value]) => variables[name] !== value);
  const files = [...(file === null ? [] : [file]), ...deployment.composeEnvFiles];
  const hideSecrets = createSecretHider(deployment, files);
  return Object.fromEntries(own.map(([name, value]) => [name, hideSecrets(name, value)]));
}

/** Starts the servers first, then the jobs one after another, and then the other programs. */
export function orderPrograms(
  deployment: Deployment,
  composeDependencies: ReadonlyMap<string, object>,
): void {
  const added = deployment.programs.filter(
    ({ isJob, name }) => isJob && !composeDependencies.has(name),
  );
  const composeJobs = deployment.programs.filter(
    (program) => program.isJob && !added.includes(program),
  );
  const isSeed = ({ name }: Program): boolean => name.includes('seed');
  let previous = [
    ...deployment.servers.keys(),
    ...(added.some(isSeed) ? composeJobs.filter((job) => MIGRATES.test(job.name)) : []).map(
      (job) => job.name,
    ),
  ];
  for (const { name } of added) {
    if (previous.length > 0) deployment.configure(name, { dependsOn: previous });
    previous = [name];
  }
  for (const { name } of deployment.programs.filter(({ isJob }) => !isJob)) {
    if (composeDependencies.has(name) && added.length === 0) continue;
    const own = Object.keys(composeDependencies.get(name) ?? {}).filter(
      (other) => deployment.services.get(other)?.value !== null,
    );
    const dependsOn = [...new Set([...own, ...previous, ...composeJobs.map((job) => job.name)])];
    // Without any of these options, the clients would not wait for the program to start.
    deployment.configure(name, dependsOn.length > 0 ? { dependsOn } : { ready: { timeout: '2m' } });
  }
}
