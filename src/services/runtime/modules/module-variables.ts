// Packages keep counters, lazily filled caches and buffers of random bytes in top-level variables.
// A reused process must reset them to behave like a new one. They are found by their text, because
// parsing every package would cost more than reuse saves. A name that turns out not to be a
// variable is harmless: it never changes, or it cannot be read.

import type { ModuleSource } from './service-script.ts';
import { isInstalled } from './typescript/source-files.ts';

/** Access to one top-level variable of a loaded file. */
export type ModuleVariable = readonly [read: () => unknown, write: (value: unknown) => void];

const DECLARATION = /^(?:export )?(?:let|var) (.{1,400})$/gm;
const BRACKETED = /\([^()]*\)|\[[^[\]]*\]|\{[^{}]*\}/g;
const DECLARED_NAME = /(?:^|,)\s*([A-Za-z_$][\w$]*)(?=\s*(?:[,;]|=[^=>]|$))/g;
const RESERVED =
  /^(?:arguments|await|eval|false|implements|interface|let|null|package|private|protected|public|static|this|true|yield)$/;
/** Bundlers assign top-level variables in initializers that run only once. */
const LAZY_BUNDLE = /^(?:var|const) __esm(?:Min)? =/m;

/** Lists the top-level variables that the file assigns again. */
function findReassigned(source: string): string[] {
  const names = [...source.matchAll(DECLARATION)]
    .flatMap(([, line]) => [
      ...line!
        .replaceAll(BRACKETED, '')
        .replace(/(?:[([{'"`/]|;).*/, '')
        .matchAll(DECLARED_NAME),
    ])
    .map(([, name]) => name!)
    .filter((name) => !RESERVED.test(name));
  if (names.length === 0 || LAZY_BUNDLE.test(source)) return [];
  const name = names.join('|').replaceAll('$', '\\$');
  const assignment = new RegExp(
    `(?<![\\w$.]|(?:let|var|const) )(?:(${name})\\s*(?:\\+\\+|--|[-+|&?]{0,2}=(?![=>]))|(?:\\+\\+|--)(${name})(?![\\w$.]))`,
    'g',
  );
  return [
    ...new Set([...source.matchAll(assignment)].map(([, first, second]) => first ?? second!)),
  ];
}

/** Returns a statement for the end of a file that passes its variables to the function `callback`. */
export function exposeVariables({ path, code }: ModuleSource, callback: string): string {
  if (!isInstalled(path)) return '';
  const variables = findReassigned(code).map(
    (name) => `[()=>${name},${name}$=>{${name}=${name}$}]`,
  );
  return variables.length === 0 ? '' : `;${callback}(null,[${variables.join()}])`;
}
