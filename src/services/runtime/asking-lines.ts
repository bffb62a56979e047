import { createHook, executionAsyncResource } from 'node:async_hooks';
import { relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

import { isInternalFile, packagePath } from '../../util/package-paths.ts';

/** Node's own frames and those of packages lie between a socket and who asked for it. */
const STACK_FRAMES = 60;
const PACKAGE = packagePath('./');

/**
 * Which line of people's own files asked for what a process does: the innermost of its stack, or else of the stack on which the tick, the
 * timer or the promise was made that goes on. To know it takes long, so only a run that is told does.
 */
export class AskingLines {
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

  /** `routes/orders.js:12`; null: nobody's own. */
  now(): string | null {
    for (const frame of framesNow()) {
      const line = this.#lineOf(frame);
      if (line !== null) return line;
    }
    return this.#known.get(executionAsyncResource()) ?? null;
  }

  #lineOf(frame: NodeJS.CallSite): string | null {
    const file = frame.getFileName();
    if (file == null || file.startsWith('node:')) return null;
    let text = this.#texts.get(file);
    if (text === undefined) {
      text = ownFile(file.startsWith('file:') ? fileURLToPath(file) : file);
      this.#texts.set(file, text);
    }
    return text === null ? null : `${text}:${frame.getLineNumber() ?? 1}`;
  }
}

/** As people name it; null: it is of a package. */
export function ownFile(path: string): string | null {
  if (isInternalFile(path) || !path.includes(sep)) return null;
  const below = path.startsWith(PACKAGE) ? path.slice(PACKAGE.length) : path;
  if (below.includes(`node_modules${sep}`)) return null;
  const named = relative(process.cwd(), path);
  return (named.startsWith('..') ? path.slice(path.lastIndexOf(sep) + 1) : named).replaceAll(
    sep,
    '/',
  );
}

export function framesNow(): readonly NodeJS.CallSite[] {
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
