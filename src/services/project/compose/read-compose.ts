// Overview: Reads Docker Compose files and converts them to `services` and `hosts`, without Docker.
// `select-files.ts` chooses the files, `load-model.ts` parses and merges them, `read-service.ts`
// converts one service to a Node.js program or a simulated server, this file connects the services,
// and `expand-compose.ts` applies the user's own `services` on top.

import { dirname, join, resolve } from 'node:path';

import { suggest } from '../../../util/index.ts';
import { hasPostgres, type ServerOptions } from '../../servers/index.ts';
import type { Service } from '../service.ts';
import { rejectAt } from './compose-value.ts';
import { listDependencies, listProfiles, selectServices } from './dependencies.ts';
import { adviseCopying } from './env-file.ts';
import { Findings, formatPlace, type ComposeNote, type ComposeProblem } from './findings.ts';
import { loadModel, type ComposeModel } from './load-model.ts';
import { chooseKeys } from './names.ts';
import { readService, rejectService, type ReadService } from './read-service.ts';
import { selectFiles, type FileOptions } from './select-files.ts';
import { checkServiceKeys } from './service-keys.ts';
import { Topology } from './topology.ts';

export interface ComposeInput extends FileOptions {
  readonly profiles?: readonly string[] | undefined;
  /** Defaults to `installed` if PostgreSQL is installed. */
  readonly postgres?: 'installed' | 'pglite' | undefined;
  /** Services that the user replaces or removes. Their notes and problems are left out. */
  readonly replaced?: readonly string[] | undefined;
  /** Services that the user configures, and that are therefore never skipped. */
  readonly wanted?: readonly string[] | undefined;
}

export type ComposeService = {
  readonly composeName: string;
  /** `file:line` */
  readonly origin: string;
  /** The ports inside the container. */
  readonly ports: readonly number[];
} & (
  | { readonly kind: 'program'; readonly service: Service; readonly isNode: boolean }
  | { readonly kind: 'server'; readonly server: string; readonly options: ServerOptions }
);

export interface ComposeProject {
  /** The files that were merged. Paths in them are relative to the first. */
  readonly files: readonly string[];
  /** The files that services name in `env_file`. */
  readonly envFiles: readonly string[];
  /** By key in `services`. A service whose image is unknown is a program without a command. */
  readonly services: Readonly<Record<string, ComposeService>>;
  /** The keys of all services in the files, by their names there, including skipped ones. */
  readonly keys: ReadonlyMap<string, string>;
  readonly hosts: Readonly<Record<string, string>>;
  /** The names of the shell's variables that the files use. */
  readonly hostVariables: readonly string[];
  /** The variables that the shell could set. */
  readonly shellNames: readonly string[];
  readonly notes: readonly string[];
  /** The same notes, with the service and the option that each is about. */
  readonly serviceNotes: readonly (ComposeNote & { readonly service: string })[];
  readonly unsupported: readonly ComposeProblem[];
}

/** Each service needs a node, but tools and inactive profiles do not count. */
const MAX_DEFINITIONS = 500;

