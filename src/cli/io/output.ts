import { writeSync } from 'node:fs';

import type { Style } from '../../report/text/format.ts';
import { terminalText } from '../../util/text/plain-text.ts';
import { CommandError, EXIT } from './exit-codes.ts';

/**
 * Prints text or JSON on stdout. It is escaped, so that user data cannot inject terminal or CI
 * commands. If the pipe is closed (`| head`), output is dropped and the exit code is unaffected.
 */
export function print(text: string): void {
  write(1, `${terminalText(text, hasColors(process.stdout))}\n`);
}

/** Prints each item as one line. A newline inside an item comes from user data and is escaped. */
export function printLines(lines: Iterable<string>): void {
  for (const line of lines) print(oneLine(line));
}

/** Buffers large output, because a system call per line would dominate the run time. */
export class BufferedOutput {
  #text = '';

  /** Adds an escaped, human-readable line. */
  line(text: string): void {
    this.text(`${terminalText(oneLine(text), hasColors(process.stdout))}\n`);
  }

  /** Adds raw data. It is escaped only if stdout is a terminal. */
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

/** Prints an escaped message on stderr. Write errors are ignored. */
export function tell(text: string): void {
  tellCommand(terminalText(text, hasColors(process.stderr)));
}

/** Prints a CI workflow command on stderr. The caller must escape its contents. */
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

/** Returns true once the stdout pipe is closed, so that callers can stop producing output. */
export function isStdoutClosed(): boolean {
  return readerIsGone;
}

/** The exit code and output of a command. */
export interface Captured {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

let kept: Record<1 | 2, Buffer[]> | null = null;

/** Runs a command and captures its output instead of printing it. Calls must not overlap. */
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
        `cannot write to ${fd === 1 ? 'stdout' : 'stderr'}: ${(error as Error).message}. Free some space, or redirect the output.`,
        EXIT.internal,
      );
    }
  }
}

/** Returns true if colour codes may be written to the stream. */
function hasColors(stream: { readonly isTTY?: boolean }): boolean {
  return stream.isTTY === true || isForced();
}

function isForced(): boolean {
  const forced = process.env['FORCE_COLOR'] ?? '';
  return forced !== '' && forced !== '0';
}

/**
 * Returns the requested width (0 means unlimited) or the terminal's. Piped output is not truncated.
 */
export function stdoutWidth(asked: number | undefined): number {
  if (asked !== undefined) return asked === 0 ? Infinity : asked;
  return process.stdout.isTTY ? process.stdout.columns : Infinity;
}

/**
 * Returns the output style. `NO_COLOR` takes precedence over `FORCE_COLOR`, which takes precedence
 * over terminal detection.
 */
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

/**
 * Returns the width for wrapping text: the terminal's, or `COLUMNS` if the output is piped to a
 * pager.
 */
function terminalColumns(): number | undefined {
  if (process.stdout.isTTY) return process.stdout.columns;
  const columns = Number(process.env['COLUMNS'] ?? '');
  return Number.isInteger(columns) && columns > 0 ? columns : undefined;
}
