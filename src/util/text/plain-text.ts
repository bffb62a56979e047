import { spelledOut, visible } from './visible.ts';

/**
 * What users wrote, as text for whoever reads it. There is one function for each reader: a terminal or a CI log, a workflow
 * command, Markdown, a spreadsheet. Those who print compose their lines with {@link visible}; these have the last word.
 */

/** Not the end of a line, a tab, or (in the second group) a colour of our own. */
const CONTROLS =
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;
const CONTROLS_BUT_COLORS =
  /(?!\u001b\[(?:0|1|2|31|32|33|36)m)[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;
/** `::error::` at the beginning of a line, and `##[error]`, `##vso[` anywhere, are commands to a CI runner. */
const WORKFLOW_COMMAND = /^([^\S\n]*):(?=:[a-z])|#(?=#(?:\[|[a-z]+\[))/gim;

/** Lines for a terminal or a log: they can neither steer the one nor command the other. JSON stays the same JSON. */
export function terminalText(text: string, colors: boolean): string {
  return text
    .replace(colors ? CONTROLS_BUT_COLORS : CONTROLS, spelledOut)
    .replace(WORKFLOW_COMMAND, (command, margin: string | undefined) =>
      command.endsWith(':') ? `${margin ?? ''}\\u003a` : '\\u0023',
    );
}

/** The message of a workflow command of GitHub: `::error::<message>`. */
export function workflowMessage(text: string): string {
  return text
    .replaceAll('%', '%25')
    .split(/\r?\n/)
    .map((line) => visible(line))
    .join('%0A');
}

/** A parameter of a workflow command: `file=<parameter>,title=...`. */
export function workflowParameter(text: string): string {
  return workflowMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/** Markdown that shows the text as it is, on one line; also in a table, where `|` would begin a cell. */
export function markdownText(text: string): string {
  return (
    visible(text.replace(/\s+/g, ' '))
      .replace(/[\\`*_[\]<>#|~&$]/g, '\\$&')
      // GitHub would tell the person of this name.
      .replace(/(?<!\w)@(?=[a-z\d])/gi, '@\u2060')
      .replace(/^([+-]|\d+[.)])(?= )/, '\\$1')
  );
}

/** A piece of code in a line or a table's cell of Markdown: the fence is longer than any run of backticks in it. */
export function markdownCode(text: string): string {
  const line = visible(text.replace(/\s+/g, ' ')).replaceAll('|', '\\|');
  const longest = Math.max(0, ...[...line.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const fence = '`'.repeat(longest + 1);
  const room = longest > 0 ? ' ' : '';
  return `${fence}${room}${line}${room}${fence}`;
}

/** Text that a spreadsheet would take for a formula begins with an apostrophe; numbers are no formulas. */
export function spreadsheetText(text: string): string {
  return /^[=+\-@\t\r]/.test(text) && !/^[+-]?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text)
    ? `'${text}`
    : text;
}

/** Begins with a capital letter, unless one of `names` begins it: names are written as they are. */
export function asSentence(text: string, names: readonly string[]): string {
  const [first = ''] = /^\S+/.exec(text) ?? [];
  return names.includes(first.replace(/'s$/, ''))
    ? text
    : text.charAt(0).toUpperCase() + text.slice(1);
}
