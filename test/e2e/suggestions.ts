// Collects the commands and flags that the CLI suggests in the output of any test.
// `support/check-suggestions.ts` passes each to the argument parser, and a workshop can run them.

import { createRequire } from 'node:module';
import { stripVTControlCharacters } from 'node:util';

import type { CliResult } from './cli.ts';

export interface Suggestion {
  /** The text in the output. */
  readonly text: string;
  readonly args: readonly string[];
  /** The command to which the suggested flags were added. */
  readonly base?: readonly string[];
  /** True for a command within a sentence, which may leave out its arguments. */
  readonly isMention?: boolean;
}

/** A command that fills the rest of its line or column. */
const COMMAND = /(?:^ *| {2}|: )npx splitbrain ((?:'[^'\n]*'|[^\s'#|&>]| (?! ))+)/gm;
const MENTION = /`(?:npx )?splitbrain ([^`]+)`/g;
const FLAG = String.raw`--?[a-z][\w-]*(?: (?!(?:to|and|or|if|for|in|with|without)\b)\w[\w/=-]*(?:\.+\w[\w/=-]*)*)?`;
const FLAGS = new RegExp(
  String.raw`\b(?:[Aa]dd|[Uu]se|continue with|replace ((?:--[\w-]+ )+)with) (${FLAG}(?: ${FLAG})*)`,
  'g',
);
const PLACEHOLDER = /<[\w -]+>|\.\.\.|…|\b[A-Z]+\b(?![\w./=-])/;

function splitWords(text: string): string[] {
  return (text.match(/(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+/g) ?? []).map((word) =>
    word.replaceAll(/'([^']*)'|"([^"]*)"|\\(.)/g, '$1$2$3'),
  );
}

/** Lists the suggestions in the output of a command. */
export function listSuggestions(args: readonly string[], result: CliResult): Suggestion[] {
  const isHelp =
    args.length === 0 || args.some((arg) => /^(?:help|-h|--help|completion)$/.test(arg));
  if (isHelp) return [];
  const isData = args.includes('--json') || args[0] === 'export' || args[0] === 'scenario';
  const output = stripVTControlCharacters(`${isData ? '' : result.stdout}\n${result.stderr}`)
    // The annotations of GitHub Actions escape their line breaks.
    .replaceAll(/^::.*/gm, '');
  const prose = output.replaceAll(/\s+/g, ' ');
  return [
    ...[...output.matchAll(COMMAND)].map(([, text]) => ({ text, args: splitWords(text) })),
    ...[...prose.matchAll(MENTION)].map(([, text]) => ({
      text,
      args: splitWords(text),
      isMention: true,
    })),
    // After a usage error, the advice may be about another command.
    ...[...(result.code === 64 ? [] : prose.matchAll(FLAGS))].map(
      ([text, replaced = '', flags]) => ({
        text,
        args: [...args.filter((arg) => !splitWords(replaced).includes(arg)), ...splitWords(flags)],
        base: args,
      }),
    ),
  ].filter(({ text }) => !PLACEHOLDER.test(text));
}

/** Suggestions of one kind have the same command and the same flags, with any values. */
export function getKind({ text, args, base }: Suggestion): string {
  const flags = (base === undefined ? args : text.split(' ')).filter((arg) => arg.startsWith('-'));
  return [args[0], ...flags].join(' ');
}

const unchecked = new Map<string, Suggestion>();

export function collectSuggestions(args: readonly string[], result: CliResult): CliResult {
  for (const one of listSuggestions(args, result)) unchecked.set(one.args.join('\0'), one);
  return result;
}

/** Returns a message for each new suggestion that the argument parser rejects. */
export async function checkSuggestions(): Promise<string[]> {
  const all = [...unchecked.values()];
  unchecked.clear();
  const problems: string[] = [];
  for (const { text, args, base, isMention } of all) {
    const { code, stderr } = await checkArguments(args);
    const mayBePartial = isMention === true || base !== undefined;
    const isPartial = /missing required argument|argument missing|required option/.test(stderr);
    if (code !== 0 && !(mayBePartial && isPartial))
      problems.push(`"${text}" gives \`splitbrain ${args.join(' ')}\`: ${stderr}`);
  }
  return problems;
}

export function checkArguments(args: readonly string[]): Promise<CliResult> {
  return createRequire(import.meta.url)('../../dist/cli/main.js').checkInProcess(args);
}
