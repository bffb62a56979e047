// Overview: Works out what a project runs. `from-compose.ts` takes the services of a Compose file,
// `from-scripts.ts` adds programs from package.json, `jobs.ts` their migrations and seed scripts, and
// `servers.ts` and `stubs.ts` whatever their environment points to (`endpoints.ts`).
// `prerequisites.ts` finds what has to be installed or built first. This file holds the result.

import { dirname, join } from 'node:path';
import { parseEnv } from 'node:util';

import { chooseEnvSyntax, readEnvFile } from '../../command/env-files.ts';
import { readText } from '../../files/index.ts';
import { slugify } from '../../../../util/index.ts';
import { Call, Code, formatAccess, quote } from '../code.ts';
import type { Package } from '../packages.ts';
import { SourceIndex } from './source-index.ts';

export type Variables = Readonly<Record<string, string>>;

/** The report that `init` prints about a project. */
export interface Findings {
  /** Facts, each with the file that states it. */
  readonly found: (readonly [file: string, text: string])[];
  /** Assumptions that the user should check. */
  readonly guessed: string[];
  /** Parts of the project that the simulation leaves out, each with its fix. */
  readonly skipped: string[];
}

/** A Node.js program of the project. */
export interface Program {
  readonly name: string;
  /** Relative to the project. */
  readonly folder: string;
  /** The script and arguments of each process that its command starts. */
  readonly processes: readonly string[];
  /** The variables that it sees, including those that it loads itself. */
  readonly env: Variables;
  /** The variables that Compose sets, or null if the program comes from package.json. */
  readonly composeEnv: Variables | null;
  /** The volumes that Compose mounts. Paths of the project are relative to it. */
  readonly composeVolumes?: Readonly<Record<string, string>>;
  /** The file from which it takes further variables. */
  readonly envFile: string | null;
  readonly isJob: boolean;
  /** Whether it is known to listen on a port. */
  readonly hasPort: boolean;
}

/** A value under `services` in the generated file. */
interface Entry {
  readonly value: unknown;
  readonly comment?: string | undefined;
}

/** The parts of a simulation that `init` has worked out so far. */
export class Deployment {
  readonly folder: string;
  readonly packages: readonly Package[];
  readonly files: readonly string[];
  readonly sources: SourceIndex;
  readonly findings: Findings;
  /** The value of the `compose` option. */
  compose: unknown = null;
  readonly services = new Map<string, Entry>();
  readonly hosts = new Map<string, string>();
  /** The names and published ports that the Compose file provides, with their services. */
  readonly composeHosts = new Map<string, string>();
  /** The environment files that the Compose file uses, relative to the project. */
  readonly composeEnvFiles: string[] = [];
  /** The text of the Compose files. */
  composeText = '';
  readonly programs: Program[] = [];
  /** The kind of each server, by name. */
  readonly servers = new Map<string, string>();
  /** The options of the servers of the Compose file. */
  readonly composeServers = new Map<string, object>();
  /** Imported names by module, and statements, that the generated file needs. */
  readonly imports = new Map<string, Set<string>>();
  readonly declarations: string[] = [];
  /** The commands that install or build what the simulation needs. */
  readonly installs = new Set<string>();
  readonly #envNames = new Map<string, string>();

  constructor(
    folder: string,
    packages: readonly Package[],
    files: readonly string[],
    findings: Findings,
  ) {
    this.folder = folder;
    this.packages = packages;
    this.files = files;
    this.sources = new SourceIndex(folder, files, findings.skipped);
    this.findings = findings;
  }

  /** Returns the first of these packages that the project needs at run time. */
  findDependency(names: readonly string[]): string | undefined {
    return names.find((name) =>
      this.packages.some(({ manifest }) => Object.hasOwn(manifest.dependencies, name)),
    );
  }

  /** Returns an unused service name. It does not end in a digit, which would denote a replica. */
  chooseName(wish: string): string {
    const base = slugify(wish, 30).replace(/^[\d-]+|[\d-]+$/g, '') || 'service';
    let name = base === 'client' ? 'client-app' : base;
    for (let count = 1; this.services.has(name) || this.composeHosts.has(name); count += 1)
      name = `${base}-${count}x`;
    return name;
  }

