import { dirname, resolve } from 'node:path';

import { getDefaultEnv } from '../../runtime/index.ts';
import { ProjectError } from '../files/index.ts';
import type { Invocation } from './invocation.ts';
import type { ShellNode, Word, WordPart } from './shell-syntax.ts';

/** The variables, arguments and working directory of one shell, and the expansion of its words. */
export class ShellState {
  cwd: string;
  /** `$0`, `$1` and so on. */
  args: readonly string[];
  /** The letters of the options that `set` has turned on. */
  readonly flags: Set<string>;
  readonly #values: Map<string, string>;
  readonly #exported: Set<string>;
  readonly #unset: readonly string[];

  constructor(
    { cwd, env, unset }: Pick<Invocation, 'cwd' | 'env' | 'unset'>,
    args: readonly string[],
  ) {
    this.#unset = unset;
    this.cwd = cwd;
    this.args = args;
    this.flags = new Set();
    this.#values = new Map(Object.entries(env));
    this.#exported = new Set(this.#values.keys());
  }

  get env(): Record<string, string> {
    return Object.fromEntries([...this.#values].filter(([name]) => this.#exported.has(name)));
  }

  /** Differs whenever the state does. */
  get fingerprint(): string {
    return JSON.stringify([this.cwd, this.args, [...this.#values], this.env]);
  }

  copy(): ShellState {
    const copy = new ShellState({ cwd: this.cwd, env: this.env, unset: this.#unset }, this.args);
    for (const [name, value] of this.#values) copy.#values.set(name, value);
    for (const flag of this.flags) copy.flags.add(flag);
    return copy;
  }

  set(name: string, value: string): void {
    this.#values.set(name, value);
    if (this.flags.has('a')) this.export(name);
  }

  export(name: string): void {
    this.#exported.add(name);
  }

  unset(name: string): void {
    this.#values.delete(name);
  }

  /** Expands a word without splitting it, as on the right side of an assignment. */
  expand(word: Word): string {
    return word.map((part) => this.#expandPart(part)).join('');
  }

  /** Expands a word to arguments. The value of an unquoted variable is split at white space. */
  expandFields(word: Word): string[] {
    const fields: (string | null)[] = [null];
    for (const part of word) {
      const isSplit = !part.isQuoted && part.kind !== 'text';
      const isAll = part.kind === 'variable' && part.name === '@' && part.operator === '';
      const text = this.#expandPart(part);
      const pieces = isSplit ? text.split(/\s+/) : isAll ? this.args.slice(1) : [text];
      for (const [index, piece] of pieces.entries()) {
        if (index > 0) fields.push(null);
        if (piece !== '' || !isSplit) fields.push((fields.pop() ?? '') + piece);
      }
    }
    return fields.filter((field) => field !== null);
  }

  #get(name: string): string | undefined {
    if (/^\d$/.test(name)) return this.args[Number(name)];
    if (name === '@' || name === '*') return this.args.slice(1).join(' ');
    if (name === '#') return String(this.args.length - 1);
    if (name === 'PWD') return this.cwd;
    return this.#values.get(name) ?? new Map(Object.entries(getDefaultEnv(this.#unset))).get(name);
  }

  #expandPart(part: WordPart): string {
    if (part.kind === 'text') return part.text;
    if (part.kind === 'output') return this.copy().#getOutput(part.command);
    const { name, operator, word } = part;
    const value = this.#get(name);
    const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
    if (operator.endsWith('+')) return isSet ? this.expand(word) : '';
    if (isSet) return value;
    const text = this.expand(word);
    if (operator.endsWith('?') || (operator === '' && this.flags.has('u')))
      throw new ProjectError(
        `${name} is not set${text === '' ? '' : ` (${text})`}`,
        "Set it in the service's `env`.",
      );
    if (operator.endsWith('=')) this.set(name, text);
    return text;
  }

  /** Evaluates `$(...)`, as far as scripts use it to find their own directory. */
  #getOutput(node: ShellNode): string {
    if (node.kind === 'list') return node.items.map((item) => this.#getOutput(item)).join('');
    if (node.kind === '&&') return this.#getOutput(node.left) + this.#getOutput(node.right);
    const words = node.kind === 'simple' ? node.words.flatMap((one) => this.expandFields(one)) : [];
    const [name, path = '.'] = words.filter((word) => !word.startsWith('-'));
    if (name === 'pwd') return this.cwd;
    if (name === 'dirname') return dirname(path);
    if (name !== 'cd')
      throw new ProjectError(
        `the output of a command, $(${name ?? '...'}), is not available`,
        "Set the value in the service's `env`.",
      );
    this.cwd = resolve(this.cwd, path);
    return '';
  }
}
