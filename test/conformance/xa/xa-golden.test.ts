import { describe, expect, it } from 'vitest';

import {
  getSimulatedResults,
  MARIADB,
  POSTGRES,
  readRecordedResults,
  type RecordedServer,
} from './xa-golden.ts';

describe('the simulated resource manager matches the recordings of real servers', () => {
  it.each<[string, RecordedServer]>([
    ['MariaDB 10.11.19 (XA verbs)', MARIADB],
    ['PostgreSQL 15 (prepared transactions)', POSTGRES],
  ])('%s: 400 random call sequences, and a restart with prepared branches', (_name, server) => {
    const recorded = readRecordedResults(server);
    expect(recorded).toHaveLength(401);
    const ours = getSimulatedResults(server);
    const different = server.sequences().flatMap((calls, index) =>
      calls.flatMap((call, at) => {
        const [mine, theirs] = [ours[index]![at], recorded[index]![at]];
        return mine === theirs
          ? []
          : [
              `sequence ${index}, call ${at} (${JSON.stringify(call)}): ${mine}, the server: ${theirs}`,
            ];
      }),
    );
    expect(different).toEqual([]);
  });
});
