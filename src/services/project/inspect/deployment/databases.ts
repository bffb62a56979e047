// Finds out which SQL database a project is configured for.

import { posix } from 'node:path';

import type { Deployment, Program, Variables } from './deployment.ts';

export type Dialect = 'postgres' | 'mysql' | 'sqlite';

const NAMES: Readonly<Record<Dialect, string>> = {
  postgres: 'postgres|postgresql|pg',
  mysql: 'mysql2?|mariadb',
  sqlite: 'sqlite3?|better-sqlite3|libsql|turso',
};
const DIALECT_VARIABLE =
  /(?:^|_)(?:DB|DATABASE|TYPEORM|SQL)_(?:TYPE|CLIENT|CONNECTION|DRIVER|ENGINE|PROVIDER|VENDOR)$|DIALECT$/;
/** Such as `dialect: 'mysql'`, `client: pg` in YAML, and `client: process.env.CLIENT || 'pg'`. */
const DIALECT_SETTING = new RegExp(
  `\\b(?:dialect|client|type|provider)["']?\\s*[:=]\\s*(?:[\\w.]+\\s*(?:\\|\\||\\?\\?)\\s*)?["']?(${Object.values(NAMES).join('|')})(?:["']|$)`,
  'm',
);
const DATABASE_SETTING =
  /\bdatabase["']?\s*:\s*(?:[\w.]+\s*(?:\|\||\?\?)\s*)?["']([\w-]+)["']|mysql:\/\/[^/\s]+\/([\w-]+)|new Sequelize\(\s*["']([\w-]+)["']/;
const SQLITE_DRIVERS = ['better-sqlite3', 'sqlite3', 'libsql', '@libsql/client', 'node:sqlite'];
const SQLITE_FILE = /^(?:(?:file|sqlite):(?:\/\/)?)?([\w./-]+\.(?:db|sqlite3?))(?:\?.*)?$/;
/** A file name, with the call that may join it to a folder. */
const SQLITE_LITERAL =
  /(?:(?:join|resolve)\(\s*(?:([\w.()]+),\s*)?((?:['"][\w./-]+['"],\s*)*)|(new URL\())?['"`]((?:file:|sqlite:)?[\w./-]+\.(?:db|sqlite3?))['"`]/;

function toDialect(name: string): Dialect[] {
  return (Object.keys(NAMES) as Dialect[]).filter((dialect) =>
    new RegExp(`^(?:${NAMES[dialect]})$`, 'i').test(name),
  );
}

/** Returns the part of a configuration that applies, if it has one for each `NODE_ENV`. */
function selectSection(text: string, env: Variables): string {
  const name = RegExp.escape(env['NODE_ENV'] ?? 'production');
  const match = new RegExp(`\\b${name}["']?\\s*:\\s*\\{`).exec(text);
  if (match === null) return text;
  let depth = 0;
  for (const brace of text.slice(match.index).matchAll(/[{}]/g)) {
    depth += brace[0] === '{' ? 1 : -1;
    if (depth === 0) return text.slice(match.index, match.index + brace.index);
  }
  return text;
}

/** Whether a package configures its database for `NODE_ENV=development`, as knex and Sequelize do. */
export function hasDevelopmentSection({ sources }: Deployment, folder: string): boolean {
  return sources
    .search(/\bdevelopment["']?\s*:\s*\{/, folder)
    .some(({ text }) => /\b(?:dialect|client)["']?\s*:/.test(text));
}

/** Returns the dialects that a program's variables select. */
export function listSelectedDialects({ env }: Program): Dialect[] {
  return Object.entries(env).flatMap(([name, value]) =>
    DIALECT_VARIABLE.test(name) && !name.includes('TEST') ? toDialect(value) : [],
  );
}

/** Returns the dialects of a program's ORM. The list is empty if nothing states one. */
export function listDialects({ sources }: Deployment, program: Program): Dialect[] {
  const selected = listSelectedDialects(program);
  if (selected.length > 0) return selected;
  return sources.search(DIALECT_SETTING, program.folder).flatMap(({ text }) => {
    const settings = selectSection(text, program.env).matchAll(new RegExp(DIALECT_SETTING, 'gm'));
    return [...settings].flatMap(([, name]) => toDialect(name!));
  });
}

/** Returns the name of the database that a program's code or configuration files state. */
export function findConfiguredDatabase(
  { sources }: Deployment,
  { folder, env }: Program,
): string | undefined {
  return sources
    .search(DATABASE_SETTING, folder)
    .map(({ text }) => DATABASE_SETTING.exec(selectSection(text, env))?.slice(1).join(''))
    .find((name) => name !== undefined);
}

export function usesSqlite(deployment: Deployment, program: Program): boolean {
  const dialects = listDialects(deployment, program);
  if (dialects.length > 0) return dialects.every((dialect) => dialect === 'sqlite');
  const { sources } = deployment;
  if (sources.importsPackage(['pg', 'postgres', 'mysql', 'mysql2'])) return false;
  return (
    sources.importsPackage(SQLITE_DRIVERS) ||
    (deployment.findDependency(SQLITE_DRIVERS) !== undefined &&
      findSqliteFile(deployment, program) !== undefined)
  );
}

/** Whether a program's SQLite database is in its memory, where no job can reach it. */
export function isInMemory(deployment: Deployment, program: Program): boolean {
  const { env, folder } = program;
  const setting = /["']:memory:["']/;
  return (
    findSqliteFile(deployment, program) === undefined &&
    (Object.values(env).includes(':memory:') ||
      deployment.sources
        .search(setting, folder)
        .some(({ text }) => setting.test(selectSection(text, env))))
  );
}

/** Returns the path of a program's SQLite database, relative to its folder. */
export function findSqliteFile({ sources }: Deployment, program: Program): string | undefined {
  const { env, folder } = program;
  const [configured] = Object.entries(env).flatMap(([name, value]) =>
    name.includes('TEST') ? [] : (SQLITE_FILE.exec(value)?.[1] ?? []),
  );
  if (configured !== undefined) return posix.normalize(configured);
  for (const { file, text } of sources.search(SQLITE_LITERAL, folder)) {
    const [, base = '', parents = '', url, name] =
      SQLITE_LITERAL.exec(selectSection(text, env)) ?? [];
    const isBesideFile = url !== undefined || base.includes('dirname');
    if (name === undefined || !(isBesideFile || base === '' || base === 'process.cwd()')) continue;
    return posix.join(
      isBesideFile ? posix.relative(folder, posix.dirname(file)) : '',
      ...(parents.match(/[\w./-]+/g) ?? []),
      SQLITE_FILE.exec(name)![1]!,
    );
  }
  return undefined;
}
