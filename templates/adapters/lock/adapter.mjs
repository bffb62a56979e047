// Replace this import with your own lock or leader election.
import { acquire } from './lease.mjs';

/**
 * Runs once in each client process.
 * @param {import('splitbrain').AdapterContext} context
 * @returns {import('splitbrain').LockClient}
 */
export function client({ servers, timeoutMs }) {
  return {
    async withLock(key, work) {
      const lease = await acquire(servers[0], key, timeoutMs);
      // The suite tries again.
      if (lease === null) return;
      // Leave out `token` if your lock has no fencing tokens.
      await work({ isHeld: () => lease.isValid(), token: lease.token });
      await lease.release();
    },
  };
}
