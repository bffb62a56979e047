import { resolve } from 'node:path';

import type { CommandPlan } from '../../runtime/index.ts';
import { annotateErrors, checkFolder, ProjectError, readText, showPath } from '../files/index.ts';
import type { Invocation } from './invocation.ts';
import {
  allowFailure,
  alwaysExits,
  branch,
  EXIT,
  FAILURE,
  hasExit,
  KEEP,
  sequence,
  subshell,
  SUCCESS,
} from './plans.ts';
import { ShellState } from './shell-state.ts';
import { parseShell, SIMPLIFY, type ShellNode, type Word } from './shell-syntax.ts';

export interface Script {
  readonly text: string;
  /** Returns the place of a line, for errors. */
  readonly locate?: (line: number) => string | undefined;
}

/** Programs that only reformat a log. */
const LOG_FILTER = /^(?:npx )?(?:pino-(?:pretty|colada)|bunyan|roarr|cat)(?: |$)/;
const LONG_FLAGS = new Map([
  ['errexit', 'e'],
  ['nounset', 'u'],
  ['allexport', 'a'],
]);
const MAX_DEPTH = 40;

export function readScript(file: string): Script {
  return { text: readText(file), locate: (line) => `${showPath(file)}:${line}` };
}

/** Returns the invocation of a program that another one starts. */
export function descend(invocation: Invocation): Invocation {
  if (invocation.depth >= MAX_DEPTH)
    throw new ProjectError('the script starts itself without end', 'Remove the cycle.');
  return { ...invocation, depth: invocation.depth + 1 };
}

/**
 * Resolves a script in a new shell.
 * @param args `$0`, `$1` and so on.
 * @param flags The shell's options, as `set` takes them.
 */
export function resolveScript(
  script: Script,
  invocation: Invocation,
  args: readonly string[] = ['sh'],
  flags: readonly string[] = [],
): CommandPlan {
  const state = new ShellState(invocation, args);
  setFlags(state, flags);
  return subshell(new Shell(script, invocation, state).resolve());
}

function setFlags(state: ShellState, args: readonly string[]): void {
  for (const [index, arg] of args.entries()) {
    if (arg === '--') {
      state.args = [state.args[0]!, ...args.slice(index + 1)];
      return;
    }
    const letters = /^[-+]/.test(arg) ? arg.slice(1) : '';
    for (const letter of letters) {
      const flag = letter === 'o' ? (LONG_FLAGS.get(args[index + 1] ?? '') ?? '') : letter;
      if (arg.startsWith('-')) state.flags.add(flag);
      else state.flags.delete(flag);
    }
  }
}

function getAssignedName([first]: Word): string | undefined {
  const isAssignment = first?.kind === 'text' && !first.isQuoted && /^\D\w*=$/.test(first.text);
  return isAssignment ? first.text.slice(0, -1) : undefined;
}

/** Turns a script into a plan. Variables and directories are resolved now, exit codes in the run. */
class Shell {
  readonly #script: Script;
  readonly #invocation: Invocation;
  readonly #state: ShellState;

  constructor(script: Script, invocation: Invocation, state: ShellState) {
    this.#script = script;
    this.#invocation = invocation;
    this.#state = state;
  }

  resolve(): CommandPlan {
    const { text, locate = () => undefined } = this.#script;
    return this.#resolve(parseShell(text, locate), false);
  }

  #copy(): Shell {
    return new Shell(this.#script, this.#invocation, this.#state.copy());
  }

  /** @param isTested True where the exit code is tested, so that `set -e` does not apply. */
  #resolve(node: ShellNode, isTested: boolean): CommandPlan {
    switch (node.kind) {
      case 'simple': {
        const plan = this.#atLine(node.line, () => this.#simple(node.words));
        return this.#applyErrorExit(plan, isTested);
      }
      case 'list':
        return this.#list(node.items, isTested);
      case 'subshell':
        return this.#applyErrorExit(subshell(this.#copy().#resolve(node.body, isTested)), isTested);
      case 'not':
        return branch(this.#resolve(node.body, true), FAILURE, SUCCESS);
      case '&&': {
        const left = this.#resolve(node.left, true);
        if (left.kind === 'status' && left.code !== 0) return left;
        return branch(left, this.#resolve(node.right, isTested), KEEP);
      }
      case '||':
        return this.#if(node.left, null, node.right, isTested);
      case 'if':
        return this.#if(node.test, node.body, node.otherwise, isTested);
      case 'while':
        return this.#while(node.test, node.body, isTested);
      case '|':
        return this.#pipe(node.left, node.right, isTested);
    }
  }

  #atLine<T>(line: number, work: () => T): T {
    return annotateErrors(work, (error) => {
      error.place ??= this.#script.locate?.(line);
    });
  }

