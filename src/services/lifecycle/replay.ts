import { resolve } from 'node:path';

import { ProjectError } from '../project/files/index.ts';
import { mergeSessions, readSession, replaySession, type Replay } from '../project/index.ts';
import type { HttpClient } from '../runtime/index.ts';
import { AmbientGuard, takeFingerprint, type Simulation } from '../../sim/index.ts';
import { describeValue, getOrCreate, isRecord } from '../../util/index.ts';
import type { ReplayOptions, SetupContext } from '../spec/service-options.ts';

/** By the path and the fingerprint of the file. Each run replays the same recordings. */
const sessions = new Map<string, ReturnType<typeof readSession>>();

/** Creates the `replay` of a client's context. */
export function createReplay(http: HttpClient, simulation: Simulation): SetupContext['replay'] {
  return async (service, file, options = {}) => {
    const files = [file].flat();
    if (files.length === 0 || [service, ...files].some((one) => typeof one !== 'string'))
      throw new TypeError(
        "replay: expected a service and a file, as in replay('api', 'session.har')",
      );
    if (!isRecord(options) || Object.keys(options).some((key) => key !== 'until'))
      throw new TypeError(`replay: the only option is \`until\`, got ${describeValue(options)}`);
    const replays: Replay[] = [];
    for (const one of files) replays.push(await replayFile(http, service, one, options));
    for (const message of replays.flatMap(({ warnings }) => warnings))
      simulation.limits.note({ kind: 'replay', message });
    return mergeSessions(replays);
  };
}

/** @throws Error if the file cannot be read, or if its login fails. */
export function replayFile(
  http: HttpClient,
  service: string,
  file: string,
  { until }: ReplayOptions = {},
): Promise<Replay> {
  const session = AmbientGuard.runUnguarded(() => {
    const path = resolve(file);
    try {
      return getOrCreate(sessions, `${path} ${takeFingerprint('content', path)}`, () =>
        readSession(path),
      );
    } catch (error) {
      if (!(error instanceof ProjectError)) throw error;
      throw new Error(`${error.problem}. ${error.fix}`, { cause: error });
    }
  });
  return replaySession(
    session,
    (method, url, body, headers) => http[method](service, url, body, { headers }),
    until,
  );
}
