import { it } from 'vitest';

import type { RealCluster } from './real-cluster.ts';
import type { ReplicationCase } from './replication-case.ts';

interface RealServers {
  readonly areInstalled: () => boolean;
  /** The message that says what to install. */
  readonly missing: string;
  readonly createCluster: (testCase: ReplicationCase) => RealCluster;
}

/**
 * Defines one test per case, each with its own servers. They run concurrently, because they mostly
 * wait.
 */
export function testOnRealServers(cases: readonly ReplicationCase[], servers: RealServers): void {
  for (const testCase of cases)
    it.concurrent(`real ${testCase.system}: ${testCase.title}`, async ({ expect }) => {
      if (!servers.areInstalled()) throw new Error(servers.missing);
      const cluster = servers.createCluster(testCase);
      try {
        await cluster.start();
        expect(await testCase.run(cluster)).toEqual(testCase.expected);
      } finally {
        await cluster.end();
      }
    });
}
