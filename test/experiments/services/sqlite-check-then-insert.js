// Polls on the asynchronous SQLite driver. The bug: a voter can vote again before the first vote
// is stored.
import { promisify } from 'node:util';

import { requirePackage } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const { Database } = requirePackage('sqlite3');
const db = new Database('polls.db');
const query = promisify(db.all).bind(db);

await query('pragma journal_mode = wal');
await query(`create table if not exists votes (
  id integer primary key, poll text, voter text, choice text, cast_at text default current_timestamp
)`);
await query(`create ${IS_BUGGY ? '' : 'unique'} index if not exists voters on votes (poll, voter)`);

const REPEATED = [409, { error: 'you have already voted' }];

serve({
  async 'POST /polls/:poll/votes'({ params: { poll }, body: { voter, choice } }) {
    const earlier = await query('select id from votes where poll = ? and voter = ?', [poll, voter]);
    if (earlier.length > 0) return REPEATED;
    const [vote] = await query(
      'insert into votes (poll, voter, choice) values (?, ?, ?) on conflict do nothing returning *',
      [poll, voter, choice],
    );
    return vote ? [201, vote] : REPEATED;
  },
  async 'GET /polls/:poll'({ params: { poll } }) {
    const sql = 'select choice, count(*) as votes from votes where poll = ? group by 1 order by 1';
    return [200, await query(sql, [poll])];
  },
});