  #applyErrorExit(plan: CommandPlan, isTested: boolean): CommandPlan {
    const applies = !isTested && this.#state.flags.has('e') && !alwaysExits(plan);
    return applies ? branch(plan, KEEP, EXIT) : plan;
  }

  #list(items: readonly ShellNode[], isTested: boolean): CommandPlan {
    const plans = [SUCCESS];
    for (const item of items) {
      const plan = this.#resolve(item, isTested);
      // A bare `exit` needs the previous exit code, and nothing else does.
      if (plans.at(-1)!.kind === 'status' && plan !== EXIT) plans.pop();
      plans.push(plan);
      if (alwaysExits(plan)) break;
    }
    return sequence(plans);
  }

  #if(
    node: ShellNode,
    body: ShellNode | null,
    otherwise: ShellNode,
    isTested: boolean,
  ): CommandPlan {
    const test = this.#resolve(node, true);
    if (test.kind === 'status') {
      const taken = test.code === 0 ? body : otherwise;
      return taken === null ? test : this.#resolve(taken, isTested);
    }
    const onSuccess = body === null ? KEEP : this.#conditional(body, isTested);
    const onFailure = this.#conditional(otherwise, isTested);
    const isFatal = hasExit(
      node.kind === 'list' && node.items[0]?.kind === 'not' ? onSuccess : onFailure,
    );
    return branch(isFatal ? test : allowFailure(test), onSuccess, onFailure);
  }

  #while(node: ShellNode, body: ShellNode, isTested: boolean): CommandPlan {
    const test = this.#conditional(node, true);
    if (test.kind === 'status' && test.code !== 0) return SUCCESS;
    return { kind: 'while', test: allowFailure(test), body: this.#conditional(body, isTested) };
  }

  /** Resolves commands that only some runs reach. Later commands must not depend on them. */
  #conditional(node: ShellNode, isTested: boolean): CommandPlan {
    const copy = this.#copy();
    const plan = copy.#resolve(node, isTested);
    if (alwaysExits(plan) || copy.#state.fingerprint === this.#state.fingerprint) return plan;
    throw new ProjectError(
      "a variable or directory that depends on a program's exit code is not supported",
      SIMPLIFY,
      this.#script.locate?.(findLine(node)),
    );
  }

  #pipe(left: ShellNode, right: ShellNode, isTested: boolean): CommandPlan {
    const filter = right.kind === 'simple' ? this.#expand(right.words).join(' ') : '';
    if (!LOG_FILTER.test(filter))
      throw new ProjectError(
        'a pipe is not supported in a command',
        'Remove it: output goes to the log.',
        this.#script.locate?.(findLine(right)),
      );
    this.#invocation.ignored.add(`| ${filter}`);
    return this.#resolve(left, isTested);
  }

  #expand(words: readonly Word[]): string[] {
    return words.flatMap((word) =>
      getAssignedName(word) === undefined
        ? this.#state.expandFields(word)
        : [this.#state.expand(word)],
    );
  }

  #simple(words: readonly Word[]): CommandPlan {
    const first = words.findIndex((word) => getAssignedName(word) === undefined);
    const assignments = first < 0 ? words : words.slice(0, first);
    const [name, ...args] = this.#expand(words.slice(assignments.length));
    // Assignments before a program apply only to that program.
    const state = name === undefined || first === 0 ? this.#state : this.#state.copy();
    for (const word of assignments) {
      state.set(getAssignedName(word)!, state.expand(word.slice(1)));
      if (name !== undefined) state.export(getAssignedName(word)!);
    }
    if (name === undefined) return SUCCESS;
    const invocation = { ...this.#invocation, cwd: state.cwd, env: state.env };
    return this.#builtIn(name, args, invocation) ?? invocation.run([name, ...args], invocation);
  }

  /** Returns null if the command is not one that changes the shell. */
  #builtIn(name: string, args: readonly string[], invocation: Invocation): CommandPlan | null {
    const state = this.#state;
    switch (name) {
      case 'exec':
        return args.length === 0 ? SUCCESS : sequence([invocation.run(args, invocation), EXIT]);
      case 'exit':
        return args.length === 0
          ? EXIT
          : sequence([{ kind: 'status', code: Number(args[0]) & 0xff }, EXIT]);
      case '.':
      case 'source': {
        const script = readScript(resolve(state.cwd, args[0] ?? ''));
        return new Shell(script, descend(this.#invocation), state).resolve();
      }
      case 'cd':
        state.cwd = checkFolder(resolve(state.cwd, args.at(-1) ?? ''));
        return SUCCESS;
      case 'set':
        setFlags(state, args);
        return SUCCESS;
      case 'shift':
        state.args = state.args.toSpliced(1, Number(args[0] ?? 1));
        return SUCCESS;
      case 'unset':
        for (const variable of args) state.unset(variable);
        return SUCCESS;
      case 'export':
        for (const [variable, ...value] of args.map((arg) => arg.split('='))) {
          if (value.length > 0) state.set(variable!, value.join('='));
          state.export(variable!);
        }
        return SUCCESS;
      default:
        return null;
    }
  }
}

function findLine(node: ShellNode): number {
  if (node.kind === 'simple') return node.line;
  if (node.kind === 'list') return node.items[0] === undefined ? 1 : findLine(node.items[0]);
  return findLine('left' in node ? node.left : node.body);
}
