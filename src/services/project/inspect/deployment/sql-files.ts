// Applies SQL migrations directly, for projects whose migration tool cannot be simulated.

import { join, posix } from 'node:path';

import { readOrEmpty } from '../try-read.ts';
import { Call, Code, joinText, quote } from '../code.ts';
import type { Package } from '../packages.ts';
import type { Deployment } from './deployment.ts';
import { hasPackage } from './package-kinds.ts';
import { inFolder } from './package-state.ts';
import { isInside } from './source-index.ts';

const MIGRATION_FILE = /^(.*?(?:^|\/)(?:migrations?|drizzle))\/(?!.*(?:down|undo)\.sql$).*\.sql$/;
const DRIZZLE_JOURNAL = /^(.*)\/meta\/_journal\.json$/;
const SCHEMA_FILE = /(?:^|\/)(?:schema|init|structure|tables|database|db|setup)\.sql$/;
const SEED_FILE = /(?:^|\/)seeds?\.sql$/;
/** Starts the part of a migration that reverts it. */
const DOWN_MARKER = /^-- *(?:migrate:|\+\w+ )?down\b/im;
/** MariaDB rejects this output of drizzle-kit. `serial` implies `AUTO_INCREMENT`. */
const DRIZZLE_SYNTAX = /--> statement-breakpoint|(?<=serial) AUTO_INCREMENT/;
const RUNS_MIGRATOR = /\/migrator['"]|migrate deploy|\.migrate(?:\.latest)?\(/;
const CREATES_TABLES =
  /\.sql['"`]|\bsynchronize["']?:\s*true|(?:sequelize|db)\.sync\(|\bcreate table\b/i;

/** The SQL that creates the tables of a package. */
export interface SqlFiles {
  /** A folder of migrations, or one file. Relative to the project. */
  readonly path: string;
  readonly files: readonly string[];
  readonly seed: string | undefined;
}

/** Whether a package's migrations belong to Prisma or drizzle-kit, which cannot be simulated. */
export function hasNativeTool(pack: Package): boolean {
  return (
    hasPackage(pack, 'prisma', '@prisma/client', 'drizzle-kit') ||
    Object.values(pack.manifest.scripts).some((script) => /\b(?:prisma|drizzle-kit) /.test(script))
  );
}

export function findSqlFiles({ files: all }: Deployment, folder: string): SqlFiles | undefined {
  const own = all.filter((file) => isInside(folder, file));
  const seed = own.find((file) => SEED_FILE.test(file));
  const [path] = [DRIZZLE_JOURNAL, MIGRATION_FILE].flatMap((pattern) =>
    own.flatMap((file) => pattern.exec(file)?.[1] ?? []),
  );
  if (path !== undefined) {
    const files = own.filter((file) => isInside(path, file) && file.endsWith('.sql'));
    return { path, files, seed: seed !== undefined && files.includes(seed) ? undefined : seed };
  }
  const schema = own.find((file) => SCHEMA_FILE.test(file));
  return schema === undefined ? undefined : { path: schema, files: [schema], seed };
}

/** Whether the services create their tables when they start. */
export function createsOwnTables({ sources, programs }: Deployment, pack: Package): boolean {
  const isEntry = (file: string): boolean =>
    programs.some(({ isJob, processes }) => !isJob && processes.at(-1)?.split(' ')[0] === file);
  return [RUNS_MIGRATOR, ...(hasNativeTool(pack) ? [] : [CREATES_TABLES])]
    .flatMap((pattern) => sources.search(pattern, pack.folder))
    .some(({ file }) => isEntry(file) || sources.isImported(file));
}

/** Names the command that writes the SQL for a schema that has no migrations. */
export function reportMissingSql({ sources, findings }: Deployment, pack: Package): void {
  const { dependencies, devDependencies } = pack.manifest;
  const [prisma] = sources.search(/provider\s*=\s*"(?:postgres|mysql|sqlite)/, pack.folder);
  const [drizzle] = sources.search(/\b(?:pg|mysql|sqlite)Table\(/, pack.folder);
  const file = (prisma ?? drizzle)?.file;
  if (file === undefined) return;
  const schema = posix.relative(pack.folder, file);
  const isOld = /^\D*[2-6]\./.test(String(devDependencies['prisma'] ?? dependencies['prisma']));
  const command =
    prisma === undefined
      ? 'npx drizzle-kit generate'
      : `npx prisma migrate diff --from-empty --to-schema${isOld ? '-datamodel' : ''} ${schema} --script --output schema.sql`;
  findings.skipped.push(
    `The tables of ${file}: there are no SQL migrations. Run \`${inFolder(pack.folder, command)}\`, delete the simulation, and run init again.`,
  );
}

/** Declares a constant that reads the SQL, and returns its name. */
export function declareSql(
  deployment: Deployment,
  { path, files, seed }: SqlFiles,
  isMysql = false,
): Code {
  const { declarations } = deployment;
  const count = declarations.filter((text) => text.startsWith('const schema')).length;
  const name = count === 0 ? 'schema' : `schema${count + 1}`;
  const read = (file: string): string => `readFileSync(${file}, 'utf8')`;
  const texts = files.map((file) => readOrEmpty(join(deployment.folder, file)));
  const hasDown = texts.some((text) => DOWN_MARKER.test(text));
  const hasDrizzleSyntax = isMysql && texts.some((text) => DRIZZLE_SYNTAX.test(text));
  const isFolder = !files.includes(path);
  const inFolderPath = (joinText(posix.join(path, '/'), new Code('file')) as Code).text;
  const schema = isFolder
    ? `readdirSync(${quote(path)}, { recursive: true })
  .filter((file) => /(?<!down|undo)\\.sql$/.test(file))
  .sort(new Intl.Collator('en', { numeric: true }).compare)
  .map((file) => ${read(inFolderPath)}${hasDown ? `.split(${String(DOWN_MARKER)})[0]` : ''})
  .join('\\n')`
    : read(quote(path));
  deployment.addImports('node:fs', ...(isFolder ? ['readdirSync'] : []), 'readFileSync');
  const data = seed === undefined ? '' : `\n  .concat('\\n', ${read(quote(seed))})`;
  const cleanUp = hasDrizzleSyntax ? `\n  .replaceAll(${String(DRIZZLE_SYNTAX)}g, '')` : '';
  declarations.push(`const ${name} = ${schema}${data}${cleanUp};`);
  return new Code(name);
}

/** Passes the SQL of each package to the project's database server. */
export function addSchemas(deployment: Deployment, schemas: readonly SqlFiles[]): void {
  const [name, kind] =
    [...deployment.servers].find(([, one]) => one === 'postgres' || one === 'mysql') ?? [];
  if (name === undefined || schemas.length === 0) return;
  const old = deployment.services.get(name)?.value;
  const inherited = (old instanceof Call ? old.args[0] : deployment.composeServers.get(name)) as
    | { readonly schema?: string }
    | undefined;
  // The init scripts of a Compose file have created the tables.
  if (/\bcreate table\b/i.test(inherited?.schema ?? '')) return;
  const names = schemas.map((sql) => declareSql(deployment, sql, kind === 'mysql').text);
  const schema = new Code(names.length === 1 ? names[0]! : `[${names.join(', ')}].join('\\n')`);
  const value = new Call(kind!, { ...inherited, password: undefined, schema });
  deployment.services.set(name, { value, comment: 'Starts with the migrations applied.' });
  const paths = schemas.map(({ path }) => path).join(', ');
  deployment.findings.guessed.push(`${name} starts with the SQL in ${paths} applied.`);
}
