// Finds the commands that migrate and seed the database of a package.

import { posix } from 'node:path';

import { quoteWord } from '../../command/invocation.ts';
import type { Package } from '../packages.ts';
import type { Deployment } from './deployment.ts';
import { hasPackage } from './package-kinds.ts';
import { isInside } from './source-index.ts';
import { toScriptCommand } from './start-commands.ts';

export type JobKind = 'migrate' | 'seed';

const TOOL_PREFIX = '(?:(?:db|database|knex|typeorm|sequelize|prisma|drizzle|orm|run)[:-])?';
const SCRIPT_NAMES: Readonly<Record<JobKind, RegExp>> = {
  migrate: new RegExp(
    `^${TOOL_PREFIX}migrat(?:e|ions?)(?:[:-](?:run|up|deploy|latest|apply|db|dev))?$|^db[:-](?:init|setup|up)$|^(?:init|setup)[:-]?db$`,
    'i',
  ),
  seed: new RegExp(
    `^${TOOL_PREFIX}seed(?:s|ers?)?(?:[:-](?:run|all|db|dev|up))?(?::relational)?$|^data:import$`,
  ),
};
/** A script with any other name has to contain one of these commands. */
const SCRIPT_TEXTS: Readonly<Record<JobKind, RegExp>> = {
  migrate: /\b(?:migrate:latest|db:migrate|migration:(?:run|up))(?![:\w])/,
  seed: /\b(?:seed:run|db:seed:all|seeder:run)(?![:\w])/,
};
const OTHER_PURPOSE = /test|e2e|prod|ci\b|undo|rollback|revert|reset|fresh|drop|docker|start|^dev$/;
/** Commands that write a new migration or seed file, or that only print their usage. */
const DOES_NOT_APPLY =
  /\b(?:migrate:make|seed:make|migration:(?:generate|create)|seed:(?:generate|create))\b|^(?:node-pg-migrate|db-migrate|migrate-mongo)$/;
const FILLS_DATABASE = /\bsynchronize:\s*true|\bsequelize\.sync\(|\.seed\.run\(/;

/** Lists the commands that may do a job, the most likely first. */
export function listJobCommands(deployment: Deployment, pack: Package, kind: JobKind): string[] {
  const scripts = Object.entries(pack.manifest.scripts).filter(
    ([, text]) => !DOES_NOT_APPLY.test(text),
  );
  const named = scripts.filter(([name]) => SCRIPT_NAMES[kind].test(name));
  const others = scripts.filter(
    ([name, text]) => SCRIPT_TEXTS[kind].test(text) && !OTHER_PURPOSE.test(name),
  );
  return [
    ...[...named, ...others].map(([name]) => toScriptCommand(name)),
    ...listToolCommands(deployment, pack, kind),
  ];
}

/** Lists the standard commands of the tools for which the package has files. */
function listToolCommands({ files, sources }: Deployment, pack: Package, kind: JobKind): string[] {
  const toLocal = (file: string): string => quoteWord(posix.relative(pack.folder, file));
  const own = files.filter((file) => isInside(pack.folder, file));
  const folder = kind === 'migrate' ? 'migrations?' : 'seed(?:s|ers)';
  const hasFiles = own.some((file) => new RegExp(`(?:^|/)${folder}/.*\\.[cm]?[jt]s$`).test(file));
  const knexfile = own.find((file) => /(?:^|\/)knexfile\.[cm]?[jt]s$/.test(file));
  const [dataSource] = sources.search(/new DataSource\(/, pack.folder);
  const isMigration = kind === 'migrate';
  const commands: string[] = [];
  if (!isMigration && sources.has(/provider\s*=\s*"prisma-client/, pack.folder)) {
    const seed = own.find((file) => /(?:^|\/)prisma\/seed(?:\/index)?\.[cm]?[jt]s$/.test(file));
    if (seed !== undefined) commands.push(`node ${toLocal(seed)}`);
  }
  // Without a script, the files of a project that fills its own database are often out of date.
  if (!hasFiles || sources.has(FILLS_DATABASE, pack.folder)) return commands;
  if (knexfile !== undefined && hasPackage(pack, 'knex')) {
    const option =
      posix.dirname(knexfile) === pack.folder ? '' : ` --knexfile ${toLocal(knexfile)}`;
    commands.push(`npx knex ${isMigration ? 'migrate:latest' : 'seed:run'}${option}`);
  }
  if (hasPackage(pack, 'sequelize-cli'))
    commands.push(`npx sequelize-cli ${isMigration ? 'db:migrate' : 'db:seed:all'}`);
  if (!isMigration) return commands;
  if (hasPackage(pack, 'typeorm') && dataSource !== undefined)
    commands.push(`npx typeorm migration:run -d ${toLocal(dataSource.file)}`);
  for (const tool of ['node-pg-migrate', 'db-migrate', 'migrate-mongo'])
    if (hasPackage(pack, tool)) commands.push(`npx ${tool} up`);
  return commands;
}
