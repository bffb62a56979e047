import type { RecoveryContext, Wait } from './protocol.ts';

/** Creates a delay that may occur `times` times in a row. */
export function wait(name: string, us: number, times = 1): Wait {
  return { name, us, times };
}

/** Returns the number of reads that all clients perform after the faults end. */
export function countFinalReads({ clients, keys }: RecoveryContext): number {
  return Math.max(1, clients.length) * Math.max(1, keys);
}

/**
 * Returns how many lease expirations recovery may have to wait for in sequence: one for the leases
 * that the faults left behind, and one more for each read if a response takes longer
 * than `timeoutUs`.
 */
export function countLeaseExpirations(
  context: RecoveryContext,
  hops: number,
  timeoutUs: number,
): number {
  const late = hops * context.messageUs + 2 * context.syncUs > timeoutUs;
  return late ? 1 + countFinalReads(context) : 1;
}