  /** Adds options to a program, or to the override of a program of the Compose file. */
  configure(name: string, options: Readonly<Record<string, unknown>>, comment?: string): void {
    const old = this.services.get(name);
    const value = { ...(old?.value as object | undefined), ...options } as Record<string, unknown>;
    const env = {
      ...(old?.value as { env?: object } | undefined)?.env,
      ...(options['env'] as object | undefined),
    };
    value['env'] = Object.keys(env).length === 0 ? undefined : env;
    if (Object.values(value).some((one) => one !== undefined))
      this.services.set(name, { value, comment: comment ?? old?.comment });
  }

  /** Removes a job that comes from package.json. Returns false if there is no such job. */
  removeJob(name: string): boolean {
    const getOptions = (service: string): { job?: boolean; dependsOn?: readonly string[] } =>
      this.services.get(service)?.value ?? {};
    const { job, dependsOn: inherited = [] } = getOptions(name);
    if (job !== true) return false;
    this.services.delete(name);
    for (const other of this.services.keys()) {
      const { dependsOn = [] } = getOptions(other);
      if (!dependsOn.includes(name)) continue;
      const rest = [...new Set(dependsOn.flatMap((one) => (one === name ? inherited : [one])))];
      this.configure(other, { dependsOn: rest.length === 0 ? undefined : rest });
    }
    return true;
  }

  /** Adds options to a server. Returns false if only the Compose file defines it. */
  configureServer(server: string, options: object): boolean {
    const entry = this.services.get(server);
    if (!(entry?.value instanceof Call)) return false;
    const { callee, args } = entry.value;
    const value = new Call(callee, { ...(args[0] as object | undefined), ...options });
    this.services.set(server, { ...entry, value });
    return true;
  }

  /** Writes the guess that these routes of a mock have no effect. It applies only to an `http()` mock. */
  markSafeToRepeat(mock: string, routes: readonly string[]): void {
    const entry = this.services.get(mock);
    if (!(entry?.value instanceof Call) || entry.value.callee !== 'http') return;
    const [responses, options] = entry.value.args;
    const value = new Call('http', responses, {
      ...(options as object | undefined),
      safeToRepeat: routes,
    });
    const guess =
      '`safeToRepeat` is a guess from the names of the routes. Remove any that has an effect.';
    const others = entry.comment?.replace(guess, '').trim() ?? '';
    this.services.set(mock, { value, comment: `${others} ${guess}`.trim() });
  }

  addImports(module: string, ...names: readonly string[]): void {
    this.imports.set(module, new Set([...(this.imports.get(module) ?? []), ...names]));
  }

  /** Returns an expression that reads a variable from its file, so that no secret is copied. */
  readVariable(file: string, variable: string): Code {
    let name = this.#envNames.get(file);
    if (name === undefined) {
      name = this.#envNames.size === 0 ? 'env' : `env${this.#envNames.size + 1}`;
      this.#envNames.set(file, name);
      this.addImports('node:fs', 'readFileSync');
      const parse = this.#importParser(join(this.folder, file));
      this.declarations.push(`const ${name} = ${parse}(readFileSync(${quote(file)}, 'utf8'));`);
    }
    return new Code(formatAccess(name, [variable]));
  }

  /** Returns the built-in parser's expression, unless only the project's dotenv can read the file. */
  #importParser(file: string): string {
    const byNode = parseEnv(readText(file));
    const differs = Object.entries(readEnvFile(file, 'dotenv')).some(
      ([name, value]) => byNode[name] !== value,
    );
    if (differs && chooseEnvSyntax(dirname(file)) === 'dotenv') {
      this.addImports('node:module', 'createRequire');
      return "createRequire(import.meta.url)('dotenv').parse";
    }
    this.addImports('node:util', 'parseEnv');
    return 'parseEnv';
  }
}
