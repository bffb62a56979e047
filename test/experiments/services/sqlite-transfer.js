// Moves money between accounts in SQLite. The bug: each statement commits on its own.
import { requirePackage } from './lib/connections.js';

import { IS_BUGGY, serve } from './lib/serve.js';

const Database = requirePackage('better-sqlite3');
const db = new Database('bank.db');
db.exec(`create table if not exists accounts (name text primary key, cents integer);
  insert or ignore into accounts values ('ada', 500), ('bob', 500)`);
const add = db.prepare('update accounts set cents = cents + ? where name = ?');

function transfer({ from, to, cents }) {
  add.run(-cents, from);
  add.run(cents, to);
}

serve({
  'POST /transfers'({ body }) {
    (IS_BUGGY ? transfer : db.transaction(transfer))(body);
    return [201, body];
  },
  'GET /accounts': () => [200, db.prepare('select * from accounts').all()],
});
