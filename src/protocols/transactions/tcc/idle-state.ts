import type { IdleState } from '../../kit/protocol.ts';
import type { TccConfig } from './config.ts';
import { TccCoordinator } from './coordinator.ts';
import { CLEAN_EVERY_US, Service } from './service.ts';

/** Waiting for a longer retention would cost more events than the run itself. */
const MAX_AWAITED_RETENTION_US = 120_000_000;

export const idleState: IdleState<TccConfig> = {
  // A late Cancel can write a deleted row once more.
  retentionUs: ({ fenceRetentionUs }) =>
    fenceRetentionUs > MAX_AWAITED_RETENTION_US ? 0 : 2 * (fenceRetentionUs + CLEAN_EVERY_US),
  listTables(program, { fenceRetentionUs }, { clients }) {
    if (program instanceof TccCoordinator) return program.listTables(clients.length);
    const tables = program instanceof Service ? program.listTables() : [];
    if (fenceRetentionUs <= MAX_AWAITED_RETENTION_US) return tables;
    const keptBecause = 'they reject a late Try until fenceRetention has passed';
    return tables.map((table) => ({ ...table, keptBecause }));
  },
};
