// Rewrites a start script that cannot run as it is, without losing the rest of it.

import { posix } from 'node:path';

const SCRIPT_CALL = /\b(?:npm|yarn|pnpm)(?: run(?:-script)?)? ([\w:.-]+)(?: --(?= ))?/g;
const ASSIGNMENT = /(?<=^|[\s"'])[A-Za-z_]\w*=(?:"[^"]*"|'[^']*'|[^\s&;"']*)/g;

/** Replaces each call of a package script, other than a build, with its text. */
export function expandScripts(command: string, scripts: Readonly<Record<string, string>>): string {
  return command.replaceAll(SCRIPT_CALL, (call, name: string) => {
    const { [name]: text, ...others } = scripts;
    return typeof text !== 'string' || name.startsWith('build')
      ? call
      : expandScripts(text, others);
  });
}

/** Replaces the words that name a file, with or without its extension. */
export function replaceFile(command: string, file: string, replacement: string): string {
  const toStem = (path: string): string => posix.normalize(path).replace(/\.[cm]?js$|\/$/, '');
  return command.replaceAll(/[^\s"'&;]+/g, (word) =>
    toStem(word) === toStem(file) ? replacement : word,
  );
}

/** Adds the variables of a script to the command that takes its place. */
export function withVariablesOf(script: string, command: string): string {
  const missing = (script.match(ASSIGNMENT) ?? []).filter((word) => !command.includes(word));
  return [...missing, command].join(' ');
}
