import { it } from 'vitest';

import { IS_COMPARING } from '../mode.ts';
import type { RealCopies } from './real-copies.ts';
import type { Story } from './story.ts';

interface RealServers {
  readonly areInstalled: () => boolean;
  /** The message that says what to install. */
  readonly missing: string;
  /**
   * Whether to fail instead of skipping if the servers are missing. Defaults to whether
   * `CONFORMANCE` is set.
   */
  readonly isRequired?: boolean;
  readonly serversOf: (story: Story) => RealCopies;
}

/**
 * Defines one test per case, each with its own servers. They run concurrently, because they mostly
 * wait.
 */
export function tellOnRealServers(stories: readonly Story[], servers: RealServers): void {
  for (const story of stories)
    it.concurrent(`real ${story.system}: ${story.title}`, async ({ expect, skip }) => {
      if (!servers.areInstalled()) {
        if (servers.isRequired ?? IS_COMPARING) throw new Error(servers.missing);
        skip(servers.missing);
      }
      const copies = servers.serversOf(story);
      try {
        await copies.start();
        expect(await story.tell(copies)).toEqual(story.facts);
      } finally {
        await copies.end();
      }
    });
}
