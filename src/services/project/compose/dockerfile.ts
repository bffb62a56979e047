// Not `dockerfile-ast`: it would replace only `listInstructions`, and takes about 20 ms to load.

import { join, posix } from 'node:path';

import wildcardMatch from 'wildcard-match';

import { suggest } from '../../../util/index.ts';
import { rejectAt, type Place } from './compose-value.ts';
import { expandShellVariables } from './interpolate.ts';
import { getKind } from '../files/index.ts';
import { readInput } from './read-input.ts';
import { splitWords } from './words.ts';

/** A command of a Dockerfile or a Compose file, as an argument list. */
export interface Command {
  readonly words: readonly string[];
  readonly place: Place;
}

/** Returns the project files from which a path in a container may come, the most likely first. */
export type PathSource = (path: string) => readonly string[];

/** The image that a Dockerfile describes. No instruction is executed. */
export interface Image {
  /** The image in the first `FROM` of this stage's ancestry. */
  readonly base: string;
  readonly env: Record<string, string>;
  workdir: string;
  cmd: Command | null;
  entrypoint: Command | null;
  /** In the form of Compose's `healthcheck.test`. */
  healthcheck: Command | null;
  /** One for each `COPY`, the latest first. */
  readonly sources: PathSource[];
  /** The files and directories that are copied from the build context. */
  readonly copies: { readonly from: string; readonly to: string }[];
  /** Directories that the image creates. */
  readonly folders: string[];
  readonly exposed: number[];
  installsNode: boolean;
  /** The `RUN` command that compiles the project, such as `npm run build`. */
  buildCommand: string | null;
}

/** The `build` section of a service. */
export interface Build {
  readonly file: string;
  /** The text of `dockerfile_inline`, which replaces that of the file. */
  readonly inline: string | null;
  readonly context: string;
  readonly target: string | null;
  readonly args: Readonly<Record<string, string>>;
  readonly place: Place;
}

interface Instruction {
  readonly name: string;
  /** The text after the name and the flags. */
  readonly text: string;
  readonly flags: string;
  readonly place: Place;
}

const BUILD_COMMAND =
  /\b(?:(?:npm|yarn|pnpm|turbo|nx|nest)\b[^&;|]*\b(?:build|compile)|(?:npx )?tsc\b)[^&;|]*/;

export function createImage(base: string): Image {
  return {
    base,
    env: {},
    workdir: '/',
    cmd: null,
    entrypoint: null,
    healthcheck: null,
    sources: [],
    copies: [],
    folders: [],
    exposed: [],
    installsNode: false,
    buildCommand: null,
  };
}

/** Evaluates a Dockerfile up to its target stage. */
export function readDockerfile(build: Build): Image {
  const stages = new Map<string, Image>();
  const globalArgs: Record<string, string> = {};
  let stage: Stage | null = null;
  let count = 0;
  for (const instruction of listInstructions(build)) {
    if (instruction.name === 'FROM') {
      if (build.target !== null && stages.has(build.target.toLowerCase())) break;
      const [base = '', , name] = expandShellVariables(instruction.text, globalArgs).split(/\s+/);
      const parent = stages.get(base.toLowerCase());
      const image = parent === undefined ? createImage(base) : copyImage(parent);
      stage = new Stage(image, build, new Map(stages), globalArgs);
      stages.set(String(count++), image);
      if (name !== undefined) stages.set(name.toLowerCase(), image);
    } else if (stage !== null) stage.apply(instruction);
    else if (instruction.name === 'ARG')
      for (const [name, value] of parsePairs(instruction.text, globalArgs))
        globalArgs[name] = build.args[name] ?? value ?? '';
  }
  if (stage === null)
    rejectAt({ file: build.file, line: 1, column: 1, path: '' }, '`FROM` is missing', 'add it');
  if (build.target !== null && !stages.has(build.target.toLowerCase())) {
    const names = [...stages.keys()].filter((name) => !/^\d+$/.test(name));
    const message = `the Dockerfile has no stage named "${build.target}"`;
    rejectAt(build.place, message, suggest(build.target, names));
  }
  return stage.image;
}

