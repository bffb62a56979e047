import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { measureEtcdTiming } from './etcd-timing.ts';
import { RealEtcd } from './real-etcd.ts';
import { IS_RECORDING } from '../mode.ts';
import { expectTimes, GOLDEN, recorded } from './expected-timing.ts';

it('a real etcd server has the same lease timing', async () => {
  const server = new RealEtcd(19_043);
  try {
    await server.start();
    const real = await measureEtcdTiming(server);
    if (IS_RECORDING) writeFileSync(GOLDEN, `${JSON.stringify(real, null, 2)}\n`);
    expectTimes(real);
    const { leastTtlMs, keepAliveOfUnknown, revoked } = recorded;
    expect(real).toMatchObject({ leastTtlMs, keepAliveOfUnknown, revoked });
  } finally {
    await server.stop();
  }
});
