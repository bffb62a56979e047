import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const project = import.meta.dirname;
export const entry = join(project, 'programs/mysql-races.cjs');
export const GOLDEN = join(project, '../golden/mariadb-races-10.txt');

export const readGolden = (): string[] => readFileSync(GOLDEN, 'utf8').trimEnd().split('\n');
