import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const project = import.meta.dirname;
export const entry = join(project, 'programs/postgres-probes.cjs');
export const GOLDEN = join(project, '../golden/postgres-sessions-15.txt');
export const schema = `
  create table item (owner text); insert into item values ('reader'), ('other');
  create sequence counter; create sequence own;
  create role reader login; alter role reader set lock_timeout = '3s';
  grant select on item to reader;
  alter table item enable row level security;
  create policy own on item using (owner = current_user);`;

export const readGolden = (): string[] => readFileSync(GOLDEN, 'utf8').trimEnd().split('\n');
