// Serves items from a cache that a notification clears. A second listener logs the changes.
const postgres = require('postgres');
const logError = require('../../common/log-error.cjs');

const sql = postgres('postgres://app@db/postgres', { keep_alive: 5, connect_timeout: 3 });
let cache = null;
let version = 0;

function invalidate() {
  cache = null;
  version += 1;
}

async function listItems() {
  if (cache !== null) return cache;
  const versionBefore = version;
  const names = (await sql`select name from items`).map(({ name }) => name);
  if (version === versionBefore) cache = names;
  return names;
}

async function start() {
  // The third argument runs after each reconnect, when notifications may have been missed.
  await sql.listen('items', invalidate, invalidate);
  await sql.listen('items', (name) => console.log(`added ${name}`));
  require('../../common/serve.cjs')({
    async 'POST /items'(name) {
      await sql`with added as (insert into items values (${name}) returning name) select pg_notify('items', name) from added`;
      return listItems();
    },
    'GET /items': listItems,
  });
}

start().catch((error) => {
  logError(error);
  process.exit(1);
});
