import { dirname, join } from 'node:path';

import { suggest } from '../../util/nearest.ts';
import { formatFile, type ComposeValue } from './compose-value.ts';
import { readEnvFile, type Variable } from './env-file.ts';
import type { Variables } from './interpolate.ts';
import { merge, normalizeService } from './merge.ts';
import { parseComposeFile } from './parse-file.ts';
import { getKind } from './read-input.ts';

/** A service after `extends` and override files have been applied. */
export interface ServiceDefinition {
  readonly name: string;
  readonly value: ComposeValue;
  /** The variables of the project that defines it. An included project has its own. */
  readonly variables: Variables;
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

/** Adds the variables of environment files, which `outer` takes precedence over. */
export function withEnvFiles(outer: Variables, files: readonly string[]): Variables {
  const found = new Map<string, Variable>();
  const variables: Variables = (name) => outer(name) ?? found.get(name);
  for (const file of files.filter((path) => getKind(path) === 'file'))
    for (const [name, value] of readEnvFile(file, variables)) found.set(name, value);
  return variables;
}

/** Paths in all `files` are relative to `folder`. `chain` lists the files that include them. */
export function loadModel(
  files: readonly string[],
  folder: string,
  variables: Variables,
  chain: readonly string[] = [],
): ComposeModel {
  const documents = files
    .flatMap((file) => parseComposeFile(file, folder, variables))
    .filter(({ isSet }) => isSet)
    .map((document) => prepareDocument(document, variables));
  const root = documents.reduce<ComposeValue | undefined>((all, one) => merge(all, one), undefined);
  const read = (key: string): Map<string, ComposeValue> => new Map(root?.get(key).entries());
  const model: ComposeModel = {
    services: new Map(
      [...read('services')].map(([name, value]) => [name, { name, value, variables }]),
    ),
    volumes: read('volumes'),
    secrets: read('secrets'),
    configs: read('configs'),
  };
  for (const entry of root?.get('include').items() ?? [])
    addIncluded(model, loadIncluded(entry, variables, [...chain, ...files]));
  return model;
}

function prepareDocument(document: ComposeValue, variables: Variables): ComposeValue {
  const values = [...document.entries().values()];
  const isService = (value: ComposeValue): boolean =>
    value.isMapping && (value.get('image').isSet || value.get('build').isSet);
  if (!document.entries().has('services') && values.some(isService))
    document.reject(
      'the file has no `services` key (the Compose v1 format is not supported)',
      'indent the services under a line `services:`',
    );
  document.checkKeys(TOP_LEVEL_KEYS);
  const services = document.get('services');
  const resolved = [...services.entries()].map(
    ([name, service]) => [name, resolveExtends(service, services, variables, 0)] as const,
  );
  return document.with(
    new Map([...document.entries(), ['services', services.with(new Map(resolved))]]),
  );
}

function resolveExtends(
  written: ComposeValue,
  siblings: ComposeValue,
  variables: Variables,
  depth: number,
): ComposeValue {
  const service = normalizeService(written);
  const reference = service.get('extends');
  if (!reference.isSet) return service;
  if (depth > MAX_NESTING) reference.reject('the service extends itself', 'remove one `extends`');
  let candidates = siblings;
  if (reference.isMapping) reference.checkKeys(['service', 'file']);
  if (reference.isMapping && reference.get('file').isSet) {
    const file = requireFile(reference.get('file'));
    const [document = reference.with(null)] = parseComposeFile(file, dirname(file), variables);
    candidates = document.get('services');
  }
  const name = (reference.isMapping ? reference.get('service') : reference).text();
  if (!candidates.entries().has(name))
    reference.reject(
      `no service is named "${name}"`,
      suggest(name, [...candidates.entries().keys()]),
    );
  const base = resolveExtends(candidates.get(name), candidates, variables, depth + 1);
  return service.with(merge(base, service).content);
}

function requireFile(value: ComposeValue): string {
  const file = value.hostPath();
  if (getKind(file) !== 'file')
    value.reject(`file not found: ${formatFile(file)}`, 'write the path of a local file');
  return file;
}

function loadIncluded(
  entry: ComposeValue,
  outer: Variables,
  chain: readonly string[],
): ComposeModel {
  const long = entry.isMapping ? entry : entry.with(new Map([['path', entry]]));
  long.checkKeys(['path', 'project_directory', 'env_file']);
  const files = long.get('path').items().map(requireFile);
  if (files.length === 0) entry.reject('`path` is missing', 'add the path of a Compose file');
  if (files.some((file) => chain.includes(file)))
    entry.reject('the file includes itself', 'remove one `include`');
  const directory = long.get('project_directory');
  const folder = directory.isSet ? directory.hostPath() : dirname(files[0]!);
  const envFiles = long.get('env_file').items().map(requireFile);
  const variables = withEnvFiles(outer, envFiles.length > 0 ? envFiles : [join(folder, '.env')]);
  return loadModel(files, folder, variables, chain);
}

/** The including file may override parts of an included service. */
function addIncluded(model: ComposeModel, included: ComposeModel): void {
  for (const [name, service] of included.services) {
    const own = model.services.get(name)?.value;
    // Two includes can lead to the same file.
    if (own?.place.file === service.value.place.file) continue;
    const value = own === undefined ? service.value : merge(service.value, own);
    model.services.set(name, { ...service, value });
  }
  for (const key of RESOURCES)
    for (const [name, value] of included[key])
      if (!model[key].has(name)) model[key].set(name, value);
}
