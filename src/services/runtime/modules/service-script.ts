import { isAbsolute } from 'node:path';
import { Script } from 'node:vm';

import { AmbientGuard, isInspectorOpen, recordInput } from '../../../sim/index.ts';
import { isInternalFile } from '../../../util/index.ts';
import { annotateScript, isCoverageEnabled } from './source-maps/script-annotations.ts';
import { ScriptMap } from './source-maps/script-map.ts';
import { loadAttachedMap, parseOwnMap, type PositionLookup } from './source-maps/source-map.ts';
import type { Shift } from './syntax/edits.ts';
import { DISK, isInstalled } from './typescript/source-files.ts';

/**
 * The consumer of a script's source map. Installed packages are `unmapped`. `stacks` is enough
 * for the user's files, unless a coverage tool or a debugger is watching.
 */
type ScriptMode = 'unmapped' | 'stacks' | 'coverage' | 'debugger';

/** The JavaScript of a module. */
export interface ModuleSource {
  readonly path: string;
  readonly code: string;
  readonly mode: ScriptMode;
  /** Returns the source map of transpiled code. Null if the file itself is JavaScript. */
  readonly getMap: (() => string) | null;
  /** Replaces the source map, if the code was changed after it had been transpiled. */
  readonly lookup?: PositionLookup;
}

/** A module's code with its wrapper, which must not contain a line break before the body. */
interface ScriptParts {
  readonly filename: string;
  readonly head: string;
  readonly body: string;
  readonly tail: string;
  /** How the body differs from the module's code. */
  readonly shifts: readonly Shift[];
}

type Binder = (...values: unknown[]) => (...wrapper: never[]) => unknown;

/** The names of all scripts that were compiled for a simulated process. */
const serviceScripts = new Set<unknown>();

export function markServiceScript(filename: string): void {
  serviceScripts.add(filename);
}

export function isServiceScript(filename: string | null | undefined): boolean {
  return serviceScripts.has(filename);
}

export function getScriptMode(path: string): ScriptMode {
  if (isInstalled(path) || isInternalFile(path) || !isAbsolute(path)) return 'unmapped';
  if (isInspectorOpen()) return 'debugger';
  return isCoverageEnabled() ? 'coverage' : 'stacks';
}

/** Compiles a script whose value is the wrapper function. */
export function createScript(source: ModuleSource, parts: ScriptParts): Binder {
  const { filename, head, body, tail, shifts } = parts;
  const text = head + body + tail;
  const isAnnotated = source.mode === 'coverage' || source.mode === 'debugger';
  // The offset hides the wrapper from stack traces, but tools disagree on its meaning for a map.
  const columnOffset = isAnnotated ? 0 : -head.length;
  const run = (code: string): Binder =>
    new Script(code, { filename, columnOffset }).runInThisContext() as Binder;
  markServiceScript(filename);
  if (source.mode === 'unmapped') return run(text);
  const map = new ScriptMap({
    path: source.path,
    text,
    headLength: head.length,
    tailLength: tail.length,
    input: source.code,
    shifts,
    columnOffset,
    loadLookup: () => source.lookup ?? loadLookup(source),
  });
  const bind = run(isAnnotated ? text + annotateScript(map) : text);
  return (...values) => {
    map.register(filename);
    return bind(...values);
  };
}

export function loadLookup({ path, code, getMap }: ModuleSource): PositionLookup | null {
  if (getMap !== null) return parseOwnMap(getMap(), path);
  const lookup = loadAttachedMap(path, code, (file) => {
    recordInput('content', file);
    return AmbientGuard.runUnguarded(() => DISK.read(file));
  });
  return lookup && ((position) => AmbientGuard.runUnguarded(() => lookup(position)));
}
