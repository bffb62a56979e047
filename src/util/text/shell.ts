// Writes commands for the user to paste: for cmd on Windows, and for a POSIX shell elsewhere.

import { visible } from './visible.ts';

type Shell = 'sh' | 'cmd';

/** The report page runs in a browser, which has no `process`. */
const HOST_SHELL: Shell =
  typeof process !== 'undefined' && process.platform === 'win32' ? 'cmd' : 'sh';

/**
 * Quotes text as one argument, in a way that both shells accept if there is one. Control characters
 * are escaped with `$'...'`, which bash, zsh and POSIX 2024 support. cmd has no way to write them.
 */
export function quoteShellArgument(text: string, shell: Shell = HOST_SHELL): string {
  if (visible(text) !== text)
    return `$'${text
      .replace(/[\\']/g, '\\$&')
      .replace(/[^ -~]/gu, (character) =>
        [...new TextEncoder().encode(character)]
          .map((byte) => `\\${byte.toString(8).padStart(3, '0')}`)
          .join(''),
      )}'`;
  if (/^[\w./:@%+=,-]+$/.test(text)) return text;
  if (!/["$`!]|\\(?:\\|$)/.test(text)) return `"${text}"`;
  // After `\"`, cmd would take the rest as unquoted.
  return shell === 'cmd'
    ? `"${text.replace(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`
    : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Sets variables for one command only. A seed that stayed set would limit all later test runs. */
export function formatWithVariables(
  variables: Readonly<Record<string, string>>,
  command: string,
  shell: Shell = HOST_SHELL,
): string {
  const settings = Object.entries(variables).map(([name, value]) =>
    shell === 'cmd' ? `set "${name}=${value}" ^&^&` : `${name}=${quoteShellArgument(value, shell)}`,
  );
  return [...(shell === 'cmd' ? ['cmd /c'] : []), ...settings, command].join(' ');
}
