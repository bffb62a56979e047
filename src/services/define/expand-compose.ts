import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { isMapping, ScenarioError, suggest } from '../../util/index.ts';
import { checkServices } from './check-services.ts';
import { countNodes, listMembers, listReplicaHosts, withSentinels } from '../lifecycle/clusters.ts';
import {
  composeOptionsSchema,
  findCommandError,
  MAX_SERVERS,
  readCompose,
  type ComposeInput,
  type ComposeOptions,
  type ComposeProblem,
  type ComposeProject,
  type DependencyCondition,
  type Service,
} from '../project/index.ts';
import { PARSE_OPTIONS, type Problems } from '../../scenario/spec/problems.ts';
import { createServerBuilder } from './services.ts';
import type { ServiceOptions } from '../spec/service-options.ts';
import { getKind, showPath } from '../project/files/index.ts';
import { readHostVariables } from '../../sim/index.ts';

type Source = NonNullable<ServiceOptions['services']>[string];

/** {@link ServiceOptions} as the user writes them, which may refer to a Compose file. */
export interface ComposeServiceOptions extends Omit<ServiceOptions, 'services'> {
  /** A Docker Compose file whose services are simulated. Docker is not needed. */
  readonly compose?: string | URL | ComposeOptions;
  /**
   * The Node.js programs and backing services, such as `redis()`, by host name. For a service of
   * the {@link compose} file, an object overrides single options, a server replaces the service, and
   * `null` removes it.
   */
  readonly services?: Readonly<Record<string, Source | null>>;
}

/** The options with plain services. */
export type Expanded<Options> = Omit<Options, 'compose' | 'services'> &
  Pick<ServiceOptions, 'services'> & {
    /** The guesses and omissions in reading the Compose file. */
    readonly notes?: readonly string[];
    readonly shellNames?: readonly string[];
  };

/**
 * Replaces the `compose` option with the `services` and `hosts` that it stands for.
 * @throws ScenarioError if a file is malformed, or has a part that cannot be simulated.
 */
export function expandCompose<Options extends ComposeServiceOptions>(
  options: Options,
  problems: Problems,
): Expanded<Options> {
  const { compose, services: written = {}, ...rest } = options;
  const entries = Object.entries(written);
  if (compose === undefined) {
    for (const [name, source] of entries)
      if (source === null)
        problems.add(
          ['services'],
          'null removes a service of a Compose file, but `compose` is not set',
          'remove this entry',
          name,
        );
    problems.throwIfAny();
    return options as Expanded<Options>;
  }
  const { passEnv, ...input } = parseOptions(compose, problems);
  const project = readCompose({
    ...input,
    replaced: entries.filter(([, source]) => !isProgram(source)).map(([name]) => name),
    wanted: entries.map(([name]) => name),
  });
  const overrides = new Map(
    entries.map(([name, source]) => [project.keys.get(name) ?? name, source]),
  );
  checkOverrides(written, project, problems);
  const isOpen = ({ service, option }: { service: string; option: string | null }): boolean =>
    !isOverridden(project, service, overrides.get(service), option);
  rejectUnsupported(project.unsupported.filter(isOpen));
  const passed = readHostVariables(passEnv);
  const services = mergeServices(project, overrides, passed, dirname(project.files[0]!));
  checkNodeCount(services, problems);
  checkCommands(services, [...overrides.keys()], problems);
  const notes = project.serviceNotes.filter(isOpen).map(({ text }) => text);
  const fromHost = [...new Set([...project.hostVariables, ...Object.keys(passed)])];
  if (fromHost.length > 0)
    notes.push(`These variables come from the shell: ${fromHost.join(', ')}.`);
  const hosts = mergeHosts(project, services, options.hosts ?? {});
  return { ...rest, services, hosts, notes, shellNames: [...project.shellNames, ...passEnv] };
}

function isProgram(source: Source | null | undefined): source is Service {
  return isMapping(source);
}

