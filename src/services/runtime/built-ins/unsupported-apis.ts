import type { ToleratedUse } from '../../../sim/index.ts';
import { findCaller } from '../caller.ts';
import type { ProcessContext } from '../process-context.ts';

/** Suggested alternatives for the APIs that a simulated process cannot use. */
const ADVICE = {
  'worker_threads.Worker with stdin or a data: URL':
    'Start the worker from a file, and send its input with postMessage.',
  'dgram.createSocket': 'Only TCP is simulated: use net or http.',
  'dgram.Socket': 'Only TCP is simulated: use net or http.',
} as const;

export type UnsupportedApi = keyof typeof ADVICE;

/**
 * Records that the process used an unsupported feature, which makes the run inconclusive, and
 * returns the `ERR_NOT_SIMULATED` error to throw. The message names the user's calling line.
 * @param feature The API as the user would search for it: `node:sqlite`.
 * @param advice Full sentences that say what to do instead.
 */
export function rejectFeature(context: ProcessContext, feature: string, advice: string): Error {
  const node = context.env.name;
  const message = describeCall(node, feature, advice);
  if (!context.hasEnded) context.host.simulation.limits.reject({ node, feature, message });
  return createError(message);
}

/** Yarn's Plug'n'Play installs packages outside `node_modules`, where the loader cannot find them. */
export function rejectPlugAndPlay(context: ProcessContext, packageName: string): void {
  if (process.versions['pnp'] === undefined) return;
  const advice = `To load ${packageName}, run \`yarn config set nodeLinker node-modules && yarn install\`.`;
  throw rejectFeature(context, "Yarn Plug'n'Play", advice);
}

/**
 * Reports a process's calls to unsupported APIs. The caller may have a fallback, so a call is not
 * always fatal.
 */
export class UnsupportedApis {
  readonly #context: ProcessContext;
  /**
   * Packages stay loaded across seeds, so the calls that they made while loading are reported again
   * in each run.
   */
  readonly #packageProbes = new Map<string, ToleratedUse>();
  #startUs: number;

  constructor(context: ProcessContext) {
    this.#context = context;
    this.#startUs = context.host.simulation.nowUs;
    context.onReuse(() => {
      this.#startUs = context.host.simulation.nowUs;
      for (const use of this.#packageProbes.values()) context.host.simulation.limits.tolerate(use);
    });
  }

  /** Returns a replacement for the API that throws, with or without `new`. */
  replace(api: UnsupportedApi): () => never {
    const reportCall = (): Error => {
      // A package may only be probing for the feature, whereas user code expects the call to work.
      if (findCaller().packageName === null) return rejectFeature(this.#context, api, ADVICE[api]);
      const error = createError(describeCall(this.#context.env.name, api, ADVICE[api]));
      this.#tolerate(api, error.message, error);
      return error;
    };
    return function unsupported(): never {
      const error = reportCall();
      Error.captureStackTrace(error, unsupported);
      throw error;
    };
  }

  /**
   * Reports an attempt to start another program, which fails with `error` as if it were not
   * installed.
   */
  reportProgram(api: string, program: string, error: Error): void {
    // The loaders of native add-ons use it to try `getconf` and `ldd`, and work without them.
    if (findCaller().packageName === 'detect-libc') return;
    const feature = `child_process.${api}`;
    const advice =
      'The call failed with ENOENT. Run the program as a separate service, or skip the call in simulations.';
    this.#tolerate(
      feature,
      describeCall(this.#context.env.name, `${feature} (${program})`, advice),
      error,
    );
  }

  #tolerate(feature: string, message: string, error: Error): void {
    const { env, host, hasEnded } = this.#context;
    if (hasEnded) return;
    const isProbe = host.simulation.nowUs === this.#startUs;
    const use = {
      node: env.name,
      feature,
      message,
      ...(isProbe ? { probeError: error.message } : {}),
    };
    if (isProbe && findCaller().packageName !== null) this.#packageProbes.set(message, use);
    host.simulation.limits.tolerate(use);
  }
}

function describeCall(node: string, feature: string, advice: string): string {
  const { line, packageName } = findCaller();
  const location = line === null ? '' : ` at ${line}`;
  const through = packageName === null ? '' : ` through the package ${packageName}`;
  return `${node} uses ${feature}${location}${through}, which is not simulated. ${advice}`;
}

function createError(message: string): Error {
  return Object.assign(new Error(message), { code: 'ERR_NOT_SIMULATED' });
}
