import { createHook, executionAsyncResource } from 'node:async_hooks';
import { relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

import { isInternalFile, packagePath } from '../../util/package-paths.ts';
import { locateFrame } from './modules/source-maps/script-map.ts';

/**
 * The limit is high because many Node.js and package frames can lie between a socket call and the
 * user's code.
 */
const STACK_FRAMES = 60;
const PACKAGE = packagePath('./');

/**
 * Attributes a process's I/O to the user's source line: the innermost user frame on the current
 * stack, or else on the stack that created the current tick, timer or promise. Capturing stacks is
 * slow, so this is enabled only for runs that are reported.
 */
export class CallSiteTracker {
  readonly #known = new WeakMap<object, string>();
  readonly #texts = new Map<string, string | null>();
  readonly #hook = createHook({
    init: (_id, _type, _trigger, resource) => {
      const line = this.now();
      if (line !== null) this.#known.set(resource, line);
    },
  });

  enter(): void {
    this.#hook.enable();
  }

  leave(): void {
    this.#hook.disable();
  }

  /** Returns a location such as `routes/orders.js:12`, or null if no user code is involved. */
  now(): string | null {
    for (const frame of captureFrames()) {
      const line = this.#formatFrame(frame);
      if (line !== null) return line;
    }
    return this.#known.get(executionAsyncResource()) ?? null;
  }

  #formatFrame(frame: NodeJS.CallSite): string | null {
    const place = findPlace(frame);
    if (place === null) return null;
    let text = this.#texts.get(place.file);
    if (text === undefined) {
      text = formatUserFile(place.file);
      this.#texts.set(place.file, text);
    }
    return text === null ? null : `${text}:${place.line}`;
  }
}

/** Returns the source file and line of a frame, or null for a frame of Node.js, V8 or WebAssembly. */
export function findPlace(
  frame: NodeJS.CallSite,
): { readonly file: string; readonly line: number } | null {
  const source = locateFrame(frame);
  if (source !== null) return { file: source.file, line: source.line + 1 };
  const name = frame.getFileName();
  if (name == null || name.startsWith('node:') || name.startsWith('wasm:')) return null;
  return { file: toPath(name), line: frame.getLineNumber() ?? 1 };
}

/** Converting a URL is slow, and every asynchronous resource has dozens of frames. */
const pathsByUrl = new Map<string, string>();

function toPath(name: string): string {
  if (!name.startsWith('file:')) return name;
  if (!pathsByUrl.has(name)) pathsByUrl.set(name, fileURLToPath(name));
  return pathsByUrl.get(name)!;
}

/** Returns the display path of a user's file, or null for a file of a package or of splitbrain. */
export function formatUserFile(path: string): string | null {
  if (isInternalFile(path) || !path.includes(sep)) return null;
  const below = path.startsWith(PACKAGE) ? path.slice(PACKAGE.length) : path;
  if (below.includes(`node_modules${sep}`)) return null;
  const named = relative(process.cwd(), path);
  return (named.startsWith('..') ? path.slice(path.lastIndexOf(sep) + 1) : named).replaceAll(
    sep,
    '/',
  );
}

export function captureFrames(): readonly NodeJS.CallSite[] {
  const { stackTraceLimit } = Error;
  const prepare: unknown = Reflect.get(Error, 'prepareStackTrace');
  let frames: readonly NodeJS.CallSite[] = [];
  Error.stackTraceLimit = STACK_FRAMES;
  Error.prepareStackTrace = (_, sites) => {
    frames = sites;
    return '';
  };
  Reflect.get(new Error(), 'stack');
  Error.stackTraceLimit = stackTraceLimit;
  Reflect.set(Error, 'prepareStackTrace', prepare);
  return frames;
}
