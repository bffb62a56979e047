// Falls back on the server `spare` whenever `cache` closes its connection. Each time it adds a
// connection to its pool, unless that has MAX_SIZE already.
import { connect } from 'node:net';

import { connectRedis } from './redis-client.mjs';

const pool = [];

(function open() {
  connectRedis(() => {
    if (pool.length < Number(process.env.MAX_SIZE)) pool.push(connect(6379, 'spare').resume());
    pool.at(-1).write('GET count\r\n');
    setTimeout(open, 100);
  });
})();
