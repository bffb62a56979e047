// The scripts in /docker-entrypoint-initdb.d become the `schema` of a server. The images run them
// through psql or mysql, so the syntax of those clients is converted to plain SQL.
import { readdirSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';

import wildcardMatch from 'wildcard-match';

import { recordInput } from '../../../sim/index.ts';
import { UnsupportedSetting, type Place } from './compose-value.ts';
import type { Container } from './container.ts';
import { expandShellVariables } from './interpolate.ts';
import type { ComposeMount } from './mounts.ts';
import { getKind } from '../files/index.ts';
import { readInput } from './read-input.ts';

const FOLDER = '/docker-entrypoint-initdb.d';
const SCRIPT = /\.(sql|sql\.gz|sh|js)$/;

type Variables = Readonly<Record<string, string>>;

interface InitScript {
  readonly name: string;
  readonly text: string;
  /** The first line of the script. */
  readonly place: Place;
}

/** Returns the scripts in the order in which the image runs them. */
export function listInitScripts(
  { image }: Container,
  mounts: readonly ComposeMount[],
): InitScript[] {
  const scripts = new Map<string, Omit<InitScript, 'name'>>();
  const addFile = (name: string, file: string): void => {
    if (SCRIPT.test(name) && getKind(file) === 'file')
      scripts.set(name, { text: readInput(file), place: { file, line: 1, column: 1, path: '' } });
  };
  const add = (from: string, to: string): void => {
    if (posix.dirname(to) === FOLDER) addFile(posix.basename(to), from);
    if (to !== FOLDER) return;
    const [folder, pattern] =
      getKind(from) === 'folder' ? [from, '*'] : [dirname(from), basename(from)];
    recordInput('listing', folder);
    for (const name of getKind(folder) === 'folder' ? readdirSync(folder) : [])
      if (wildcardMatch(pattern, false)(name)) addFile(name, join(folder, name));
  };
  for (const { from, to } of image.copies) add(from, to);
  for (const { kind, source, target, value } of mounts)
    if (kind === 'bind') add(source, target);
    else if (kind === 'content' && posix.dirname(target) === FOLDER)
      scripts.set(posix.basename(target), { text: source, place: value.place });
  return [...scripts]
    .map(([name, script]) => ({ name, ...script }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function rejectScript(
  { text, place }: InitScript,
  offset: number,
  message: string,
  fix: string,
): never {
  const line = place.line + text.slice(0, offset).split('\n').length - 1;
  throw new UnsupportedSetting({ ...place, line }, message, fix);
}

function isTerminated(sql: string): boolean {
  const last = sql.split('\n').findLast((line) => !/^\s*(--|$)/.test(line));
  return last === undefined || last.trimEnd().endsWith(';');
}

/** Joins the scripts of a SQL server. `fix` says how to configure the server by hand. */
export function joinSql(
  scripts: readonly InitScript[],
  env: Variables,
  convert: (script: InitScript) => string,
  fix: string,
): string {
  return scripts
    .filter(({ name, text }) => !name.endsWith('.js') && text.trim() !== '')
    .map((script) => {
      const text = script.name.endsWith('.sh') ? extractSql(script, env, fix) : script.text;
      return `${convert({ ...script, text }).trimEnd()}\n`;
    })
    .map((sql) => (isTerminated(sql) ? sql : `${sql};\n`))
    .join('');
}

/** A call of the database's client with a here-document, as the images' documentation shows it. */
const CLIENT_CALL =
  /^[ \t]*(?:psql|mysql|mariadb)\b(?:.*\\\n)*.*<<-? *(['"]?)(\w+)\1.*\n([^]*?)^\s*\2[ \t]*$/gm;

/** Returns the SQL of a shell script that does nothing but send it. */
function extractSql(script: InitScript, env: Variables, fix: string): string {
  const rest = script.text.replaceAll(CLIENT_CALL, (call) => call.replaceAll(/[^\n]/g, ' '));
  const other = /^[ \t]*(?!set -|echo )[^\s#]/m.exec(rest);
  if (other !== null)
    rejectScript(
      script,
      other.index,
      'an init script can only send here-documents to psql or mysql',
      fix,
    );
  return [...script.text.matchAll(CLIENT_CALL)]
    .map(([, quote, , sql]) =>
      quote === '' ? expandShellVariables(sql!, env).replaceAll('\\`', '`') : sql!,
    )
    .join('');
}

/**
 * Returns the password of the users that MongoDB's scripts create.
 * @throws UnsupportedSetting if a script does anything else.
 */
export function findMongoPassword(
  scripts: readonly InitScript[],
  env: Variables,
  fix: string,
): string | undefined {
  const passwords = new Set<string | undefined>();
  for (const script of scripts) {
    const text = script.name.endsWith('.sh') ? expandShellVariables(script.text, env) : script.text;
    const found = [...text.matchAll(/\bpwd['"]?\s*:\s*(?:(['"])(.*?)\1|process\.env\.(\w+))?/g)];
    for (const [, , literal, variable = ''] of found) passwords.add(literal ?? env[variable]);
    const changesData =
      /\.(insert|update|replace|save|bulk|runCommand|create(?!User))|\bload\(|mongo(import|restore)/.test(
        text,
      );
    if (changesData || found.length === 0 || passwords.size > 1 || passwords.has(undefined))
      rejectScript(
        script,
        0,
        'an init script of MongoDB can only create users with one password',
        fix,
      );
  }
  return [...passwords][0];
}

const COPY_DATA = /^copy\s+([^;]+?)\s+from\s+stdin;\n([^]*?)^\\\.$/gim;
/** Every database name leads to the same database, so there is nothing to create or grant. */
const DATABASE_STATEMENT =
  /^[ \t]*(?:(?:create|drop)\s+database\b[^;]*;|(?:grant|revoke|comment)\b[^;]*\bon\s+database\b[^;]*;|alter\s+database\s+\S+\s+owner\b[^;]*;|select\s+'create database[^;]*?\\gexec;?)/gim;
const COPY_ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  v: '\v',
};

/** Creates the converter for the scripts of one PostgreSQL server. */
export function createPsqlConverter(fix: string): (script: InitScript) => string {
  const databases = new Set<string>();
  return (script) => {
    // Data is set aside first, because its lines may look like commands.
    const inserts: string[] = [];
    return script.text
      .replaceAll(
        COPY_DATA,
        (_all, table: string, rows: string) => `\0${inserts.push(toInsert(table, rows))}\0`,
      )
      .replaceAll(DATABASE_STATEMENT, '')
      .replaceAll(/^[ \t]*\\(\w+)(.*)$/gm, (line, command: string, argument: string) => {
        const offset = script.text.indexOf(line);
        if (/^c(onnect)?$/.test(command)) databases.add(/[\w-]+/.exec(argument)?.[0] ?? '');
        else if (
          !/^(echo|restrict|unrestrict|encoding|timing|set ON_ERROR_STOP)\b/.test(
            command + argument,
          )
        )
          rejectScript(script, offset, `the psql command \\${command} is not simulated`, fix);
        if (databases.size > 1)
          rejectScript(script, offset, 'a simulated PostgreSQL server has only one database', fix);
        return '';
      })
      .replaceAll(/\0(\d+)\0/g, (_all, number: string) => inserts[Number(number) - 1]!);
  };
}

function toInsert(table: string, rows: string): string {
  const toLiteral = (field: string): string => {
    if (field === '\\N') return 'null';
    const text = field.replaceAll(
      /\\(.)/g,
      (_all, letter: string) => COPY_ESCAPES[letter] ?? letter,
    );
    return `'${text.replaceAll("'", "''")}'`;
  };
  const values = rows
    .split('\n')
    .slice(0, -1)
    .map((row) => `(${row.split('\t').map(toLiteral).join(', ')})`);
  return values.length === 0
    ? ''
    : `insert into ${table} overriding system value values ${values.join(',\n')};`;
}

/** Removes the `DELIMITER` commands of the mysql client, which the server does not need. */
export function convertMysqlScript({ text }: InitScript): string {
  let delimiter = ';';
  const convertLine = (line: string): string => {
    const [, next] = /^\s*delimiter\s+(\S+)/i.exec(line) ?? [];
    if (next === undefined) return line.split(delimiter).join(';');
    delimiter = next;
    return '';
  };
  return text.split('\n').map(convertLine).join('\n');
}
