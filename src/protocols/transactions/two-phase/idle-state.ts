import type { IdleState } from '../../kit/protocol.ts';
import type { CommitConfig } from './config.ts';
import { Coordinator } from './coordinator.ts';
import { Participant } from './participant.ts';

/** The recovery scan carries the last watermarks, and lossy links may drop many scans in a row. */
const MAX_SCANS = 20;

export const idleState: IdleState<CommitConfig> = {
  retentionUs: ({ txTimeoutUs, recoveryPeriodUs }) => txTimeoutUs + MAX_SCANS * recoveryPeriodUs,
  listTables(program, { recoveryPeriodUs }, { clients }) {
    if (program instanceof Coordinator) return program.listTables(clients.length);
    if (!(program instanceof Participant)) return [];
    const keptBecause = 'without a recovery scan, only the next transaction brings a watermark';
    const history = program
      .listHistoryTables(clients.length)
      .map((table) => (recoveryPeriodUs > 0 ? table : { ...table, keptBecause }));
    return [...program.listOpenTables(), ...history];
  },
};
