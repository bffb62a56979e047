// Short links with random codes. Only the holder of a link's secret token can delete it.
import { createHash, randomBytes, randomInt } from 'node:crypto';
import { promisify } from 'node:util';

import { requirePackage } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const ALPHABET = 'abcdefghjkmnpqrstuvwxyz23456789';
const NOT_FOUND = [404, { error: 'no such link' }];
const { Database } = requirePackage('sqlite3');
const db = new Database('links.db');
const query = promisify(db.all).bind(db);

await query('pragma journal_mode = wal');
await query(
  'create table if not exists links (code text primary key, url, token_hash, expires_at)',
);

const hash = (token) => createHash('sha256').update(token).digest('hex');

serve({
  async 'POST /links'({ body: { url } }) {
    const token = randomBytes(16).toString('base64url');
    for (;;) {
      const code = Array.from({ length: 4 }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');
      const inserted = await query(
        "insert or ignore into links values (?, ?, ?, unixepoch('now', '+30 days')) returning code",
        [code, url, hash(token)],
      );
      if (inserted.length > 0) return [201, { code, shortUrl: `https://s.example/${code}`, token }];
    }
  },
  'GET /links': async () => [200, await query('select code, url from links order by code')],
  async 'GET /links/:code'({ params }) {
    const [link] = await query('select url, expires_at from links where code = ?', [params.code]);
    return link ? [200, link] : NOT_FOUND;
  },
  async 'DELETE /links/:code'({ params, headers }) {
    const sql = 'delete from links where code = ? and token_hash = ? returning code';
    const [link] = await query(sql, [params.code, hash(headers['x-token'] ?? '')]);
    return link ? [200, link] : NOT_FOUND;
  },
});
