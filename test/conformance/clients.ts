import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);

/**
 * Client libraries for real servers, loaded lazily. Only `npm run setup` installs them, and
 * the tests that use recordings do not need them.
 */
export const ioredis = (): typeof import('ioredis') =>
  require('ioredis') as typeof import('ioredis');
export const pg = (): typeof import('pg') => require('pg') as typeof import('pg');
export const mysql = (): typeof import('mysql2/promise') =>
  require('mysql2/promise') as typeof import('mysql2/promise');
export const mongo = (): typeof import('mongodb') => require('mongodb') as typeof import('mongodb');
