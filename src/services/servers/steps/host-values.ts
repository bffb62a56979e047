import type { NodeHost } from '../../../sim/index.ts';

/** Functions and columns of the installed servers that read the host's clock or randomness. */
const HOST_VALUES = {
  postgres:
    /\b(?:uuid_generate_v1\w*|uuidv[47]|gen_random_bytes|gen_salt|pg_xact_commit_timestamp|pg_last_committed_xact|pg_stat_get_activity|last_(?:auto)?(?:vacuum|analyze)|stats_reset)\b/i,
  mysql: /\b(?:uuid|uuid_short|sys_guid)(?=\s*\(\s*\))|(?<=\bstatus\s+like\s+')uptime/i,
};

/** Adds a note if the SQL names a value that does not follow the seed. */
export function noteHostValue(host: NodeHost, kind: keyof typeof HOST_VALUES, sql: string): void {
  const name = HOST_VALUES[kind].exec(sql)?.[0].toLowerCase();
  if (name === undefined) return;
  host.simulation.limits.note({
    kind: 'host-value',
    message: `${name} on ${host.name} reads the real clock or real randomness, so runs of one seed may differ. Compute the value in the service.`,
  });
}