/** @throws ScenarioError if a file is missing or malformed. */
export function readCompose(input: ComposeInput): ComposeProject {
  const { files, variables, fromHost } = selectFiles(input);
  if (files.length === 0)
    rejectAt(
      { file: resolve(input.file ?? '.'), line: 0, column: 1, path: '' },
      'the directory has no compose.yaml or docker-compose.yml',
      'write the path of the file in `compose`',
    );
  const folder = dirname(files[0]!);
  const model = loadModel(files, variables);
  checkModel(model, files[0]!, input.profiles ?? []);
  const listed = (): string[] => variables('COMPOSE_PROFILES')?.text.split(',') ?? [];
  const profiles = input.profiles ?? listed().map((profile) => profile.trim());
  const selected = selectServices(model.services, profiles);
  const keys = chooseKeys(
    new Map(
      [...model.services].map(([name, { value }]) => {
        const replicas =
          value.get('deploy').get('replicas').scalar().text || value.get('scale').scalar().text;
        return [name, replicas === '' ? 1 : Number(replicas) || 2];
      }),
    ),
  );
  const isListed = (names: readonly string[] | undefined, name: string): boolean =>
    names?.some((other) => other === name || other === keys.get(name)) === true;
  const all = selected.map((definition) =>
    readService(definition, model, new Findings(keys.get(definition.name)!)),
  );
  const topology = new Topology(all, {
    isReplaced: (name) => isListed(input.replaced, name),
    isWanted: (name) => isListed(input.wanted, name),
  });
  for (const { container } of all) keys.set(container.name, container.findings.service);
  const services = topology.kept.map(
    (read) => [read.container.findings.service, convert(read, topology, input)] as const,
  );
  const hosts = topology.listHosts();
  const findings = all
    .filter(({ container }) => !isListed(input.replaced, container.name))
    .map(({ container }) => container.findings);
  const serviceNotes = findings.flatMap(({ service, notes }) =>
    notes.map((note) => ({ ...note, service })),
  );
  const inactive = [...model.services.values()].filter(
    (definition) => !selected.includes(definition),
  );
  if (inactive.length > 0) {
    const names = inactive.map(({ name }) => name).join(', ');
    const text = `${formatPlace(inactive[0]!.value.place)}: These services are skipped, because \`compose.profiles\` lists none of their profiles: ${names}.`;
    serviceNotes.push({ service: '', option: null, text });
  }
  const copyAdvice = adviseCopying(join(folder, '.env'));
  const advise = (problem: ComposeProblem): ComposeProblem =>
    problem.variable === undefined || copyAdvice === undefined
      ? problem
      : { ...problem, fix: `${copyAdvice}, or ${problem.fix}` };
  return {
    files,
    envFiles: [...new Set(all.flatMap(({ container }) => container.envFiles))],
    services: Object.fromEntries(services),
    keys,
    hosts,
    hostVariables: [...fromHost].flatMap(([name, isSet]) => (isSet ? [name] : [])),
    shellNames: [...fromHost.keys()],
    notes: serviceNotes.map(({ text }) => text),
    serviceNotes,
    unsupported: findings.flatMap(({ problems }) => problems.map(advise)),
  };
}

function checkModel({ services }: ComposeModel, file: string, profiles: readonly string[]): void {
  const place = { file, line: 1, column: 1, path: '' };
  if (services.size === 0 || services.size > MAX_DEFINITIONS)
    rejectAt(
      place,
      `expected 1 to ${MAX_DEFINITIONS} services (got ${services.size})`,
      'check the entries under `services`',
    );
  for (const { name, value } of services.values()) {
    if (!/^[\w.-]+$/.test(name))
      value.reject('this is not a valid service name', 'use letters, digits, `.`, `_` and `-`');
    checkServiceKeys(value);
  }
  const known = [...new Set([...services.values()].flatMap(({ value }) => listProfiles(value)))];
  for (const profile of profiles)
    if (profile !== '*' && !known.includes(profile))
      rejectAt(
        { ...place, line: 0 },
        `no service has the profile "${profile}"`,
        suggest(profile, known),
      );
}

function convert(
  read: ReadService,
  topology: Topology,
  { postgres }: ComposeInput,
): ComposeService {
  const { name, value } = read.container;
  const common = {
    composeName: name,
    origin: formatPlace(value.place),
    ports: [...new Set(read.ports.map(({ target }) => target))],
  };
  if (read.kind === 'server') {
    const hasReplicas = read.server === 'postgres' && 'replicas' in read.options;
    if (hasReplicas && postgres === 'pglite')
      rejectService(
        read.container,
        'PGlite cannot have replicas',
        "write postgres: 'installed' in `compose`",
      );
    const isInstalled =
      read.server === 'postgres' &&
      (postgres === undefined ? hasReplicas || hasPostgres() : postgres === 'installed');
    return {
      ...common,
      kind: 'server',
      server: read.server,
      options: { ...read.options, ...(isInstalled && { server: true }) },
    };
  }
  const dependencies = listDependencies(value).flatMap(({ name: other, condition }) => {
    const key = topology.findKey(other);
    return key === undefined ? [] : [[key, condition] as const];
  });
  const { restart, ready, ...rest } = read.service;
  const isJob = topology.isJob(read);
  const service: Service = {
    ...rest,
    ...(rest.env !== undefined && { env: redirectVariables(rest.env, topology) }),
    ...(read.replicas > 1 && { replicas: read.replicas }),
    dependsOn: Object.fromEntries(dependencies),
    ...(isJob ? { job: true } : ready && { ready }),
    // A job that always restarts would never complete.
    ...(restart !== undefined && (!isJob || restart.startsWith('on-failure')) && { restart }),
  };
  return { ...common, kind: 'program', service, isNode: read.kind === 'program' };
}

function redirectVariables(env: NonNullable<Service['env']>, topology: Topology): typeof env {
  return Object.fromEntries(
    Object.entries(env).map(([name, value]) => [
      name,
      typeof value === 'string' ? topology.redirect(value) : value,
    ]),
  );
}
