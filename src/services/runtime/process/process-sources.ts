import { resolve } from 'node:path';

import { AmbientGuard, FileError, type Inode } from '../../../sim/index.ts';
import { createSystemError } from '../../node-internals/index.ts';
import { HostFiles, type ModuleFiles } from '../modules/module-files.ts';
import { findCompileJobs } from '../modules/find-compile-jobs.ts';
import { isTypeScript } from '../modules/typescript/source-files.ts';
import type { ProcessContext } from '../process-context.ts';
import { decodeLeniently, fromPosixPath, toPosixPath } from '../../../util/index.ts';

/** Shared by all processes in this thread, so that each source file is read once. */
const project = new HostFiles();

/** The variables through which tsx, ts-node and SWC take another `tsconfig.json`. */
const CONFIG_VARIABLES = ['TSX_TSCONFIG_PATH', 'TS_NODE_PROJECT', 'SWC_NODE_PROJECT'];

/** The start settings that decide how a process's files are found and compiled. */
interface SourceSettings {
  readonly cwd?: string | undefined;
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  readonly conditions?: readonly string[] | undefined;
}

/** A program that a run may start. */
export interface ProgramSource extends SourceSettings {
  readonly entry: string;
  readonly stripsTypes?: boolean | undefined;
}

const precompiled = new Set<string>();

/**
 * Compiles the TypeScript of these programs, once in each thread. A compiler can take longer than
 * the watchdog allows for an event, so this is done before the run.
 */
export function precompilePrograms(programs: readonly ProgramSource[]): void {
  const jobs = programs.flatMap((program) => {
    const { entry, conditions = [] } = program;
    const configPath = findExplicitConfig(program);
    const key = JSON.stringify([entry, configPath, conditions]);
    // A JavaScript entry may still register a loader.
    if (precompiled.has(key) || (program.stripsTypes === true && isTypeScript(entry))) return [];
    precompiled.add(key);
    const files: ModuleFiles = {
      kind: (path) => project.kind(path),
      read: (path) => project.read(path),
      readBytes: (path) => project.readBytes(path),
      realPath: (path) => project.realPath(path),
      found: undefined,
      typescript: project.getTypeScript(configPath),
    };
    return findCompileJobs(files, entry, conditions);
  });
  try {
    AmbientGuard.runUnguarded(() => {
      project.compilations.prepare(jobs);
    });
  } catch {
    // A process reports the error if it loads one of the files.
  }
}

/** Lists the TypeScript files that this thread has compiled, each with its explicit config. */
export function listCompiledFiles(): (readonly [path: string, configPath: string | null])[] {
  return project
    .listTypeScript()
    .flatMap(({ compiled, configPath }) =>
      [...compiled].map((path) => [path, configPath] as const),
    );
}

/** Returns the JavaScript that a process would run for a TypeScript file of the project. */
export function compileFile(path: string, configPath: string | null): string {
  return project.getTypeScript(configPath).transpile(path, project.read(path)).code;
}

function findExplicitConfig({ cwd = '.', env }: SourceSettings): string | null {
  const path = CONFIG_VARIABLES.map((name) => env?.[name]).find(Boolean);
  return path === undefined ? null : resolve(cwd, path);
}

/**
 * The files that a process can load modules from: the project's files on the host, and files
 * written to its simulated disk.
 */
export class ProcessSources implements ModuleFiles {
  readonly typescript: ModuleFiles['typescript'];
  readonly #context: ProcessContext;

  constructor(context: ProcessContext, start: SourceSettings) {
    const config = findExplicitConfig(start);
    this.typescript = project.getTypeScript(config && context.paths.toHost(toPosixPath(config)));
    this.#context = context;
  }

  /**
   * The resolution cache is shared by all processes, so it is used only while this machine has no
   * files of its own.
   */
  get found(): Map<string, string | null> | undefined {
    const { hasCreatedEntries, moduleSources } = this.#context.files.system;
    return hasCreatedEntries || moduleSources.size > 0 ? undefined : project.found;
  }

  /** Follows bind mounts, of which the innermost comes last. */
  #toHostPath(file: string): string {
    const path = toPosixPath(file);
    let found = file;
    for (const [point, source] of this.#context.files.system.moduleSources)
      if (path === point || path.startsWith(`${point}/`))
        found = fromPosixPath(source + path.slice(point.length));
    return found;
  }

  kind(path: string): 'file' | 'folder' | null {
    const kind = AmbientGuard.runUnguarded(() => project.kind(this.#toHostPath(path)));
    if (kind !== null) return kind;
    const written = this.#findWritten(path);
    return written === null ? null : written.kind === 'folder' ? 'folder' : 'file';
  }

  read(path: string): string {
    const onHost = this.#toHostPath(path);
    if (AmbientGuard.runUnguarded(() => project.kind(onHost)) !== null)
      return AmbientGuard.runUnguarded(() => project.read(onHost));
    return decodeLeniently(this.readBytes(path));
  }

  readBytes(path: string): Uint8Array {
    const onHost = this.#toHostPath(path);
    if (AmbientGuard.runUnguarded(() => project.kind(onHost)) !== null)
      return AmbientGuard.runUnguarded(() => project.readBytes(onHost));
    const written = this.#findWritten(path);
    if (written?.kind !== 'file') throw createSystemError('ENOENT', 'open', [path]);
    return written.bytes.read(0, written.bytes.size);
  }

  #findWritten(path: string): Inode | null {
    if (!this.#context.files.system.hasCreatedEntries) return null;
    try {
      return this.#context.files.system.find(toPosixPath(path)).inode ?? null;
    } catch (error) {
      if (error instanceof FileError) return null;
      throw error;
    }
  }

  realPath(path: string): string {
    return AmbientGuard.runUnguarded(() => project.kind(path)) === null
      ? path
      : AmbientGuard.runUnguarded(() => project.realPath(path));
  }
}
