import type { CommandPlan } from '../../runtime/index.ts';
import { ProjectError } from '../files/index.ts';

export type Variables = Readonly<Record<string, string>>;

/** The state that a program inherits from the one that starts it. */
export interface Invocation {
  readonly cwd: string;
  readonly env: Variables;
  /** The variables whose default value is not set. */
  readonly unset: readonly string[];
  /** The number of programs above this one. */
  readonly depth: number;
  /** Collects the flags and variables that have no effect in a simulation. */
  readonly ignored: Set<string>;
  /** Collects the build steps that are not run. */
  readonly skipped: Set<string>;
  /** Resolves a program and its arguments. */
  readonly run: (words: readonly string[], invocation: Invocation) => CommandPlan;
}

/** Resolves one program, given its arguments. */
export type Program = (args: readonly string[], invocation: Invocation) => CommandPlan;

export interface ParsedOptions {
  /** The options in order. The value is empty if the option takes none. */
  readonly options: readonly (readonly [name: string, value: string])[];
  readonly operands: readonly string[];
  /** The arguments after `--`. */
  readonly rest: readonly string[];
  /** Returns the values of all options with one of these names. */
  readonly get: (...names: readonly string[]) => string[];
}

/**
 * Splits arguments into options and operands.
 * @param valued The options that take a value, separated by spaces.
 * @param order `leading` if the first operand ends the options, as it does for `node`.
 */
export function parseOptions(
  args: readonly string[],
  valued: string,
  order: 'leading' | 'anywhere' = 'leading',
): ParsedOptions {
  const queue = [...args];
  const options: [string, string][] = [];
  const operands: string[] = [];
  for (let arg = queue.shift(); arg !== undefined && arg !== '--'; arg = queue.shift()) {
    if (/^-./.test(arg)) {
      const [name, ...value] = arg.split('=') as [string, ...string[]];
      if (value.length === 0 && valued.split(' ').includes(name)) {
        if (queue.length === 0) throw new ProjectError(`${name} has no value`, 'Add the value.');
        value.push(queue.shift()!);
      }
      options.push([name, value.join('=')]);
    } else operands.push(arg, ...(order === 'leading' ? queue.splice(0) : []));
  }
  return {
    options,
    operands: order === 'leading' ? [...operands, ...queue.splice(0)] : operands,
    rest: queue,
    get: (...names) => options.filter(([name]) => names.includes(name)).map(([, value]) => value),
  };
}

/** Rejects every option except the `known` ones, which are separated by spaces. */
export function checkOptions(program: string, { options }: ParsedOptions, known: string): void {
  const unknown = options.find(([name]) => !known.split(' ').includes(name));
  if (unknown !== undefined)
    throw new ProjectError(
      `the option ${unknown[0]} of ${program} is not supported`,
      'Remove it, or set `command` to the Node.js program that it starts.',
    );
}

/** Quotes a word so that a shell reads it back unchanged. */
export function quoteWord(word: string): string {
  return /^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Splits leading `NAME=value` arguments from the command that follows them. */
export function splitAssignments(args: readonly string[]): [Variables, string[]] {
  const first = args.findIndex((arg) => !/^\w+=/.test(arg));
  const assignments = first < 0 ? args : args.slice(0, first);
  const entries = assignments.map((arg) => /^(\w+)=(.*)/s.exec(arg)!.slice(1) as [string, string]);
  return [Object.fromEntries(entries), args.slice(assignments.length)];
}
