// An outbox whose relay repeats a message with its idempotency key. COUNTS lists what each try counts.
import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';

const db = new DatabaseSync('relay.db');
db.exec(`
  create table if not exists messages (id integer primary key, state text, tries integer, failures integer);
  create table if not exists totals (id integer primary key, signups integer, points integer);
  insert or ignore into totals values (1, 0, 0)`);
const COUNTERS = {
  tries: `update messages set tries = tries + 1 where state = 'waiting'`,
  failures: `update messages set failures = failures + 1 where state = 'waiting'`,
  // The bug: a repeat counts the same sign-up again. No read shows its points.
  signups: 'update totals set signups = signups + 1, points = points + 5',
};
const count = (name) => process.env.COUNTS.includes(name) && db.exec(COUNTERS[name]);

async function relay() {
  const message = db.prepare(`select id from messages where state = 'waiting'`).get();
  if (message === undefined) return;
  count('tries');
  count('signups');
  try {
    const headers = { 'idempotency-key': `message-${message.id}` };
    await fetch('http://mail/welcome', { method: 'POST', headers });
    db.prepare(`update messages set state = 'sent' where id = ?`).run(message.id);
  } catch {
    count('failures');
    setTimeout(relay, 1000);
  }
}
relay();

createServer((request, response) => {
  if (request.method === 'POST') {
    db.exec(`insert into messages values (null, 'waiting', 0, 0)`);
    setTimeout(relay, 10);
    return response.end();
  }
  response.end(
    JSON.stringify(db.prepare('select tries, failures, signups from messages, totals').all()),
  );
}).listen(3000);
