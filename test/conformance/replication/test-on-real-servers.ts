import { it } from 'vitest';

import { IS_COMPARING } from '../mode.ts';
import type { RealCluster } from './real-cluster.ts';
import type { ReplicationCase } from './replication-case.ts';
import { sample } from '../../support/sample.ts';

interface RealServers {
  readonly areInstalled: () => boolean;
  /** The message that says what to install. */
  readonly missing: string;
  /**
   * Whether to fail instead of skipping if the servers are missing. Defaults to whether
   * `CONFORMANCE` is set.
   */
  readonly isRequired?: boolean;
  readonly createCluster: (testCase: ReplicationCase) => RealCluster;
}

/**
 * Defines one test per case, each with its own servers. They run concurrently, because they mostly
 * wait.
 */
export function testOnRealServers(cases: readonly ReplicationCase[], servers: RealServers): void {
  for (const testCase of sample(cases))
    it.concurrent(`real ${testCase.system}: ${testCase.title}`, async ({ expect, skip }) => {
      if (!servers.areInstalled()) {
        if (servers.isRequired ?? IS_COMPARING) throw new Error(servers.missing);
        skip(servers.missing);
      }
      const cluster = servers.createCluster(testCase);
      try {
        await cluster.start();
        expect(await testCase.run(cluster)).toEqual(testCase.expected);
      } finally {
        await cluster.end();
      }
    });
}
