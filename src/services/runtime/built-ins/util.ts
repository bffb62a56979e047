import hostUtil from 'node:util';

import wildcardMatch from 'wildcard-match';

import { validate, type LibraryModules } from '../../node-internals/index.ts';
import type { ProcessContext } from '../process-context.ts';
import { copyBuiltIn } from './with-overrides.ts';
import { toPlainColumn } from '../modules/source-maps/script-map.ts';

type Work = (this: unknown, ...args: unknown[]) => unknown;

/** Creates the `util` module of one process. */
export function createUtilModule(
  context: ProcessContext,
  process: NodeJS.Process,
  library: LibraryModules,
): object {
  const debuglog = defineDebuglog(process);
  const fromLibrary =
    (name: 'debounce' | 'throttle'): Work =>
    (...args) =>
      (library.loadPart(name) as unknown as Work)(...args);
  /** Node.js holds the resource weakly, so garbage collection could cancel the wait. */
  const resources = new WeakMap<AbortSignal, object[]>();
  return copyBuiltIn('util', hostUtil, {
    debuglog,
    debug: debuglog,
    debounce: fromLibrary('debounce'),
    throttle: fromLibrary('throttle'),
    deprecate: defineDeprecate(context, process),
    styleText: (format: unknown, text: unknown, options?: object): unknown =>
      Reflect.apply(hostUtil.styleText, hostUtil, [
        format,
        text,
        { stream: process.stdout, ...options },
      ]),
    aborted: (signal: AbortSignal, resource: object) => {
      if (signal instanceof AbortSignal)
        resources.set(signal, [...(resources.get(signal) ?? []), resource]);
      return hostUtil.aborted(signal, resource);
    },
    getCallSites: defineGetCallSites(context),
    // It only prints a stack when the process gets SIGINT from a terminal.
    setTraceSigInt: () => undefined,
  });
}

function defineDebuglog(process: NodeJS.Process): unknown {
  return (name: unknown, onReady?: (log: unknown) => void): unknown => {
    const section = String(name);
    const sections = (process.env['NODE_DEBUG'] ?? '').split(',');
    const enabled = wildcardMatch(sections, { separator: false, flags: 'i' })(section);
    const state = { isReady: false };
    const write = (...args: unknown[]): void => {
      if (enabled)
        process.stderr.write(
          `${section.toUpperCase()} ${process.pid}: ${hostUtil.format(...args)}\n`,
        );
    };
    const log = (...args: unknown[]): void => {
      if (!state.isReady) onReady?.(Object.assign(write, { enabled }));
      state.isReady = true;
      write(...args);
    };
    return Object.assign(log, { enabled });
  };
}

/** The host's version warns once for all processes, and not through the process's own `process`. */
function defineDeprecate(context: ProcessContext, process: NodeJS.Process): unknown {
  const warned = new Set<unknown>();
  context.onReuse(() => {
    warned.clear();
  });
  return (work: Work, message: string, code?: string, { modifyPrototype = true } = {}): Work => {
    if (code !== undefined) validate('String', code, 'code');
    function deprecated(this: unknown, ...args: unknown[]): unknown {
      const key = code ?? deprecated;
      if (process.noDeprecation !== true && !warned.has(key)) {
        warned.add(key);
        process.emitWarning(message, 'DeprecationWarning', code, deprecated);
      }
      const target = new.target as Work | undefined;
      return target ? Reflect.construct(work, args, target) : Reflect.apply(work, this, args);
    }
    if (!modifyPrototype) return deprecated;
    Object.setPrototypeOf(deprecated, work);
    if (work.prototype) Reflect.set(deprecated, 'prototype', work.prototype);
    return Object.defineProperty(deprecated, 'length', { value: work.length });
  };
}

/** Shows the paths that the process sees, and no script ids, which depend on earlier runs. */
function defineGetCallSites(context: ProcessContext): unknown {
  return (...args: [frameCount?: number | object, options?: object]): object[] => {
    // The host throws the error for an invalid argument.
    Reflect.apply(hostUtil.getCallSites, hostUtil, args);
    const frameCount = typeof args[0] === 'number' ? args[0] : DEFAULT_FRAMES;
    const names: string[] = [];
    return hostUtil
      .getCallSites(Math.min(frameCount + 1, MAX_FRAMES), { sourceMap: false })
      .slice(1)
      .map((site) => {
        const scriptName = context.paths.toSimulatedText(site.scriptName);
        if (!names.includes(scriptName)) names.push(scriptName);
        const columnNumber = toPlainColumn(site.scriptName, site.lineNumber, site.columnNumber);
        return Object.assign(site, {
          scriptName,
          scriptId: String(names.indexOf(scriptName)),
          columnNumber,
          ...('column' in site && { column: columnNumber }),
        });
      });
  };
}

const DEFAULT_FRAMES = 10;
const MAX_FRAMES = 200;
