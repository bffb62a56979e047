import type { ToleratedUse } from '../../../sim/engine/limits.ts';
import { findCaller } from '../caller.ts';
import type { Site } from '../site.ts';

/** Suggested alternatives for the APIs that a simulated process cannot use. */
const ADVICE = {
  'worker_threads.Worker': 'Do the work in the main thread, or run it as a separate service.',
  'child_process.fork': 'Run that file as a separate service.',
  'cluster.fork':
    'Use `replicas` instead, and set NODE_UNIQUE_ID in `env` so that each replica acts as a worker.',
  'dgram.createSocket': 'Only TCP is simulated: use net or http.',
  'dgram.Socket': 'Only TCP is simulated: use net or http.',
} as const;

export type Refused = keyof typeof ADVICE;

/**
 * Records that the process used an unsupported feature, which makes the run inconclusive, and
 * returns the `ERR_NOT_SIMULATED` error to throw. The message names the user's calling line.
 * @param feature The API as the user would search for it: `node:sqlite`.
 * @param advice Full sentences that say what to do instead.
 */
export function rejectFeature(site: Site, feature: string, advice: string): Error {
  const node = site.env.name;
  const message = describeCall(node, feature, advice);
  if (!site.isLeft) site.host.simulation.limits.reject({ node, feature, message });
  return createError(message);
}

/**
 * Reports a process's calls to unsupported APIs. The caller may have a fallback, so a call is not
 * always fatal.
 */
export class Refusals {
  readonly #site: Site;
  /**
   * Packages stay loaded across seeds, so the calls that they made while loading are reported again
   * in each run.
   */
  readonly #packageProbes = new Map<string, ToleratedUse>();
  #startUs: number;

  constructor(site: Site) {
    this.#site = site;
    this.#startUs = site.host.simulation.nowUs;
    site.onMove(() => {
      this.#startUs = site.host.simulation.nowUs;
      for (const use of this.#packageProbes.values()) site.host.simulation.limits.tolerate(use);
    });
  }

  /** Returns a replacement for the API that throws, with or without `new`. */
  replace(api: Refused): () => never {
    const refuse = (): Error => {
      // A package may only be probing for the feature, whereas user code expects the call to work.
      if (findCaller().packageName === null) return rejectFeature(this.#site, api, ADVICE[api]);
      const error = createError(describeCall(this.#site.env.name, api, ADVICE[api]));
      this.#tolerate(api, error.message, error);
      return error;
    };
    return function refused(): never {
      const error = refuse();
      Error.captureStackTrace(error, refused);
      throw error;
    };
  }

  /**
   * Reports an attempt to start another program, which fails with `error` as if it were not
   * installed.
   */
  reportProgram(api: string, program: string, error: Error): void {
    const feature = `child_process.${api}`;
    const advice =
      'The call failed with ENOENT. Run the program as a separate service, or skip the call in simulations.';
    this.#tolerate(
      feature,
      describeCall(this.#site.env.name, `${feature} (${program})`, advice),
      error,
    );
  }

  #tolerate(feature: string, message: string, error: Error): void {
    const { env, host, isLeft } = this.#site;
    if (isLeft) return;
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
  const place = line === null ? '' : ` at ${line}`;
  const through = packageName === null ? '' : ` through the package ${packageName}`;
  return `${node} uses ${feature}${place}${through}, which is not simulated. ${advice}`;
}

function createError(message: string): Error {
  return Object.assign(new Error(message), { code: 'ERR_NOT_SIMULATED' });
}
