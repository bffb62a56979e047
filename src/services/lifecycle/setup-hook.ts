import type { Simulation } from '../../sim/index.ts';
import { describeValue } from '../../util/index.ts';
import type { ServiceOptions, SetupContext } from '../spec/service-options.ts';
import type { ServiceOrigin } from '../project/index.ts';
import { CallingModule, getPlace, readLines } from './origin.ts';
import { completeSetup } from './setup-data.ts';

const COMMENTS = /(?<=^|\s)(?:\/\*[^]*?\*\/|\/\/.*)/gm;
/** @standard The exports of ECMAScript and CommonJS */
const SETUP_EXPORT = new RegExp(
  [
    /\bexport\s+(?:async\s+)?(?:function|const|let|var)\s+setup\b/,
    /\bexport\s*\{[^}]*\bsetup\s*[,}]/,
    /\bexports\.setup\s*=/,
    /\bmodule\.exports\s*=\s*\{(?:[^{}]*[\s,])?setup\s*[,:(}]/,
    // A key of a longer object, at the indentation of the first key.
    /\bmodule\.exports\s*=\s*\{\s*\n([ \t]+)\S(?:(?!\n\})[^])*?\n\1(?:async )?setup\s*[,:(]/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

/** The `setup` function of a simulation. */
export interface SetupHook {
  readonly origin: ServiceOrigin;
  /** Null if the clients file at `origin` exports it. */
  readonly setup: NonNullable<ServiceOptions['setup']> | null;
}

/** @throws TypeError if `setup` is not a function, or is defined twice. */
export function findSetupHook(
  { setup }: ServiceOptions,
  clientFile: string | null,
): SetupHook | null {
  const exported = clientFile === null ? null : findSetupExport(clientFile);
  if (setup === undefined) return exported && { origin: exported, setup: null };
  if (typeof setup !== 'function')
    throw new TypeError(`setup: expected a function, got ${describeValue(setup)}`);
  if (exported !== null)
    throw new TypeError(
      `setup: ${getPlace(exported).file}:${exported.line} also exports \`setup\`: remove one of them`,
    );
  return { origin: new CallingModule().locateKey('setup'), setup };
}

/** Runs in a client process. `open` loads a file in it. */
export async function runSetupHook(
  hook: SetupHook,
  simulation: Simulation,
  context: SetupContext,
  open: (file: string) => unknown,
): Promise<void> {
  const setup = hook.setup ?? ((await open(hook.origin.file)) as ServiceOptions).setup;
  if (typeof setup !== 'function')
    throw new TypeError(`the export \`setup\` must be a function, got ${describeValue(setup)}`);
  completeSetup(simulation, await setup(context));
}

/**
 * Returns the place where a clients file exports `setup`, or null if it does not. It reads the
 * text, because the file is loaded only inside a run, whose phases depend on the result.
 */
export function findSetupExport(file: string): ServiceOrigin | null {
  const line = findSetupLine(readLines(file).join('\n'));
  return line === undefined ? null : { file, line };
}

export function findSetupLine(text: string): number | undefined {
  const code = text.replaceAll(COMMENTS, (comment) => comment.replaceAll(/.+/g, ''));
  const match = SETUP_EXPORT.exec(code);
  return match === null
    ? undefined
    : code.slice(0, match.index + match[0].length).split('\n').length;
}
