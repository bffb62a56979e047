// Overview: Changes a simulation file that the user may have edited. `init` owns only the text
// between its markers, and only while that text has the fingerprint in the marker. This is why it
// cannot lose a line of the user's.

import { hashFnv, isRecord, toHex32 } from '../../util/index.ts';
import { CommandError } from '../io/exit-codes.ts';

/** The files that were passed to `init`, relative to the project. A later `init` uses them again. */
export interface Inputs {
  readonly compose?: string | undefined;
  readonly openapi?: string | undefined;
  readonly requests?: readonly string[] | undefined;
}

/** A function that returns an item of the option `learned`. */
export interface PartCode {
  /** By module. A name that the file already imports is left out. */
  readonly imports: ReadonlyMap<string, ReadonlySet<string>>;
  readonly lines: readonly string[];
}

interface Region {
  readonly start: number;
  readonly end: number;
  readonly name: string | undefined;
  readonly inputs: Inputs;
  readonly isUntouched: boolean;
}

const MARKER = '// splitbrain init:';
const REGION =
  /^\/\/ splitbrain init: begin (\w+)(.*)\r?\n((?:(?!^\/\/ splitbrain init: )[^])*)^\/\/ splitbrain init: end[ \t]*(?=\r?$)/gm;
const HEADER = /^(\/\/ Written by `splitbrain init`)(?: \((\w+)\))?/;
/** @standard The comments and strings of ECMAScript */
const COMMENT_OR_STRING =
  /(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\[^]|[^\\`])*`|\/\*[^]*?\*\/|\/\/.*/g;
const FIRST_NAME = 'learnedClient';

export class SimulationText {
  readonly #file: string;
  readonly #text: string;
  readonly #regions: readonly Region[];
  /** The part that `init` may rewrite. */
  readonly #own: Region | undefined;

  constructor(file: string, text: string) {
    this.#file = file;
    this.#text = text;
    this.#regions = [...text.matchAll(REGION)].map(toRegion);
    this.#own = this.#regions.findLast(({ isUntouched }) => isUntouched);
  }

  /** Marks the text outside the learned parts as unedited. Its first line must be the header. */
  static sign(text: string): string {
    return text.replace(HEADER, `$1 (${computeFingerprint(removeGenerated(text))})`);
  }

  /** Whether `init` wrote every line, so that it may describe the project from scratch. */
  get isUntouched(): boolean {
    const [, , signature] = HEADER.exec(this.#text) ?? [];
    return this.keptCount === 0 && signature === computeFingerprint(removeGenerated(this.#text));
  }

  /** A contract has its own clients, so there is none to learn. */
  get hasAdapter(): boolean {
    const code = blankText(this.#text).slice(findSimulationCall(this.#text) ?? 0);
    return /[{,]\s*adapter\s*(?:[,}]|:\s*\{[^]*\bcontract\b)/.test(code);
  }

  /** The number of learned parts that the user has edited. */
  get keptCount(): number {
    return this.#regions.filter((region) => region !== this.#own).length;
  }

  get inputs(): Inputs {
    return this.#regions.at(-1)?.inputs ?? {};
  }

  /** Whether the part that `init` may rewrite was learned from these files. */
  hasPartFor(inputs: Inputs): boolean {
    return JSON.stringify(this.#own?.inputs ?? {}) === JSON.stringify(inputs);
  }

  /** The name of the function that `withPart` expects. */
  get partName(): string {
    if (this.#own?.name !== undefined) return this.#own.name;
    const isDeclared = (name: string): boolean =>
      new RegExp(`\\b(?:function|const|let|var)\\s+${name}\\b`).test(blankText(this.#text));
    let name = FIRST_NAME;
    for (let count = 2; isDeclared(name); count += 1) name = `${FIRST_NAME}${count}`;
    return name;
  }

  /** JavaScript would silently use only the last one. @throws CommandError */
  checkRepeatedOptions(): void {
    const code = blankText(this.#text);
    const start = findSimulationCall(this.#text) ?? code.length;
    const [options = '', indent = ''] = /^\{ *\r?\n([ \t]+)[^]*?\n\}/.exec(code.slice(start)) ?? [];
    const lines = new Map<string, number>();
    for (const { 1: key, index } of options.matchAll(
      new RegExp(`^${indent}(?:async )?(\\w+)[:(]`, 'gm'),
    )) {
      const line = code.slice(0, start + index).split('\n').length;
      if (lines.has(key!))
        throw new CommandError(
          `${this.#file}:${line}: \`${key!}\` replaces the one in line ${lines.get(key!)!}. Merge the two.`,
        );
      lines.set(key!, line);
    }
  }

  /** Replaces the untouched part, or else adds one. @throws CommandError */
  withPart({ imports, lines }: PartCode, inputs: Inputs): string {
    const text = this.#text;
    const newline = text.includes('\r\n') ? '\r\n' : '\n';
    const [before, after] =
      this.#own === undefined
        ? [text + newline.repeat(text.endsWith('\n') ? 1 : 2), newline]
        : [text.slice(0, this.#own.start), text.slice(this.#own.end)];
    const body = [...listMissingImports(imports, before + after), ...lines];
    const remembered = JSON.stringify(inputs).replace(/^\{\}$/, '');
    const region = [
      `${MARKER} begin ${computeFingerprint(body.join('\n'))} ${remembered}`.trimEnd(),
      ...body,
      `${MARKER} end`,
    ];
    return this.#listPart(before + region.join(newline) + after, newline);
  }

  /** Adds the part to the option `learned`, unless the file already calls it. */
  #listPart(text: string, newline: string): string {
    const code = blankText(text);
    const call = `${this.partName}()`;
    if (new RegExp(`(?<!function\\s+)\\b${this.partName}\\s*\\(`).test(code)) return text;
    const insert = (at: number, added: string): string =>
      text.slice(0, at) + added + text.slice(at);
    const list = /\blearned\s*:\s*\[([^[\]]*?)\s*,?\s*\]/d.exec(code);
    if (list !== null) return insert(list.indices![1]![1], list[1] === '' ? call : `, ${call}`);
    const start = findSimulationCall(text);
    const opening = start === null ? null : /^\s*\{/.exec(code.slice(start));
    if (opening === null || /\blearned\s*:/.test(code))
      throw new CommandError(
        `${this.#file} has no place for a learned client. Write \`export default simulation({ learned: [], ... })\`, and run \`init\` again.`,
      );
    const at = start! + opening[0].length;
    const lineEnd = at + /^[ \t]*(?:\/\/.*)?/.exec(text.slice(at))![0].length;
    return insert(lineEnd, `${newline}  learned: [${call}],`);
  }
}

/** Returns the position after `simulation(` in the default export, or else in the first call. */
export function findSimulationCall(text: string): number | null {
  const code = blankText(text);
  const match = /\bexport\s+default\s+simulation\(/.exec(code) ?? /\bsimulation\(/.exec(code);
  return match === null ? null : match.index + match[0].length;
}

function toRegion(match: RegExpExecArray): Region {
  const [whole, fingerprint, rest = '', body = ''] = match;
  const inputs = parseInputs(rest);
  return {
    start: match.index,
    end: match.index + whole.length,
    name: /^function (\w+)/m.exec(body)?.[1],
    inputs: inputs ?? {},
    isUntouched: inputs !== null && fingerprint === computeFingerprint(body),
  };
}

/** Returns null if the user has written something else there. */
function parseInputs(text: string): Inputs | null {
  try {
    const value: unknown = JSON.parse(text.trim() || '{}');
    const isValid = ([key, one]: [string, unknown]): boolean =>
      Array.isArray(one) === (key === 'requests') &&
      [one].flat().every((file) => typeof file === 'string');
    return isRecord(value) && Object.entries(value).every(isValid) ? value : null;
  } catch {
    return null;
  }
}

function removeGenerated(text: string): string {
  return text.replace(HEADER, '').replaceAll(REGION, '');
}

/** Ignores what a formatter changes: quotes, spaces, semicolons and trailing commas. */
function computeFingerprint(text: string): string {
  const tokens = text.replaceAll(
    new RegExp(`${COMMENT_OR_STRING.source}|[\\s;]+|,(?=\\s*[)\\]}])`, 'g'),
    (token) => {
      if (/^[\s;,]/.test(token)) return '';
      return token.startsWith('/') ? token.trimEnd() : `'${token.slice(1, -1)}'`;
    },
  );
  return toHex32(hashFnv(tokens));
}

/** Replaces comments and strings with spaces, so that a search finds only code, at its position. */
function blankText(text: string): string {
  return text.replaceAll(COMMENT_OR_STRING, (token) => token.replaceAll(/[^\n]/g, ' '));
}

function listMissingImports(imports: PartCode['imports'], rest: string): string[] {
  const code = blankText(rest);
  const isBound = (name: string): boolean =>
    new RegExp(`\\bimport\\b[\\w\\s{},*]*\\b${name}\\b|^(?:const|function) ${name}\\b`, 'm').test(
      code,
    );
  return [
    ...(isBound('assert') ? [] : ["import assert from 'node:assert';"]),
    ...[...imports].flatMap(([module, names]) => {
      const missing = [...names].filter((name) => !isBound(name));
      return missing.length === 0 ? [] : `import { ${missing.join(', ')} } from '${module}';`;
    }),
  ];
}
