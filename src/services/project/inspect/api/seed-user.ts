import { join } from 'node:path';

import { readTextFile } from '../../../../util/index.ts';

/** Seed scripts, and the lists of users that they import. */
const SEED_FILE = /(?:seed.*|(?:^|\/)_?(?:data|fixtures)\/users?)\.(?:[cm]?[jt]s|json)$/i;
const EMAIL = /['"]([\w.+-]+@[\w.-]+\.\w+)['"]/g;
const PASSWORD = /(?:hash\w*\(|password['"]?\s*[:=])\s*['"]([^'"$][^'"]*)['"]/gi;
const MAX_USERS = 3;

export interface SeedUser {
  readonly file: string;
  readonly email: string;
  readonly password: string;
}

/** Returns the first few users that seed scripts spell out. Administrators come first. */
export function findSeedUsers(folder: string, files: readonly string[]): SeedUser[] {
  const users = files
    .filter((path) => SEED_FILE.test(path))
    .flatMap((file) => {
      const code = readCode(join(folder, file));
      const passwords = [...code.matchAll(PASSWORD)];
      return [...code.matchAll(EMAIL)].flatMap(({ 1: email, index }) => {
        const getDistance = (match: RegExpExecArray): number => Math.abs(match.index - index);
        const [nearest] = passwords.toSorted((one, other) => getDistance(one) - getDistance(other));
        return nearest === undefined ? [] : [{ file, email: email!, password: nearest[1]! }];
      });
    });
  const distinct = new Map(users.map((user) => [`${user.email} ${user.password}`, user]));
  const rank = ({ email }: SeedUser): number => Number(!/admin/i.test(email));
  return [...distinct.values()].sort((one, other) => rank(one) - rank(other)).slice(0, MAX_USERS);
}

/** Returns the file without its comment lines, or nothing if it is unreadable. */
function readCode(file: string): string {
  try {
    return readTextFile(file).replace(/^[ \t]*(\/\/|\/?\*).*$/gm, '');
  } catch {
    return '';
  }
}
