// Stores items in SQLite. STORE selects the library, and PRAGMAS run first.
const { createServer } = require('node:http');

const { STORE, FILE = 'app.db', PRAGMAS = '' } = process.env;
const TABLE = 'create table if not exists items (item text primary key)';
const INSERT = 'insert into items values (?)';

const stores = {
  'better-sqlite3'() {
    const db = new (require('better-sqlite3'))(FILE).exec(`${PRAGMAS}; ${TABLE}`);
    return {
      add: (item) => db.prepare(INSERT).run(item),
      list: () => db.prepare('select item from items').all(),
    };
  },
  async knex() {
    const db = require('knex')({
      client: process.env.CLIENT,
      connection: { filename: FILE },
      useNullAsDefault: true,
    });
    if (PRAGMAS) await db.raw(PRAGMAS);
    await db.raw(TABLE);
    const add = (item) =>
      db.transaction(async (transaction) => {
        await transaction('items').insert({ item });
        await new Promise((resolve) => setTimeout(resolve, 5));
      });
    return { add, list: () => db('items') };
  },
  drizzle() {
    const { sqliteTable, text } = require('drizzle-orm/sqlite-core');
    const items = sqliteTable('items', { item: text().primaryKey() });
    const db = require('drizzle-orm/better-sqlite3').drizzle(FILE);
    db.run(TABLE);
    return {
      add: (item) => db.insert(items).values({ item }),
      list: () => db.select().from(items),
    };
  },
  async sequelize() {
    const { Sequelize, DataTypes } = require('sequelize');
    const db = new Sequelize({ dialect: 'sqlite', storage: FILE, logging: false });
    const Item = db.define('item', { item: { type: DataTypes.STRING, primaryKey: true } });
    await db.sync();
    return {
      add: (item) => db.transaction((transaction) => Item.create({ item }, { transaction })),
      list: () => Item.findAll(),
    };
  },
  async typeorm() {
    const { DataSource, EntitySchema } = require('typeorm');
    const columns = { item: { type: 'text', primary: true } };
    const entities = [new EntitySchema({ name: 'item', columns })];
    const db = new DataSource({
      type: 'better-sqlite3',
      database: FILE,
      entities,
      synchronize: true,
    });
    const items = (await db.initialize()).getRepository('item');
    return { add: (item) => items.insert({ item }), list: () => items.find() };
  },
};

Promise.resolve(stores[STORE]()).then(({ add, list }) => {
  createServer(async (request, response) => {
    if (request.method === 'POST') await add(request.url.slice(1));
    const rows = request.method === 'POST' ? [] : await list();
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify(rows.map(({ item }) => item)));
  }).listen(3000);
});
