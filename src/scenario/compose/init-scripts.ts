// The scripts in /docker-entrypoint-initdb.d become the `schema` of a server. The images run them
// through psql or mysql, so the syntax of those clients is converted to plain SQL.
import { readdirSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';

import { recordInput } from '../../sim/guard/host-inputs.ts';
import { UnsupportedSetting, type Place } from './compose-value.ts';
import type { Container } from './container.ts';
import { matchesGlob } from './dockerfile.ts';
import type { ComposeMount } from './mounts.ts';
import { getKind, readInput } from './read-input.ts';

const FOLDER = '/docker-entrypoint-initdb.d';
const SCRIPT = /\.(sql|sql\.gz|sh|js)$/;

export interface InitScript {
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
      if (matchesGlob(name, pattern)) addFile(name, join(folder, name));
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

/** Joins the scripts of a SQL server. `fix` says how to configure the server by hand. */
export function joinSql(
  scripts: readonly InitScript[],
  convert: (script: InitScript) => string,
  fix: string,
): string {
  return scripts
    .filter(({ name, text }) => !name.endsWith('.js') && text.trim() !== '')
    .map((script) => {
      if (script.name.endsWith('.sh'))
        rejectScript(script, 0, 'a shell script cannot initialize a simulated database', fix);
      return `${convert(script).trimEnd()}\n`;
    })
    .map((sql) => (/;\s*(\n\s*(--.*)?)*$/.test(sql.slice(-1_000)) ? sql : `${sql};\n`))
    .join('');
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