function copyImage({ env, sources, copies, folders, exposed, ...rest }: Image): Image {
  return {
    ...rest,
    env: { ...env },
    sources: [...sources],
    copies: [...copies],
    folders: [...folders],
    exposed: [...exposed],
  };
}

function listInstructions({ file, inline, place: inlinePlace }: Build): Instruction[] {
  const lines = (inline ?? readInput(file)).split('\n');
  const isBlank = (line: string): boolean => /^\s*(#|$)/.test(line);
  const instructions: Instruction[] = [];
  for (let index = 0; index < lines.length; index += 1) {
    if (isBlank(lines[index]!)) continue;
    const place = inline === null ? { file, line: index + 1, column: 1, path: '' } : inlinePlace;
    let line = lines[index]!.trimEnd();
    while (line.endsWith('\\') && ++index < lines.length)
      if (!isBlank(lines[index]!)) line = line.slice(0, -1) + lines[index]!.trimEnd();
    for (const [, end] of line.matchAll(/<<-?["']?([A-Za-z_]\w*)/g))
      while (++index < lines.length && lines[index]!.trim() !== end) line += `; ${lines[index]!}`;
    const [, name, flags, text] = /^\s*(\S+)\s*((?:--\S+\s+)*)(.*)$/s.exec(line)!;
    instructions.push({ name: name!.toUpperCase(), flags: flags!, text: text!, place });
  }
  return instructions;
}

/** Parses `A=1 B="two words" C`. */
function parsePairs(
  text: string,
  variables: Readonly<Record<string, string>>,
): (readonly [name: string, value: string | undefined])[] {
  const pairs = text.matchAll(/([^\s=]+)(?:=((?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)*))?/g);
  return [...pairs].map(([, name, value]) => [name!, value && expandValue(value, variables)]);
}

function expandValue(value: string, variables: Readonly<Record<string, string>>): string {
  return value.replaceAll(
    /'([^']*)'|"((?:\\.|[^"\\])*)"|((?:\\.|[^'"\\])+)/g,
    (_piece, single?: string, double?: string, bare?: string) =>
      single ?? expandShellVariables(double ?? bare!, variables).replaceAll(/\\([" \\])/g, '$1'),
  );
}

function parseJsonList(text: string): string[] | null {
  try {
    const list: unknown = JSON.parse(text);
    return Array.isArray(list) ? list.map(String) : null;
  } catch {
    return null;
  }
}

/** Applies the instructions of one build stage to its image. */
class Stage {
  readonly image: Image;
  readonly #build: Build;
  readonly #earlier: ReadonlyMap<string, Image>;
  readonly #globalArgs: Readonly<Record<string, string>>;
  readonly #args: Record<string, string> = {};
  #hasOwnCmd = false;

  constructor(
    image: Image,
    build: Build,
    earlier: ReadonlyMap<string, Image>,
    globalArgs: Readonly<Record<string, string>>,
  ) {
    this.image = image;
    this.#build = build;
    this.#earlier = earlier;
    this.#globalArgs = globalArgs;
  }

  apply({ name, flags, text, place }: Instruction): void {
    const { image } = this;
    const variables = { ...this.#args, ...image.env };
    const listWords = (line = text): string[] =>
      (parseJsonList(line) ?? splitWords(line)?.words ?? []).map((word) =>
        expandShellVariables(word, variables),
      );
    const toCommand = (): Command => ({ words: parseJsonList(text) ?? ['sh', '-c', text], place });
    const toAbsolute = (path: string): string => posix.resolve(image.workdir, path);
    switch (name) {
      case 'ARG':
        for (const [key, value] of parsePairs(text, variables))
          this.#args[key] = this.#build.args[key] ?? value ?? this.#globalArgs[key] ?? '';
        break;
      case 'ENV': {
        // The older form `ENV NAME value` sets one variable.
        const [, key, rest] = /^([^\s=]+)\s+(.*)$/s.exec(text) ?? [];
        if (key !== undefined) image.env[key] = expandValue(rest!, variables);
        else for (const [one, value = ''] of parsePairs(text, variables)) image.env[one] = value;
        break;
      }
      case 'WORKDIR':
        image.workdir = toAbsolute(expandValue(text, variables));
        break;
      case 'CMD':
        image.cmd = toCommand();
        this.#hasOwnCmd = true;
        break;
      case 'ENTRYPOINT':
        image.entrypoint = toCommand();
        if (!this.#hasOwnCmd) image.cmd = null;
        break;
      case 'HEALTHCHECK': {
        const test = text.replace(/^CMD\s*/i, '');
        const list = parseJsonList(test);
        const words = list === null ? ['CMD-SHELL', test] : ['CMD', ...list];
        image.healthcheck = /^NONE\b/i.test(text) ? null : { words, place };
        break;
      }
      case 'COPY':
      case 'ADD':
        this.#copy(listWords(), /--from=(\S+)/.exec(expandValue(flags, variables))?.[1]);
        break;
      case 'EXPOSE':
        image.exposed.push(
          ...listWords()
            .map((port) => parseInt(port))
            .filter((port) => port > 0),
        );
        break;
      case 'VOLUME':
        image.folders.push(...listWords().map(toAbsolute));
        break;
      case 'RUN':
        image.installsNode ||= /\b(nodejs|nodesource|nvm|npm)\b/.test(text);
        image.buildCommand = BUILD_COMMAND.exec(text)?.[0].trim() ?? image.buildCommand;
        // After a `cd`, the directory of a relative path is unknown.
        for (const [, paths] of text.split(/\bcd\s/)[0]!.matchAll(/\bmkdir\s([^&;|]*)/g))
          image.folders.push(
            ...listWords(paths)
              .filter((word) => /^[\w./]/.test(word))
              .map(toAbsolute),
          );
        break;
    }
  }

  #copy(words: readonly string[], from: string | undefined): void {
    const { image } = this;
    const stage = from === undefined ? undefined : this.#earlier.get(from.toLowerCase());
    if (words.length < 2 || (from !== undefined && stage === undefined)) return;
    const { context } = this.#build;
    const locate: PathSource =
      stage === undefined ? (path) => [join(context, path)] : createStageSource(stage, context);
    const to = posix.resolve(image.workdir, words.at(-1)!);
    image.buildCommand ??= stage?.buildCommand ?? null;
    for (const written of words.slice(0, -1)) {
      const source = posix.resolve('/', written);
      image.sources.unshift(createCopySource(source, to, locate));
      if (stage === undefined) image.copies.push({ from: join(context, source), to });
    }
  }
}

/** A file that a stage has generated is expected at the same place in the project. */
function createStageSource(stage: Image, context: string): PathSource {
  const known = new Map<string, readonly string[]>();
  return (path) => {
    if (!known.has(path)) {
      const inside = posix.relative(stage.workdir, path);
      const guess = inside.startsWith('..') ? [] : [join(context, inside)];
      known.set(path, [...new Set([...stage.sources.flatMap((find) => find(path)), ...guess])]);
    }
    return known.get(path)!;
  };
}

function createCopySource(source: string, to: string, locate: PathSource): PathSource {
  const name = posix.basename(source);
  return (path) => {
    const inside = posix.relative(to, path);
    if (inside.startsWith('..')) return [];
    const isFile =
      /[*?]/.test(name) || locate(source).some((candidate) => getKind(candidate) === 'file');
    if (!isFile) return locate(posix.join(source, inside));
    if (inside === '') return posix.extname(to) === '' ? [] : locate(source);
    const isCopied = !inside.includes('/') && wildcardMatch(name, false)(inside);
    return isCopied ? locate(posix.join(posix.dirname(source), inside)) : [];
  };
}
