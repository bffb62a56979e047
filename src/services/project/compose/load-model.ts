import { dirname, join } from 'node:path';

import { suggest } from '../../../util/index.ts';
import type { ComposeValue } from './compose-value.ts';
import { withEnvFiles } from './env-file.ts';
import type { Variables } from './interpolate.ts';
import { merge, normalizeService } from './merge.ts';
import { ComposeFile } from './parse-file.ts';
import { withProjectName } from './project-name.ts';
import { getKind, showPath } from '../files/index.ts';

/** A service after `extends` and override files have been applied. */
export interface ServiceDefinition {
  readonly name: string;
  readonly value: ComposeValue;
  /** The variables of the project that defines it. An included project has its own. */
  readonly variables: Variables;
  /** The variables of the outermost project. */
  readonly projectVariables: Variables;
}

/** The merged contents of some Compose files and the files that they include. */
export interface ComposeModel {
  readonly services: Map<string, ServiceDefinition>;
  readonly volumes: Map<string, ComposeValue>;
  readonly secrets: Map<string, ComposeValue>;
  readonly configs: Map<string, ComposeValue>;
}

const RESOURCES = ['volumes', 'secrets', 'configs'] as const;
const TOP_LEVEL_KEYS = [
  'services',
  'include',
  'name',
  'version',
  'networks',
  'models',
  ...RESOURCES,
];
const MAX_NESTING = 32;
/** Files that include each other twice double the work at each level. */
const MAX_INCLUDES = 500;

/** Reads and merges the files. Paths in all of them are relative to the first. */
export function loadModel(files: readonly string[], outer: Variables): ComposeModel {
  const folder = dirname(files[0]!);
  const loader = new Loader();
  const parsed = files.map((file) => loader.parse(file));
  const projectVariables = withProjectName(outer, parsed, folder);
  const root = loader.load(files, folder, projectVariables, []);
  const read = (key: string): Map<string, ComposeValue> => new Map(root?.get(key).entries());
  const services = [...read('services')].map(([name, value]) => {
    const variables = loader.serviceVariables.get(name) ?? projectVariables;
    return [name, { name, value, variables, projectVariables }] as const;
  });
  return {
    services: new Map(services),
    volumes: read('volumes'),
    secrets: read('secrets'),
    configs: read('configs'),
  };
}

class Loader {
  /** The variables of the project that first defines each service. */
  readonly serviceVariables = new Map<string, Variables>();
  readonly #parsed = new Map<string, ComposeFile>();
  #includeCount = 0;