function parseOptions(
  compose: string | URL | ComposeOptions,
  problems: Problems,
): ComposeInput & { passEnv: readonly string[] } {
  const toText = (value: unknown): unknown =>
    value instanceof URL ? fileURLToPath(value) : Array.isArray(value) ? value.map(toText) : value;
  const isShort = typeof compose === 'string' || compose instanceof URL;
  const long = isShort ? { file: compose } : compose;
  const written = isMapping(long)
    ? Object.fromEntries(Object.entries(long).map(([key, value]) => [key, toText(value)]))
    : long;
  const parsed = composeOptionsSchema.safeParse(written, PARSE_OPTIONS);
  const issues = parsed.error?.issues.map((issue) => ({
    ...issue,
    path: ['compose', ...(isShort ? [] : issue.path)],
  }));
  problems.addSchemaIssues(issues ?? [], () => Object.keys(composeOptionsSchema.shape));
  problems.throwIfAny();
  const { file, files, envFile, env = {}, passEnv = [], profiles, postgres } = parsed.data!;
  if (file !== undefined && files !== undefined)
    problems.add(['compose'], '`file` and `files` are both set', 'remove one of them');
  const envFiles = envFile === undefined ? undefined : [resolve(envFile)];
  const exact = [...(files ?? []), ...(envFiles ?? [])].map((path) => resolve(path));
  for (const path of [...(file === undefined ? [] : [resolve(file)]), ...exact])
    if (getKind(path) === null)
      problems.add(['compose'], `file not found: ${path}`, 'correct the path');
    else if (getKind(path) === 'folder' && exact.includes(path))
      problems.add(['compose'], `${showPath(path)} is a directory`, 'write the path of the file');
  problems.throwIfAny();
  const texts = Object.entries(env).map(([name, value]) => [name, String(value)] as const);
  return { file, files, envFiles, env: Object.fromEntries(texts), passEnv, profiles, postgres };
}

/** An entry that cannot run by itself must change a service of the Compose file. */
function checkOverrides(
  written: Readonly<Record<string, Source | null>>,
  { services, keys }: ComposeProject,
  problems: Problems,
): void {
  for (const [name, source] of Object.entries(written)) {
    const isPartial =
      isProgram(source) && source.entry === undefined && source.command === undefined;
    const key = keys.get(name) ?? name;
    const original = Object.hasOwn(services, key) ? services[key] : undefined;
    if ((source === null || isPartial) && ![...keys.values()].includes(key))
      problems.add(
        ['services'],
        `the Compose file has no service named "${name}"`,
        suggest(name, [...keys.keys()]),
        name,
      );
    else if (isPartial && original === undefined)
      problems.add(
        ['services'],
        `${name} belongs to a profile that is not active`,
        'add the profile to `compose.profiles`',
        name,
      );
    else if (isPartial && original?.kind === 'server')
      problems.add(
        ['services'],
        `${name} is a server, which has no such options`,
        `replace it with ${original.server}({ ... })`,
        name,
      );
  }
  problems.throwIfAny();
}

/** Whether the user's entry sets the option that a note or a problem is about. */
function isOverridden(
  { services }: ComposeProject,
  name: string,
  source: Source | null | undefined,
  option: string | null,
): boolean {
  if (!isProgram(source)) return false;
  if (services[name]?.kind === 'server') return true;
  if (option === null) return false;
  if (option.startsWith('env.')) return source.env?.[option.slice('env.'.length)] !== undefined;
  return (
    source[option as keyof Service] !== undefined ||
    (option === 'command' && source.entry !== undefined)
  );
}

function rejectUnsupported(unsupported: readonly ComposeProblem[]): void {
  // An unset variable or a missing file is reported once, however many services use it.
  const identify = ({ variable, option, origin, message }: ComposeProblem): string =>
    variable ?? (option === 'envFile' ? message : `${origin} ${message}`);
  const distinct = new Map(unsupported.toReversed().map((problem) => [identify(problem), problem]));
  const problems = unsupported
    .filter((problem) => [...distinct.values()].includes(problem))
    .map(({ place, service, message, fix }) => ({
      ...place,
      file: showPath(place.file),
      path: place.path || `services.${service}`,
      message,
      fix,
    }));
  if (problems.length > 0) throw new ScenarioError(problems[0]!.file, problems);
}

