import { existsSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import {
  addVariables,
  isMapping,
  listValues,
  mapValues,
  omitUndefined,
  suggest,
  type Path,
} from '../../util/index.ts';
import { findConsistency } from '../../checker/index.ts';
import { checkSafeRoutes, checkTopology, ROUTE, SERVERS } from '../../services/servers/index.ts';
import { countNodes, findNameCollision } from '../lifecycle/clusters.ts';
import { compileServiceHosts } from './hosts.ts';
import { mapVolumePaths } from './volumes.ts';
import { findExpectedFailuresProblem } from '../checks/expected-failures.ts';
import { expandCompose, type ComposeServiceOptions } from './expand-compose.ts';
import { mapComposePaths, MAX_SERVERS, type Service } from '../project/index.ts';
import { createSimulation, type SimulationModule } from './define-simulation.ts';
import { PARSE_OPTIONS, type Problems } from '../../scenario/spec/problems.ts';
import { listKeysAt } from '../../scenario/spec/schema-keys.ts';
import { readStartOptions, relocateStartOptions, resolveStartPaths } from './start-options.ts';
import { createServerBuilder, findClientCollision } from './services.ts';
import {
  serviceSchema,
  type ProgramEntry,
  type ServiceEntry,
  type ServiceFile,
} from '../spec/service-schema.ts';
import { adviseOnWeights, respellFaults } from '../../scenario/spec/spelling/respell-faults.ts';
import { readLifecycleOptions } from '../lifecycle/origin.ts';
import type { NodeBuilder } from '../../scenario/model/node-source.ts';
import { openSource, type ScenarioSource } from '../../scenario/spec/scenario-source.ts';
import { chooseProtocolName } from '../../scenario/model/changed-copy.ts';
import { insertReferences, resolveReferences } from './secret-references.ts';
import { addWrittenSecrets } from './service-variables.ts';

const CLIENT_ADVICE = 'send the requests from the file in `clients.entry`';

/** The fix to suggest for each scenario key that a services file does not support. */
const UNSUPPORTED_KEY_ADVICE: Readonly<Record<string, string>> = {
  protocol: 'remove it: `services` defines what runs',
  topology: 'remove it: `services` and `clients` define the nodes',
  config: 'configure a service through its `env` or `argv`',
  capacity:
    'simulate processing time with a timer in the service, or put a `gateway` with `maxConcurrency` in front of it',
  workload: CLIENT_ADVICE,
  script: CLIENT_ADVICE,
};

/**
 * Compiles a services file to the result of {@link simulation}. Paths are relative to the file.
 * @throws ScenarioError with every problem and its position.
 */
export function compileServicesFile(source: ScenarioSource, file: string): SimulationModule {
  const { draft, problems } = openSource(source, file);
  const resolved = resolveReferences(draft.value, file, problems);
  draft.value = resolved.document;
  addWrittenSecrets(draft.value);
  problems.throwIfAny();
  rejectComposeFile(draft.value, problems);
  respellFaults(draft, problems);
  adviseOnWeights(problems);
  draft.upgrade();
  const parsed = serviceSchema.safeParse(draft.value, PARSE_OPTIONS);
  const issues = parsed.error?.issues ?? [];
  problems.addSchemaIssues(
    issues,
    (path) => listKeysAt(path, serviceSchema),
    UNSUPPORTED_KEY_ADVICE,
  );
  problems.throwIfAny();
  const {
    name,
    title,
    compose,
    services = {},
    hosts,
    clients,
    model,
    consistency,
    expectedStatuses,
    expectedFailures,
    ...spec
  } = parsed.data!;
  const folder = dirname(resolve(file));
  const reader = new ServiceReader(folder, problems, compose !== undefined);
  const written = expandCompose<ComposeServiceOptions>(
    {
      services: reader.services(services),
      ...(omitUndefined({
        hosts,
        compose: mapComposePaths(compose, (path) => resolve(folder, path)),
      }) as object),
      ...(clients === undefined
        ? {}
        : { clients: { ...clients, entry: reader.file(clients.entry, ['clients', 'entry']) } }),
    },
    problems,
  );
  const all = written.services!;
  const nodeCount = countNodes(all);
  if (nodeCount === 0 || nodeCount > MAX_SERVERS)
    problems.add(
      ['services'],
      `expected 1 to ${MAX_SERVERS} services, counting each replica and member (got ${nodeCount})`,
      nodeCount === 0 ? 'add one: api: { entry: ./server.js }' : 'lower `replicas` or `members`',
    );
  const taken =
    clients === undefined ? undefined : findClientCollision(Object.keys(all), clients.count ?? 1);
  if (taken !== undefined)
    problems.add(['services', taken], `"${taken}" is reserved for a client`, 'rename the service');
  problems.throwIfAny();
  const collision = findNameCollision(all);
  if (collision !== null)
    problems.add(['services'], collision.message, 'rename one of the two', collision.name);
  const unknown = findExpectedFailuresProblem(expectedFailures ?? [], Object.keys(all));
  if (unknown !== null) problems.add(['expectedFailures'], unknown, 'correct or remove the entry');
  compileServiceHosts(written.hosts ?? {}, all, ({ key, message, fix }) => {
    problems.add(['hosts'], message, fix, key);
  });
  problems.throwIfAny();
  const checks = {
    model: model === 'none' ? null : model,
    consistency: consistency?.map((level) => findConsistency(level)!),
    expectedStatuses,
    expectedFailures,
  };
  const notes = [...resolved.notes, ...(written.notes ?? [])];
  const definition = { name, ...written, notes, ...omitUndefined({ title, ...checks }) };
  const made = createSimulation(definition, spec, problems);
  const protocol = { ...made.protocol, name: chooseProtocolName(name, basename(file)) };
  return { protocol, scenario: { ...made.scenario, protocol: protocol.name } };
}

/** A Compose file also has the key `services`, and would give an error for nearly every line. */
function rejectComposeFile(document: unknown, problems: Problems): void {
  if (!isMapping(document) || 'duration' in document || !isMapping(document['services'])) return;
  const services = Object.values(document['services']);
  if (!services.some((one) => isMapping(one) && ('image' in one || 'build' in one))) return;
  problems.add(
    [],
    'this is a Docker Compose file, not a scenario',
    'run `npx splitbrain init`, or name this file in the `compose` option of a simulation',
  );
  problems.throwIfAny();
}

/** Returns a services file for the folder `to`, with references in place of its secrets. */
export function copyServices(
  document: Readonly<Record<string, unknown>>,
  file: string,
  to: string,
): Record<string, unknown> {
  const hidden = insertReferences(document) as typeof document;
  const hasSecrets = !isDeepStrictEqual(hidden, document);
  const source = hasSecrets && { secretsFrom: document['secretsFrom'] ?? basename(file) };
  return relocateServices({ ...hidden, ...source }, dirname(file), to);
}

/** Returns the value of a `--set` with references in place of its secrets. */
export function hideOverride(path: readonly string[], value: unknown): unknown {
  const key = path.at(-1)!;
  addWrittenSecrets(path.reduceRight((inner, name) => ({ [name]: inner }), value));
  addVariables(listValues({ [key]: value }));
  return insertReferences(value, key);
}

/** Rewrites the relative paths of a services file for a move from the folder `from` to `to`. */
export function relocateServices(
  document: Readonly<Record<string, unknown>>,
  from: string,
  to: string,
): Record<string, unknown> {
  const relocate = (path: unknown): unknown =>
    typeof path === 'string' && path !== '' ? relative(to, resolve(from, path)) : path;
  const relocatePath = (path: string): string => relative(to, resolve(from, path)) || '.';
  const relocateEntry = (written: unknown): unknown =>
    isMapping(written) && 'entry' in written
      ? { ...written, entry: relocate(written['entry']) }
      : written;
  const relocateServer = (written: unknown): unknown =>
    !isMapping(written)
      ? written
      : isProgram(written)
        ? {
            ...relocateStartOptions(written, relocate, 'compose' in document),
            ...omitUndefined({ volumes: mapVolumePaths(written.volumes, relocatePath) }),
          }
        : mapValues(written, (options, name) =>
            isMapping(options)
              ? mapValues(options, (value, key) =>
                  isFile(name, key, value) ? relocate(value) : value,
                )
              : options,
          );
  const { compose, services, clients, secretsFrom } = document;
  return {
    ...document,
    ...omitUndefined({
      compose: mapComposePaths(compose, relocatePath),
      secretsFrom: relocate(secretsFrom),
    }),
    ...(isMapping(services) ? { services: mapValues(services, relocateServer) } : {}),
    ...(clients === undefined ? {} : { clients: relocateEntry(clients) }),
  };
}

/** Returns true if a server option is a file path. A SQL option may also contain the SQL itself. */
function isFile(server: string, option: string, value: unknown): boolean {
  return SERVERS[server]?.options[option]?.[0] === 'sql' && /^\S+\.sql$/i.test(String(value));
}

/** Converts the `services` section to services and node builders, and reports invalid entries. */
class ServiceReader {
  readonly #folder: string;
  readonly #problems: Problems;
  /** With a Compose file, an entry may be incomplete until it is merged with its service there. */
  readonly #hasCompose: boolean;

  constructor(folder: string, problems: Problems, hasCompose: boolean) {
    this.#hasCompose = hasCompose;
    this.#folder = folder;
    this.#problems = problems;
  }

  services(
    written: NonNullable<ServiceFile['services']>,
  ): Record<string, Service | NodeBuilder | null> {
    return mapValues(written, (entry, name) => this.#service(entry, ['services', name]));
  }

  #service(written: ServiceEntry, path: Path): Service | NodeBuilder | null {
    if (written === null) return null;
    if (typeof written === 'string') return createServerBuilder(written, {});
    if (isProgram(written)) {
      const { entry, replicas } = written;
      const file = entry === undefined ? undefined : this.file(entry, [...path, 'entry']);
      const succeeded = this.#compileRule(written.succeeded, [...path, 'succeeded']);
      const start = { ...written, entry: file };
      const volumes = mapVolumePaths(written.volumes, (one) => resolve(this.#folder, one));
      return {
        ...(this.#hasCompose
          ? resolveStartPaths(start, this.#folder)
          : readStartOptions(start, this.#folder, path, this.#problems)),
        ...(omitUndefined({ replicas, volumes, succeeded }) as object),
        ...readLifecycleOptions(written, path, this.#problems),
      };
    }
    const [[name, options]] = Object.entries(written) as [[string, Record<string, unknown>]];
    const known = Object.keys(SERVERS[name]!.options);
    for (const key of Object.keys(options))
      if (!known.includes(key) && !ROUTE.test(key))
        this.#problems.add(
          [...path, name],
          `"${key}" is neither an option nor a route`,
          `${suggest(key, known)}; a route is written as 'GET /users/:id'`,
          key,
        );
    const problem =
      checkTopology(name, options) ??
      checkSafeRoutes(Object.keys(options), options['safeToRepeat'] as string[] | undefined);
    if (problem === null) return createServerBuilder(name, this.#resolveFiles(name, options, path));
    this.#problems.add([...path, name], problem.message, problem.fix, problem.key);
    return createServerBuilder(name, {});
  }

  /** Only parses the text, so that reading a file runs none of its code. */
  #compileRule(source: string | undefined, path: Path): Service['succeeded'] {
    if (source === undefined) return undefined;
    try {
      // eslint-disable-next-line @typescript-eslint/no-implied-eval -- It is the user's code, like `entry`.
      return new Function('response', `return (${source}\n)(response);`) as Service['succeeded'];
    } catch (error) {
      this.#problems.add(
        path,
        `invalid JavaScript: ${(error as Error).message}`,
        'write a function such as (response) => response.body.code === 0',
      );
      return undefined;
    }
  }

  /** Resolves the file paths in a server's options relative to the scenario file. */
  #resolveFiles(name: string, options: Readonly<Record<string, unknown>>, path: Path): object {
    return mapValues(options, (value, key) =>
      isFile(name, key, value) ? this.file(String(value), [...path, name, key]) : value,
    );
  }

  file(entry: string, path: Path): string {
    const file = resolve(this.#folder, entry);
    if (!existsSync(file))
      this.#problems.add(
        path,
        `file not found: ${file}`,
        'write its path relative to this scenario file',
      );
    return file;
  }
}

function isProgram(written: object): written is ProgramEntry {
  return !Object.keys(written).some((key) => Object.hasOwn(SERVERS, key));
}
