// Prints transaction_read_only of the servers that postgres.js selects, now and after 3 s.
import { setTimeout as sleep } from 'node:timers/promises';
import postgres from 'postgres';

async function check(target) {
  const sql = postgres(`postgres://postgres@db1,db2/postgres?target_session_attrs=${target}`);
  const [row] = await sql`show transaction_read_only`;
  await sql.end();
  return row.transaction_read_only;
}

async function main() {
  for (const delayMs of [100, 3000]) {
    await sleep(delayMs);
    console.log(await check('primary'), await check('standby'));
  }
}

main();
