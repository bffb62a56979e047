const { DataTypes, Sequelize } = require('sequelize');

const sequelize = new Sequelize('postgres://app@db/postgres', {
  logging: false,
  pool: { acquire: 5000 },
  dialectOptions: { connectionTimeoutMillis: 3000, query_timeout: 5000, keepAlive: true },
});
const Item = sequelize.define(
  'item',
  { name: { type: DataTypes.TEXT, primaryKey: true } },
  { timestamps: false },
);

require('../../common/serve.cjs')({
  'POST /items': (name) => Item.create({ name }),
  'GET /items': async () => (await Item.findAll()).map(({ name }) => name),
});
