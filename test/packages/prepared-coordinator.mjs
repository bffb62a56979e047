// Two-phase commit with presumed abort. The table `decision` is the coordinator's log.
import pg from 'pg';

export function client({ timeoutMs }) {
  const pool = new pg.Pool({
    host: 'db',
    user: 'postgres',
    connectionTimeoutMillis: timeoutMs,
    query_timeout: 2 * timeoutMs,
    lock_timeout: timeoutMs / 2,
  }).on('error', () => {});
  /** The first decision wins. */
  const decide = async (id, verb) => {
    const sql = `INSERT INTO decision VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET id = $1 RETURNING verb`;
    return (await pool.query(sql, [id, verb])).rows[0].verb;
  };
  const recover = async () => {
    const sql = `SELECT gid FROM pg_prepared_xacts WHERE prepared < now() - interval '${timeoutMs} ms'`;
    for (const { gid } of (await pool.query(sql)).rows)
      await pool.query(`${await decide(gid.split('/')[0], 'ROLLBACK')} PREPARED '${gid}'`);
  };
  if (process.env.RECOVERS !== 'no') setInterval(() => recover().catch(() => {}), timeoutMs);
  return {
    async transfer({ id, branches }) {
      for (const { account, delta } of branches)
        await pool.query(
          `BEGIN; UPDATE account SET balance = balance + ${delta} WHERE id = '${account}'; PREPARE TRANSACTION '${id}/${account}'`,
        );
      const verb = await decide(id, 'COMMIT');
      for (const { account } of branches) await pool.query(`${verb} PREPARED '${id}/${account}'`);
      return verb === 'COMMIT';
    },
    audit: async () =>
      Object.fromEntries(
        (await pool.query('TABLE account')).rows.map(({ id, balance }) => [id, balance]),
      ),
    listOpen: async () => (await pool.query('TABLE pg_prepared_xacts')).rows.map(({ gid }) => gid),
  };
}
