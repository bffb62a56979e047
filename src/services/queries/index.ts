// Database queries for clients and invariants.

export { createQueries, type Queries, type Row } from './queries.ts';
export { queryMongodb } from './mongodb.ts';
export { formatLiteral as formatMysqlLiteral, logInToMysql, runMysql } from './mysql.ts';
export { findPostgresParser, logInToPostgres, runPostgres } from './postgres.ts';
export { encodeCommand as encodeRedisCommand } from './redis.ts';
export { ServerSocket } from './server-socket.ts';
export { parseExactNumber } from './sql-values.ts';
