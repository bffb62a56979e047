// User accounts. The bug is in the schema: only the check below keeps an address unique.
import { pbkdf2, randomBytes } from 'node:crypto';
import { promisify } from 'node:util';

import { connectPostgres } from './lib/connections.js';
import { serve } from './lib/serve.js';

const UNIQUE_VIOLATION = '23505';
const TAKEN = [409, { error: 'this address is already registered' }];
const pool = connectPostgres();

serve({
  async 'POST /users'({ body: { email, password } }) {
    const existing = await pool.query('select id from users where email = $1', [email]);
    if (existing.rowCount > 0) return TAKEN;
    const salt = randomBytes(16).toString('hex');
    const hash = await promisify(pbkdf2)(password, salt, 100, 32, 'sha256');
    try {
      const { rows } = await pool.query(
        'insert into users (email, salt, hash) values ($1, $2, $3) returning id, email, created_at',
        [email, salt, hash.toString('hex')],
      );
      return [201, { user: rows[0], token: randomBytes(24).toString('base64url') }];
    } catch (error) {
      if (error.code === UNIQUE_VIOLATION) return TAKEN;
      throw error;
    }
  },
  async 'GET /users'() {
    return [200, (await pool.query('select id, email, created_at from users order by id')).rows];
  },
});
