const exported = require('postgres');

const postgres = exported.default ?? exported;
const sql = postgres('postgres://app@db/postgres', { keep_alive: 5 });

require('../../common/serve.cjs')({
  'POST /items': (item) =>
    sql.begin(async (transaction) => {
      await transaction`insert into items values (${item})`;
      await transaction`insert into audit values (${item})`;
    }),
  'GET /items': async () => (await sql`select name from items`).map(({ name }) => name),
});
