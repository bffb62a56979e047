import { realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';

import { AmbientGuard } from '../../sim/index.ts';
import { getOrCreate, isError, isInternalFile } from '../../util/index.ts';
import { getPlainColumn, locateFrame } from './modules/source-maps/script-map.ts';
import type { Position } from './modules/source-maps/text-lines.ts';
import { toHostSite } from './paths/call-sites.ts';
import { ProjectPaths } from './paths/project-paths.ts';

type Formatter = (error: Error, sites: NodeJS.CallSite[]) => unknown;

const NODE_STACK_LIMIT = 10;
/** An upper bound on the frames below the engine's call into a service. A command has about 30. */
const MAX_ENGINE_FRAMES = 80;
/** V8 captures async frames only after all synchronous ones, so the limit includes the hidden ones. */
const CAPTURE_LIMIT = 2 * NODE_STACK_LIMIT + MAX_ENGINE_FRAMES;

/** The directory of each service's entry file, by the service's global object. */
const entryDirectories = new WeakMap<object, string>();
const realDirectories = new Map<string, string>();
/** The frames of each error as its service saw them, and as V8 captured them. */
const formatted = new WeakMap<object, { readonly portable: string; readonly full: string }>();

/**
 * Makes `error.stack` the same for a service in every directory and under every command. Services
 * send stacks in responses and store them in queues and files, where their bytes change the run.
 * Frames of splitbrain and Node.js are omitted, and paths are relative to the entry file. Frames of
 * the user's files follow source maps.
 */
export class PortableStacks {
  #hostFormatter: Formatter | undefined;
  #hostLimit = NODE_STACK_LIMIT;
  /** The run's `Error.stackTraceLimit`, which services may change. */
  #limit = CAPTURE_LIMIT;

  readonly #errorClass: ErrorConstructor;

  private constructor(errorClass: ErrorConstructor) {
    this.#errorClass = errorClass;
  }

  /** Under Jest, services and splitbrain run in different contexts, each with its own `Error`. */
  static createForEachContext(): PortableStacks[] {
    return [...new Set([Error, OuterError])].map((errorClass) => new PortableStacks(errorClass));
  }

  /** Enables portable stacks for the process that has this global object. */
  static register(globals: object, entry: string): void {
    entryDirectories.set(
      globals,
      getOrCreate(realDirectories, entry, () => dirname(realPath(entry))),
    );
  }

  /** Restores the full stack of an uncaught error, for the failure report. */
  static restore(error: unknown): void {
    if (!isError(error) || typeof error.stack !== 'string') return;
    const frames = formatted.get(error);
    if (frames === undefined || !error.stack.endsWith(frames.portable)) return;
    formatted.delete(error);
    const header = error.stack.slice(0, error.stack.length - frames.portable.length);
    Reflect.set(error, 'stack', header + frames.full);
  }

  enter(): void {
    const current: Formatter | undefined = Reflect.get(this.#errorClass, 'prepareStackTrace');
    if (current === this.#format) return;
    this.#hostFormatter = current;
    this.#hostLimit = this.#errorClass.stackTraceLimit;
    this.#errorClass.prepareStackTrace = this.#format;
    this.#errorClass.stackTraceLimit = this.#limit;
  }

  leave(): void {
    Reflect.set(this.#errorClass, 'prepareStackTrace', this.#hostFormatter);
    this.#limit = this.#errorClass.stackTraceLimit;
    this.#errorClass.stackTraceLimit = this.#hostLimit;
  }

  readonly #format: Formatter = (error, given) => {
    const sites = given.map(toHostSite);
    const { programGlobals } = AmbientGuard;
    const directory = programGlobals === null ? undefined : entryDirectories.get(programGlobals);
    if (directory === undefined) {
      // The host's formatter would apply its own maps, which do not fit a simulated script.
      const formatter = sites.some((site) => locateFrame(site) !== null)
        ? undefined
        : (this.#hostFormatter ?? findOuterFormatter(this.#errorClass));
      return (
        formatter?.(error, sites) ?? formatHeader(error) + formatFrames(sites.map(formatFullSite))
      );
    }
    // Some packages find their own file by parsing `new Error().stack`, so an error without a
    // message keeps its absolute paths.
    const base = error.message ? directory : null;
    const [calling, awaiting] = dropEngineSites(sites, this.#errorClass.stackTraceLimit);
    const full = formatFrames([...calling, ...awaiting].map(formatFullSite));
    const shown = [...keepServiceSites(calling), ...keepServiceSites(awaiting)];
    if (this.#errorClass.stackTraceLimit === CAPTURE_LIMIT) shown.splice(NODE_STACK_LIMIT);
    const portable = formatFrames(shown.map((site) => formatSite(site, base)));
    formatted.set(error, { portable, full });
    return formatHeader(error) + portable;
  };
}

const OuterError = runInThisContext('Error') as ErrorConstructor;

/** Jest runs tests in a `vm` context, and applies its source maps in the main one. */
function findOuterFormatter(errorClass: ErrorConstructor): Formatter | undefined {
  return OuterError === errorClass ? undefined : Reflect.get(OuterError, 'prepareStackTrace');
}

function realPath(file: string): string {
  try {
    return AmbientGuard.runUnguarded(() => realpathSync(file));
  } catch {
    return file; // The module loader reports a missing entry file.
  }
}

/** Node.js adds the code to the header of its own errors, as their `toString` does. */
function formatHeader(error: NodeJS.ErrnoException): string {
  const { name, code, message } = error;
  const hasCode = typeof code === 'string' && code.startsWith('ERR_') && /^\w+$/.test(name);
  const withCode = hasCode ? `${name} [${code}]: ${message}` : null;
  return withCode !== null && String(error) === withCode
    ? withCode
    : Error.prototype.toString.call(error);
}

function formatFrames(frames: readonly { toString(): string }[]): string {
  return frames.map((frame) => `\n    at ${frame.toString()}`).join('');
}

/**
 * Returns the frames above the engine's call into the service, and the async frames. The number of
 * the engine's frames depends on the command, so an async frame must fit the limit under all of them.
 */
function dropEngineSites(
  sites: NodeJS.CallSite[],
  limit: number,
): [NodeJS.CallSite[], NodeJS.CallSite[]] {
  const end = sites.findIndex((site) => site.getFunctionName() === 'withProgramGlobals');
  if (end < 0) return [sites, []];
  const room = Math.max(0, limit - MAX_ENGINE_FRAMES - end);
  return [sites.slice(0, end), sites.filter((site) => site.isAsync()).slice(0, room)];
}

/** The frames of the service and its packages. */
function keepServiceSites(sites: readonly NodeJS.CallSite[]): NodeJS.CallSite[] {
  const last = sites.findLastIndex((site) => isServiceFile(getFilePath(site)));
  // Built-in functions such as `JSON.parse` have no file.
  return sites.slice(0, last + 1).filter((site) => {
    const file = getFilePath(site);
    return file === null || isServiceFile(file);
  });
}

function getFilePath(site: NodeJS.CallSite): string | null {
  const name = (site.getFileName() as string | null | undefined) ?? null;
  return name?.startsWith('file:///') === true ? fileURLToPath(name) : name;
}

function isServiceFile(file: string | null): boolean {
  return file !== null && isAbsolute(file) && !isInternalFile(file);
}

/** Formats a frame with the absolute path of its source. */
function formatFullSite(site: NodeJS.CallSite): string {
  const source = locateFrame(site);
  if (source === null) return formatAt(site, site.getFileName());
  return formatAt(
    site,
    source.file === getFilePath(site) ? site.getFileName() : source.file,
    source,
  );
}

/** Makes paths relative to `base`, or leaves them absolute if `base` is null. */
function formatSite(site: NodeJS.CallSite, base: string | null): string {
  const ownFile = getFilePath(site);
  const source = locateFrame(site);
  // The origin of evaluated code also contains a path.
  if (ownFile === null) return formatAt(site, null).replace(/eval at .*, (?=<anonymous>)/, '');
  const paths = ProjectPaths.active;
  if (base === null)
    return formatAt(
      site,
      paths.fromHost(site.getFileName()!),
      source?.file === ownFile ? source : null,
    );
  const file = source?.file ?? ownFile;
  // The location of a package depends on the package manager.
  const packageAt = file.lastIndexOf(`${sep}node_modules${sep}`);
  let path = packageAt < 0 ? paths.relative(base, file) : file.slice(packageAt + 1);
  if (source?.isPinned === true && packageAt < 0) path = basename(file);
  return formatAt(site, path.replaceAll(sep, '/'), source);
}

/** Formats a frame as V8 does, with another file name and optionally another position. */
function formatAt(
  site: NodeJS.CallSite,
  file: string | null | undefined,
  position: Position | null = null,
): string {
  const text = (site as { toString(): string }).toString();
  if (file == null) return text;
  const own = `:${site.getLineNumber()}:${site.getColumnNumber()}`;
  const shown = (site.getScriptNameOrSourceURL() ?? file) + own;
  const suffix =
    position === null
      ? `:${site.getLineNumber()}:${getPlainColumn(site)}`
      : `:${position.line + 1}:${position.column + 1}`;
  return text.replace(shown, () => file + suffix);
}
