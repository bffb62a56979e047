// Replace this import with your coordinator or saga library.
import { Coordinator } from './coordinator.mjs';

/**
 * Runs on each server, and again after each restart. The suite keeps the accounts. If your system
 * has its own, export `server` or `client` instead: see docs/reference/adapters/transactions.md.
 * @param {import('splitbrain').CoordinatorContext} context
 * @returns {import('splitbrain').TransactionCoordinator}
 */
export function coordinator({ directory, participants, timeoutMs }) {
  // 2PC and TCC use prepare, commit and abort. A saga uses apply and compensate.
  const manager = new Coordinator({ directory, resources: participants, retryMs: timeoutMs });
  return {
    // Return true for a commit and false for a rollback. Throw if the outcome is unknown.
    transfer: ({ id, branches }) => manager.run(id, branches),
  };
}
