// Replays the recordings of `--requests`, as the generated `setup` will.

import { hasCredentials, mergeSessions, type RecordedApi, type Replay } from '../project/index.ts';
import { toError } from '../../util/index.ts';
import { getAt } from './learn/template.ts';
import { replayFile } from '../lifecycle/replay.ts';
import type { ServiceClient } from '../spec/service-options.ts';

export interface ReplayedRecordings {
  /** The operations of each recording. */
  readonly apis: readonly RecordedApi[];
  /** The files that the generated `setup` must replay. */
  readonly files: readonly string[];
  /** Whether the user's `setup` has a result, which takes precedence. */
  readonly extendsData: boolean;
  readonly warnings: readonly string[];
  /** The error of each recording whose login failed. */
  readonly failures: readonly string[];
}

export function skipReplay(apis: readonly RecordedApi[]): ReplayedRecordings {
  return { apis, files: [], extendsData: false, warnings: [], failures: [] };
}

/** Also returns the result of `setup` with the session and the values of the recordings. */
export async function replayRecordings(
  client: ServiceClient,
  target: string,
  recordings: readonly RecordedApi[],
): Promise<ReplayedRecordings & { readonly data: unknown }> {
  const data = client.data as object | undefined;
  // The user's `setup` calls `replay` itself.
  if (getAt(data, ['recorded']) !== undefined) return { ...skipReplay(recordings), data };
  const replays = new Map<RecordedApi, Replay>();
  const failures: string[] = [];
  for (const api of recordings)
    try {
      replays.set(api, await replayFile(client.http, target, api.file));
    } catch (error) {
      failures.push(toError(error).message);
    }
  const needed = [...replays].filter(
    ([, replay]) => hasCredentials(replay) || Object.keys(replay.recorded).length > 0,
  );
  const session = mergeSessions(needed.map(([, replay]) => replay));
  const added = hasCredentials(session) ? session : { recorded: session.recorded };
  return {
    apis: recordings.map((api) => ({ ...(replays.get(api)?.api ?? api), file: api.file })),
    files: needed.map(([{ file }]) => file),
    extendsData: Object.keys(data ?? {}).length > 0,
    warnings: needed.flatMap(([, { warnings }]) => warnings),
    failures,
    data: needed.length === 0 ? data : { ...added, ...data },
  };
}
