import { LOAD, primary, replica, SAVE, serve } from './profiles.js';

// The fix: a cookie holds the WAL position after the user's last write, and only a replica that has
// replayed it may respond. Other users can still read old data. The fix also does not bring back an
// asynchronous commit that a failover lost: that takes synchronous replication.
serve({
  async save(id, version, response) {
    // Both statements use one connection, so that they reach the same server.
    const lsn = await withConnection(primary, async (connection) => {
      await connection.query(SAVE, [id, version]);
      return (await connection.query('select pg_current_wal_lsn() as lsn')).rows[0].lsn;
    });
    response.setHeader('set-cookie', `lsn=${lsn}; Path=/`);
  },
  async load(id, request) {
    const lsn = /lsn=([^;]+)/.exec(request.headers.cookie)?.[1] ?? '0/0';
    // After a failover, either pool may still be connected to a server that has changed its role.
    for (const pool of [replica, primary]) {
      const result = await withConnection(pool, async (connection) => {
        const { rows } = await connection.query(
          'select not pg_is_in_recovery() or pg_last_wal_replay_lsn() >= $1 as current',
          [lsn],
        );
        return rows[0].current ? connection.query(LOAD, [id]) : null;
      });
      if (result !== null) return result.rows[0];
    }
    throw new Error('no server has the last write');
  },
});

/** Discards the connection after an error, such as 25006 from a primary that became read-only. */
async function withConnection(pool, use) {
  const connection = await pool.connect();
  try {
    const result = await use(connection);
    connection.release();
    return result;
  } catch (error) {
    connection.release(error);
    throw error;
  }
}
