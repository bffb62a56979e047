import { Sequelize } from 'sequelize';

import { DATABASE_URL, DRIVER_OPTIONS } from './postgres.js';

export const sequelize = new Sequelize(DATABASE_URL, {
  dialectOptions: DRIVER_OPTIONS,
  pool: { max: 5, acquire: 5000 },
  define: { underscored: true },
  logging: false,
});