  parse(file: string): ComposeFile {
    if (!this.#parsed.has(file)) this.#parsed.set(file, new ComposeFile(file));
    return this.#parsed.get(file)!;
  }

  /** `chain` lists the files that include these. */
  load(
    files: readonly string[],
    folder: string,
    variables: Variables,
    chain: readonly string[],
  ): ComposeValue | undefined {
    const bases = new Map<string, ComposeValue | undefined>();
    const readServices = (file: string): ComposeValue | undefined => {
      if (!bases.has(file)) bases.set(file, this.parse(file).expand(dirname(file), variables)[0]);
      return bases.get(file)?.get('services');
    };
    let root: ComposeValue | undefined;
    for (const file of files)
      for (const written of this.parse(file).expand(folder, variables)) {
        if (!written.isSet) continue;
        checkDocument(written);
        let document = mapServices(written, normalizeService);
        for (const entry of written.get('include').items())
          document = addIncluded(document, this.#include(entry, variables, [...chain, file]));
        const services = document.get('services');
        for (const name of services.entries().keys())
          if (!this.serviceVariables.has(name)) this.serviceVariables.set(name, variables);
        root = merge(
          root,
          mapServices(document, (service) => resolveExtends(service, services, readServices, 0)),
        );
      }
    return root;
  }

  #include(
    entry: ComposeValue,
    outer: Variables,
    chain: readonly string[],
  ): ComposeValue | undefined {
    const long = entry.isMapping ? entry : entry.with(new Map([['path', entry]]));
    long.checkKeys(['path', 'project_directory', 'env_file']);
    const files = long.get('path').items().map(requireFile);
    if (files.length === 0) entry.reject('`path` is missing', 'add the path of a Compose file');
    if (files.some((file) => chain.includes(file)))
      entry.reject('the file includes itself', 'remove one `include`');
    this.#includeCount += 1;
    if (this.#includeCount > MAX_INCLUDES)
      entry.reject(`the project has more than ${MAX_INCLUDES} includes`, 'include each file once');
    const directory = long.get('project_directory');
    const folder = directory.isSet ? requirePath(directory) : dirname(files[0]!);
    const named = long.get('env_file').items().map(requireFile);
    const variables = withEnvFiles(outer, named.length > 0 ? named : [join(folder, '.env')]);
    return this.load(files, folder, variables, chain);
  }
}

function checkDocument(document: ComposeValue): void {
  const isService = (value: ComposeValue): boolean =>
    value.isMapping && (value.get('image').isSet || value.get('build').isSet);
  if (!document.entries().has('services') && [...document.entries().values()].some(isService))
    document.reject(
      'the file has no `services` key (the Compose v1 format is not supported)',
      'indent the services under a line `services:`',
    );
  document.checkKeys(TOP_LEVEL_KEYS);
}

function mapServices(
  document: ComposeValue,
  change: (service: ComposeValue) => ComposeValue,
): ComposeValue {
  const services = document.get('services');
  const changed = [...services.entries()].map(([name, one]) => [name, change(one)] as const);
  return document.with(
    new Map([...document.entries(), ['services', services.with(new Map(changed))]]),
  );
}

function resolveExtends(
  written: ComposeValue,
  siblings: ComposeValue,
  readServices: (file: string) => ComposeValue | undefined,
  depth: number,
): ComposeValue {
  const service = normalizeService(written);
  const reference = service.get('extends');
  if (!reference.isSet) return service;
  if (depth > MAX_NESTING) reference.reject('the service extends itself', 'remove one `extends`');
  let candidates = siblings;
  if (reference.isMapping) reference.checkKeys(['service', 'file']);
  if (reference.isMapping && reference.get('file').isSet)
    candidates = readServices(requireFile(reference.get('file'))) ?? reference.with(null);
  const name = requireValue(reference.isMapping ? reference.get('service') : reference);
  if (!candidates.entries().has(name))
    reference.reject(
      `no service is named "${name}"`,
      suggest(name, [...candidates.entries().keys()]),
    );
  const base = resolveExtends(candidates.get(name), candidates, readServices, depth + 1);
  const entries = new Map(merge(base, service).entries());
  // A service of an included file must not be extended again.
  entries.delete('extends');
  return service.with(entries);
}

/** Without this value, nothing more can be read. */
function requireValue(value: ComposeValue): string {
  const { text, unset } = value.scalar();
  if (unset !== undefined) value.reject(unset.message, unset.fix);
  return text;
}

function requirePath(value: ComposeValue): string {
  requireValue(value);
  return value.hostPath();
}

function requireFile(value: ComposeValue): string {
  const file = requirePath(value);
  if (getKind(file) !== 'file')
    value.reject(`file not found: ${showPath(file)}`, 'write the path of a local file');
  return file;
}

/** The including file, and an earlier `include`, may override parts of an included service. */
function addIncluded(document: ComposeValue, included: ComposeValue | undefined): ComposeValue {
  const sections = new Map(document.entries());
  for (const key of ['services', ...RESOURCES]) {
    const entries = new Map(document.get(key).entries());
    for (const [name, value] of included?.get(key).entries() ?? []) {
      const own = entries.get(name);
      // Two includes can lead to the same file.
      if (own?.place.file !== value.place.file)
        entries.set(name, own === undefined ? value : merge(value, own));
    }
    if (entries.size > 0) sections.set(key, document.get(key).with(entries));
  }
  return document.with(sections);
}
