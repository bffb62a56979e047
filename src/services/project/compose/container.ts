import { join, posix, resolve } from 'node:path';

import { requireText, type ComposeValue } from './compose-value.ts';
import { createImage, readDockerfile, type Command, type Image } from './dockerfile.ts';
import { adviseCopying, readEnvFile, readRawEnvFile, type Variable } from './env-file.ts';
import type { Findings } from './findings.ts';
import type { Variables } from './interpolate.ts';
import type { ServiceDefinition } from './load-model.ts';
import { getKind, showPath } from '../files/index.ts';
import { splitWords } from './words.ts';
import { addVariables } from '../../../util/index.ts';

/** The container that Docker would run: a service's image, and the settings that override the image's. */
export class Container {
  readonly name: string;
  readonly value: ComposeValue;
  readonly image: Image;
  /** The build context, or null if the image is not built from the project. */
  readonly context: string | null = null;
  readonly env = new Map<string, Variable>();
  /** The files of `env_file` that exist. */
  readonly envFiles: string[] = [];
  readonly findings: Findings;

  /** `build` may belong to another service that builds the same image. */
  constructor(definition: ServiceDefinition, build: ComposeValue, findings: Findings) {
    const { name, value } = definition;
    this.name = name;
    this.value = value;
    this.findings = findings;
    const built = build.isSet ? findings.attempt('command', () => readBuild(build)) : undefined;
    const named = build.isSet ? '' : findings.attempt('command', () => value.get('image').text());
    this.image = built?.image ?? createImage(named ?? '');
    this.context = built?.context ?? null;
    for (const [key, text] of Object.entries(this.image.env))
      this.env.set(key, { text, place: build.place });
    this.#readEnvironment(definition);
    addVariables(Object.entries(this.plainEnv));
  }

  /** A reference in an `env_file` sees the project, then `environment`, then earlier lines. */
  #readEnvironment({ value, variables, projectVariables }: ServiceDefinition): void {
    const own = new Map<string, Variable | undefined>();
    for (const [key, written] of value.get('environment').entries()) {
      // A name without a value is passed through from the shell or the .env file. Only an item of
      // a list sees the .env file of an included project.
      const passed = written.place.path.endsWith(']') ? variables : projectVariables;
      const text = written.isSet ? written.scalar() : passed(key);
      own.set(key, text && { ...text, place: written.place });
    }
    const outer: Variables = (name) => projectVariables(name) ?? own.get(name);
    const fromFiles = new Map<string, Variable>();
    for (const [file, entry] of this.#listEnvFiles()) {
      this.envFiles.push(file);
      const format = entry.get('format');
      if (!['', 'raw'].includes(format.scalar().text))
        format.reject(`unknown format "${format.scalar().text}"`, 'write raw, or remove it');
      (format.scalar().text === 'raw' ? readRawEnvFile : readEnvFile)(file, outer, fromFiles);
    }
    for (const [key, variable] of [...fromFiles, ...own])
      if (variable === undefined) this.env.delete(key);
      else this.env.set(key, variable);
  }

  /** A path that is listed twice is read once, at its first position. */
  #listEnvFiles(): (readonly [file: string, entry: ComposeValue])[] {
    const entries = new Map<string, ComposeValue>();
    for (const entry of this.value.get('env_file').items()) {
      const long = entry.isMapping ? entry : entry.with(new Map([['path', entry]]));
      entries.set(`${long.folder} ${long.get('path').scalar().text}`, long);
    }
    return [...entries.values()].flatMap(
      (entry) =>
        this.findings.attempt('envFile', () => {
          const file = entry.get('path').hostPath();
          if (getKind(file) === 'file') return [[file, entry] as const];
          return entry.get('required').flag(true) ? rejectMissingEnvFile(entry, file) : [];
        }) ?? [],
    );
  }

  /** Returns the first of these variables that is set and not empty. */
  getVariable(...names: readonly string[]): string | undefined {
    for (const name of names) {
      const text = requireText(this.env.get(name) ?? { text: '' });
      if (text !== '') return text;
    }
    return undefined;
  }

  /** The variables as text, in which unset references are empty. */
  get plainEnv(): Record<string, string> {
    return Object.fromEntries([...this.env].map(([name, { text }]) => [name, text]));
  }

  get workdir(): string {
    return posix.resolve(this.image.workdir, this.value.get('working_dir').text());
  }

  /** Returns the entry point followed by the command. */
  readCommand(): Command {
    const own = this.#readWords(this.value.get('entrypoint'));
    const entrypoint = own ?? this.image.entrypoint;
    const command =
      this.#readWords(this.value.get('command')) ?? (own === null ? this.image.cmd : null);
    return {
      words: [...(entrypoint?.words ?? []), ...(command?.words ?? [])],
      place: (command ?? entrypoint ?? this.value).place,
    };
  }

  #readWords(value: ComposeValue): Command | null {
    if (!value.isSet) return null;
    const { place } = value;
    if (value.isList) return { words: value.items().map((item) => item.text()), place };
    const split = splitWords(value.text(), 'compose');
    if (split === null) return value.reject('a quote is not closed', 'add the missing quote');
    if (split.rest !== '')
      this.findings.note(
        place,
        `Compose runs the command of ${this.name} without a shell, so "${split.rest}" is left out. To run it, write sh -c "...".`,
      );
    return { words: split.words, place };
  }
}

function rejectMissingEnvFile(entry: ComposeValue, file: string): never {
  const advice = adviseCopying(file);
  return entry.unsupported(
    `file not found: ${showPath(file)}`,
    advice ?? "create it, or set the service's `envFile` under `services`",
  );
}

function readBuild(build: ComposeValue): { image: Image; context: string } {
  const written = build.get('context');
  if (/^(\w+:\/\/|git@)/.test(written.text()))
    written.unsupported('a remote build context cannot be simulated', 'clone it, and use its path');
  const context = written.hostPath();
  const dockerfile = build.get('dockerfile');
  const inline = build.get('dockerfile_inline');
  const file = dockerfile.isSet ? resolve(context, dockerfile.text()) : findDockerfile(context);
  if (!inline.isSet && getKind(file) !== 'file')
    build.unsupported(`file not found: ${showPath(file)}`, 'correct `context` or `dockerfile`');
  // An unset argument is often a token that only the real build needs.
  const args = [...build.get('args').entries()]
    .filter(([, value]) => value.isSet && value.scalar().unset === undefined)
    .map(([name, value]) => [name, value.text()] as const);
  addVariables(args);
  const image = readDockerfile({
    file,
    inline: inline.isSet ? inline.text() : null,
    context,
    target: build.get('target').text() || null,
    args: Object.fromEntries(args),
    place: build.get('target').place,
  });
  return { image, context };
}

function findDockerfile(context: string): string {
  const [usual, lowerCase] = [join(context, 'Dockerfile'), join(context, 'dockerfile')];
  return getKind(usual) === null && getKind(lowerCase) === 'file' ? lowerCase : usual;
}
