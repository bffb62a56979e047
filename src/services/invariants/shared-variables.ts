import { basename } from 'node:path';

import type { Check } from './parse-checks.ts';

/** Matches `name.push(`, `name[key] =`, `name.field += ` and `name++`. @standard ECMAScript */
const CHANGE =
  /(?<![\w$.])([A-Za-z_$][\w$]*)(?:\.[\w$]+|\[[^\]\n]*\])*(?:\.(?:push|add|set)\(|\+\+|\s*\+=|(?<=\])\s*=(?![=>]))/g;

/**
 * Each client and the checker load their own copy of a clients file. A check that reads a list to
 * which the clients add would see it empty, and pass. This finds the direct cases in the source.
 * @throws TypeError
 */
export function checkSharedVariables(
  file: string,
  client: unknown,
  checks: readonly Check[],
): void {
  const source = String(client);
  const changed = [...source.matchAll(CHANGE)]
    .map(([, name]) => name!)
    .filter((name) => isFree(name, source));
  for (const { name, run } of checks) {
    const variable = changed.find((one) => isFree(one, String(run)));
    if (variable !== undefined)
      throw new TypeError(
        `${basename(file)}: the invariant "${name}" reads \`${variable}\`, but each client changes its own copy of that variable. Use responses(), or return the value from \`setup\` and use it as \`data\`.`,
      );
  }
}

/** Whether a function uses the name and, as far as its text shows, does not declare it. */
function isFree(name: string, source: string): boolean {
  const code = source.replace(
    /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\n])*'|"(?:\\.|[^"\n])*"|`[^`]*`/g,
    '""',
  );
  const word = `(?<![\\w$.])${name.replaceAll('$', '\\$')}(?![\\w$])`;
  const declarations = [
    `(?:const|let|var)\\s(?:(?!\\s(?:of|in)\\s)[^=;])*${word}`,
    `${word}[^()]*\\)\\s*=>|${word}\\s*=>`,
    `(?:^|function)[^(]*\\([^)]*${word}`,
  ];
  return (
    new RegExp(`${word}(?!\\s*:)`).test(code) && !new RegExp(declarations.join('|')).test(code)
  );
}
