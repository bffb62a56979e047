import { writeSync } from 'node:fs';

import type { Style } from '../../report/text/format.ts';
import { terminalText } from '../../util/text/plain-text.ts';
import { CommandError, EXIT } from './exit-codes.ts';

/**
 * Text for people or JSON, on stdout. What users wrote reaches neither a terminal nor a CI runner as a command. A reader that
 * went away (`| head`) changes nothing but that nothing is printed any more: the exit code is still the verdict.
 */
export function print(text: string): void {
  write(1, `${terminalText(text, hasColors(process.stdout))}\n`);
}

/** Lines for people; an end of line within one of them is text that somebody wrote. */
export function printLines(lines: Iterable<string>): void {
  for (const line of lines) print(oneLine(line));
}

/** Much text for stdout, written in large pieces: a system call for each of a million lines would cost more than they do. */
export class BufferedOutput {
  #text = '';

  /** A line for people. */
  line(text: string): void {
    this.text(`${terminalText(oneLine(text), hasColors(process.stdout))}\n`);
  }

  /** Data as it is, for another program; for people when a terminal reads. */
  text(text: string): void {
    this.#text += process.stdout.isTTY ? terminalText(text, true) : text;
    if (this.#text.length > MAX_BUFFERED) this.flush();
  }

  flush(): void {
    const text = this.#text;
    this.#text = '';
    if (text !== '') write(1, text);
  }
}

const MAX_BUFFERED = 1 << 16;

/** stderr is for people. Nobody to read it, or no room for it, is no reason to fail. */
export function tell(text: string): void {
  tellCommand(terminalText(text, hasColors(process.stderr)));
}

/** A command to a CI runner, on stderr; whoever composes it escapes what is in it. */
export function tellCommand(text: string): void {
  try {
    write(2, `${text}\n`);
  } catch {
    return;
  }
}

function oneLine(text: string): string {
  return text.includes('\n') ? text.replaceAll('\n', '\\n') : text;
}

let readerIsGone = false;

/** Whether nobody reads stdout any more: what only prints can end. */
export function isStdoutClosed(): boolean {
  return readerIsGone;
}

/** What a command ended with, and what it wrote. */
export interface Captured {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

let kept: Record<1 | 2, Buffer[]> | null = null;

/** Keeps what a command writes from the streams of the process. One command at a time. */
export async function captured(command: () => number | Promise<number>): Promise<Captured> {
  if (kept !== null) throw new Error('the output of another command is being captured');
  kept = { 1: [], 2: [] };
  const { 1: out, 2: err } = kept;
  try {
    const code = await command();
    return { code, stdout: String(Buffer.concat(out)), stderr: String(Buffer.concat(err)) };
  } finally {
    kept = null;
  }
}

function write(fd: 1 | 2, text: string): void {
  if (fd === 1 && readerIsGone) return;
  const bytes = Buffer.from(text);
  if (kept !== null) {
    kept[fd].push(bytes);
    return;
  }
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(fd, bytes, at);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EAGAIN') continue;
      if (code === 'EPIPE') {
        if (fd === 1) readerIsGone = true;
        return;
      }
      throw new CommandError(
        `cannot write to ${fd === 1 ? 'stdout' : 'stderr'}: ${(error as Error).message}. Free some space, or write elsewhere.`,
        EXIT.internal,
      );
    }
  }
}

/** Whether colours of our own may be in what goes to a stream. */
function hasColors(stream: { readonly isTTY?: boolean }): boolean {
  return stream.isTTY === true || isForced();
}

function isForced(): boolean {
  const forced = process.env['FORCE_COLOR'] ?? '';
  return forced !== '' && forced !== '0';
}

/** Columns of a line: as asked for (0: no limit), else the terminal's; what goes into a pipe is not cut. */
export function stdoutWidth(asked: number | undefined): number {
  if (asked !== undefined) return asked === 0 ? Infinity : asked;
  return process.stdout.isTTY ? process.stdout.columns : Infinity;
}

/** Colours and signs for stdout: `NO_COLOR` wins, then `FORCE_COLOR`, then whether a terminal reads. */
export function stdoutStyle(options: { color?: boolean; ascii?: boolean }): Style {
  const { env } = process;
  const noColor =
    (env['NO_COLOR'] ?? '') !== '' || options.color === false || env['TERM'] === 'dumb';
  const width = terminalColumns();
  return {
    color: !noColor && (isForced() || process.stdout.isTTY),
    ascii: options.ascii ?? false,
    ...(width === undefined ? {} : { width }),
  };
}

/** Columns that texts are broken for: the terminal's, or `COLUMNS` for a pager behind a pipe. */
function terminalColumns(): number | undefined {
  if (process.stdout.isTTY) return process.stdout.columns;
  const columns = Number(process.env['COLUMNS'] ?? '');
  return Number.isInteger(columns) && columns > 0 ? columns : undefined;
}
