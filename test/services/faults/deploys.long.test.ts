import { describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import type { Service } from '../../../src/services/project/service.ts';
import type { ServiceClient } from '../../../src/services/spec/service-options.ts';
import { program, runFaults } from './service-faults.ts';

const DEPLOY = { kind: 'rolling-deploy', target: 'api', grace: '500ms', at: '1s' };

/** Sends a request to two replicas about every 20 ms, and collects the errors. */
async function runReplicas(fault: object, env: Record<string, string>, more: Service = {}) {
  const errors: unknown[] = [];
  const client = async ({ http, wait }: ServiceClient): Promise<void> => {
    await wait('900ms');
    for (let count = 0; count < 30; count += 1) {
      await http.get('api:3000', '/').catch((error: unknown) => errors.push(error));
      await wait('30ms');
    }
  };
  const services = { api: { ...program('api', env), replicas: 2, ...more } };
  const run = await runFaults([fault], { services, client });
  return { ...run, errors, shutdowns: run.report.shutdowns! };
}

describe('a rolling deploy', () => {
  it('replaces one replica at a time, and sends requests to the other', async () => {
    const { errors, shutdowns, report, text } = await runReplicas(DEPLOY, { START_MS: '400' });
    // Only a connection that is being opened at the moment of SIGTERM can fail.
    expect(errors.length).toBeLessThanOrEqual(shutdowns.length);
    expect(shutdowns).toMatchObject([
      { node: 'api1', outcome: 'exited', signalUs: 1_000_000 },
      { node: 'api2', outcome: 'exited' },
    ]);
    expect(shutdowns[1]!.signalUs - shutdowns[0]!.endUs!).toBeGreaterThanOrEqual(400_000);
    expect(report.endUs).toBeLessThan(2_100_000);
    expect(text).toContain('api2 exited after');
  });

  it('kills a process that outlasts the grace period', async () => {
    const { shutdowns, text } = await runReplicas(DEPLOY, { SIGTERM: 'ignore' });
    expect(shutdowns[0]).toMatchObject({ outcome: 'killed', endUs: 1_500_000 });
    expect(text).toContain('api1 was killed');
  });

  it('waits for the ready check', async () => {
    const { shutdowns } = await runReplicas(
      DEPLOY,
      { WARM_MS: '700' },
      { ready: { http: '/health' } },
    );
    expect(shutdowns[1]!.signalUs - shutdowns[0]!.endUs!).toBeGreaterThanOrEqual(700_000);
  });

  it('finishes the current replica when its time is up', async () => {
    const { shutdowns } = await runReplicas({ ...DEPLOY, for: '100ms' }, { SIGTERM: 'ignore' });
    expect(shutdowns).toMatchObject([{ outcome: 'killed', endUs: 1_500_000 }]);
  });
});

it.each([
  [{ grace: '500ms', for: '100ms' }, 'killed', 1_500_000, 1_500_000],
  [{ grace: '500ms', for: '1s' }, 'killed', 1_500_000, 2_000_000],
  [{ grace: '30s', for: '1s' }, 'interrupted', 3_000_000, 3_000_000],
  [{ for: '100ms' }, 'killed', 1_100_000, 1_100_000],
])('stop with %o ends a process that ignores SIGTERM', async (keys, outcome, endUs, restartUs) => {
  const services = { api: program('api', { SIGTERM: 'ignore' }) };
  const { report } = await runFaults([{ kind: 'stop', target: 'api', at: '1s', ...keys }], {
    services,
  });
  expect(report).toMatchObject({ endUs: restartUs, shutdowns: [{ outcome, endUs }] });
});

describe('a full disk', () => {
  it('fails only the operations that need space, until it ends', async () => {
    const client = async ({ http, wait }: ServiceClient): Promise<void> => {
      for (const pause of ['100ms', '1s']) {
        await wait(pause);
        await http.get('api', '/file');
      }
    };
    const fault = { kind: 'full-disk', target: 'api', at: '50ms', for: '500ms' };
    const { log, report } = await runFaults([fault], { services: { api: program('api') }, client });
    expect(log('api')).toEqual(['ran /file', 'append ENOSPC', 'mkdir ENOSPC', 'ran /file']);
    expect(report.effect).toBe(2);
  });

  it.each(['cache', 'random 1'])('rejects a target that may be a server: %s', async (target) => {
    const services = { api: program('api'), cache: redis() };
    await expect(runFaults([{ kind: 'full-disk', target }], { services })).rejects.toThrow(
      'not for cache',
    );
  });
});