function mergeServices(
  project: ComposeProject,
  overrides: ReadonlyMap<string, Source | null>,
  passed: Readonly<Record<string, string>>,
  folder: string,
): Record<string, Source> {
  const merged = new Map<string, Source | null>();
  for (const [name, original] of Object.entries(project.services)) {
    const override = overrides.get(name);
    if (original.kind === 'server')
      merged.set(
        name,
        override === undefined ? createServerBuilder(original.server, original.options) : override,
      );
    else if (override !== undefined && !isProgram(override)) merged.set(name, override);
    else
      merged.set(
        name,
        mergeProgram(withDependencies(original.service, project, overrides), override ?? {}),
      );
  }
  for (const [name, source] of overrides) if (!merged.has(name)) merged.set(name, source);
  const kept = [...merged].flatMap(([name, source]): (readonly [string, Source])[] => {
    if (source === null) return [];
    if (!isProgram(source)) return [[name, source] as const];
    const cwd = source.cwd ?? (source.command === undefined ? undefined : folder);
    return [[name, { ...source, cwd, env: { ...source.env, ...passed } }] as const];
  });
  return Object.fromEntries(kept);
}

/** Drops dependencies on removed services. Only a job can complete, and a stub is not one. */
function withDependencies(
  service: Service,
  { services }: ComposeProject,
  overrides: ReadonlyMap<string, Source | null>,
): Service {
  const conditions = Object.entries(
    service.dependsOn as Record<string, DependencyCondition>,
  ).flatMap(([name, condition]) => {
    const override = overrides.get(name);
    if (override === null) return [];
    const isJob = isProgram(override)
      ? override.job !== false
      : override === undefined && services[name]!.kind === 'program';
    return [[name, condition === 'completed' && !isJob ? 'ready' : condition] as const];
  });
  return { ...service, dependsOn: Object.fromEntries(conditions) };
}

function mergeProgram({ command, origin, ...original }: Service, override: Service): Service {
  const defined: Service = Object.fromEntries(
    Object.entries(override).filter(([, value]) => value !== undefined),
  );
  const isStartReplaced = defined.entry !== undefined || defined.command !== undefined;
  return {
    ...original,
    ...(!isStartReplaced && { command }),
    ...defined,
    ...(origin !== undefined && !isStartReplaced && { origin }),
    env: { ...original.env, ...defined.env },
    volumes: { ...original.volumes, ...defined.volumes },
  };
}

/** A command can be checked only after the user's options have been merged into its service. */
function checkCommands(
  services: Readonly<Record<string, Source>>,
  changed: readonly string[],
  problems: Problems,
): void {
  checkServices({ services });
  for (const name of changed) {
    const service = services[name];
    const error = isProgram(service) ? findCommandError(service) : null;
    const variable = error?.key === 'env' ? error.variable : undefined;
    if (error !== null)
      problems.add(['services', name, error.key], error.problem, error.fix, variable);
  }
  problems.throwIfAny();
}

function checkNodeCount(services: Readonly<Record<string, Source>>, problems: Problems): void {
  const count = countNodes(services);
  if (count === 0 || count > MAX_SERVERS)
    problems.add(
      ['compose'],
      `expected 1 to ${MAX_SERVERS} services, counting each replica and member (got ${count})`,
      count === 0
        ? 'add a service, or activate a profile'
        : 'lower `replicas`, or remove services with null',
    );
  problems.throwIfAny();
}

/** The user's own names win. A name of the Compose file is dropped together with its service. */
function mergeHosts(
  project: ComposeProject,
  services: Readonly<Record<string, Source>>,
  own: Readonly<Record<string, string>>,
): Record<string, string> {
  if (!isMapping(own)) return own;
  const targets = [
    ...Object.entries(withSentinels(services)).flatMap(([name, source]) => [
      name,
      ...listMembers(name, source),
    ]),
    ...listReplicaHosts(services).map(([name]) => name),
  ];
  const taken = [...targets, ...Object.keys(own)].map((name) =>
    name.toLowerCase().replace(/^127\.0\.0\.1:/, 'localhost:'),
  );
  const inherited = Object.entries(project.hosts).filter(
    ([host, target]) =>
      !taken.includes(host) && ['localhost', ...targets].includes(target.split(':')[0]!),
  );
  const toKey = (target: string): string =>
    typeof target === 'string'
      ? target.replace(/^[^:]+/, (name) => project.keys.get(name) ?? name)
      : target;
  return Object.fromEntries([
    ...inherited,
    ...Object.entries(own).map(([host, target]) => [host, toKey(target)] as const),
  ]);
}
