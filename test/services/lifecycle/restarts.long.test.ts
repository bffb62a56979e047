import { describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { NO_EXCEPTIONS } from '../../../src/scenario/model/property-names.ts';
import { SERVICE_RECOVERS } from '../../../src/scenario/model/property-names.ts';
import { summarizeServices } from '../../../src/services/checks/service-summary.ts';
import type { RestartPolicy } from '../../../src/services/project/service.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { app, callApi, listProblems, PROGRAMS, run } from './support.ts';

const listNotes = ({ notes }: RunResult): string => notes.map(({ message }) => message).join('\n');

/** Kills the server that `api` is connected to, from 1 s until the end of the fault phase. */
function runOutage(restart: RestartPolicy, env = {}, duration = '3s'): Promise<RunResult> {
  return run({
    services: { cache: redis(), api: app({ restart }, { NEEDS: 'cache:6379', ...env }) },
    faults: [{ at: '1s', kind: 'kill', target: 'cache' }],
    client: callApi,
    duration,
  });
}

function runRequest(path: string, restart: RestartPolicy): Promise<RunResult> {
  return run({
    services: { api: app({ restart }) },
    async client(context) {
      await callApi(context);
      await context.http.get('api', path).catch(() => null);
    },
  });
}

describe('a restart policy', () => {
  it('restarts a service until its dependency is up', async () => {
    const api = app({ restart: 'on-failure' }, { NEEDS: 'config:3000' });
    const result = await run({
      services: { api, config: app({}, { LISTEN_MS: '500' }) },
      client: callApi,
    });
    expect(listProblems(result)).toEqual({});
    expect(listNotes(result)).toContain('ECONNREFUSED');
  });

  it('doubles the delay, and tolerates crashes during an outage', async () => {
    const result = await runOutage('always');
    expect(listProblems(result)).toEqual({});
    const times = summarizeServices(result.world.simulation)!.exits.map(({ atUs }) => atUs);
    const gaps = times.slice(1, 5).map((atUs, index) => Math.floor((atUs - times[index]!) / 1e5));
    expect(gaps).toEqual([1, 2, 4, 8]);
  });

  it('recovers after an outage whose backoff exceeds the liveness bound', async () => {
    expect(listProblems(await runOutage('unless-stopped', {}, '30s'))).toEqual({});
  });

  it('does not hide a programming error during an outage', async () => {
    expect(listProblems(await runOutage('always', { ON_LOSS: 'bug' }))).toHaveProperty([
      NO_EXCEPTIONS,
    ]);
  });

  it('does not hide an exception without an outage', async () => {
    expect(listProblems(await runRequest('/throw', 'always'))[NO_EXCEPTIONS]).toContain(
      'bad order',
    );
  });

  it('fails when no attempt is left', async () => {
    expect(listProblems(await runOutage('on-failure:2'))).toHaveProperty([NO_EXCEPTIONS]);
  });

  it.each([
    ['always', '200', 'crash loop'],
    ['always', '4000', 'crash loop'],
    ['on-failure:1', '200', 'no attempt left'],
  ] as const)('reports a service that keeps failing (%s, %s ms)', async (restart, ms, text) => {
    const result = await run({
      services: { api: app({ restart }, { FAIL_MS: ms }) },
      faults: [{ at: '500ms', kind: 'kill', target: 'api', for: '100ms' }],
      duration: ms === '200' ? '1s' : '5s',
    });
    expect(listProblems(result)[SERVICE_RECOVERS]).toContain(text);
    expect(result.notes).toEqual([]);
  });

  it('notes an exit that it recovers from', async () => {
    const result = await runRequest('/exit', 'on-failure');
    expect(listProblems(result)).toEqual({ coverage: expect.stringContaining('GET /exit') });
    expect(listNotes(result)).toContain('code 3');
  });
});

it('reports an exit without a policy once', async () => {
  const result = await runRequest('/exit', 'no');
  expect(listProblems(result)[SERVICE_RECOVERS]).toContain('code 3');
  expect(result.notes).toEqual([]);
});

it('names the exit of a service in the error of its client', async () => {
  const api = { entry: `${PROGRAMS}job.cjs`, env: { EXIT: '2' } };
  const result = await run({ services: { api }, client: callApi });
  expect(listProblems(result)[NO_EXCEPTIONS]).toContain('code 2');
  expect(result.notes).toEqual([]);
});
