// Overview: The CLI's contact with its process: output, progress, file writes, signals and exit
// codes.

import { writeSync } from 'node:fs';

import type { Style } from '../../report/index.ts';
import { escapeForTerminal, maskSecrets } from '../../util/index.ts';
import { CommandError, EXIT } from './exit-codes.ts';

/** Captured at load time, because progress is written during a run, when `node:fs` is guarded. */
const hostWriteSync = writeSync;

/**
 * Prints text or JSON on stdout. It is escaped, so that user data cannot inject terminal or CI
 * commands. If the pipe is closed (`| head`), output is dropped and the exit code is unaffected.
 */
export function print(text: string): void {
  write(1, `${escapeForTerminal(text, hasColors(process.stdout))}\n`);
}

/** Prints each item as one line. A newline inside an item comes from user data and is escaped. */
export function printLines(lines: Iterable<string>): void {
  for (const line of lines) print(escapeNewlines(line));
}

/** Buffers large output, because a system call per line would dominate the run time. */
export class BufferedOutput {
  #text = '';

  /** Adds an escaped, human-readable line. */
  line(text: string): void {
    this.text(`${escapeForTerminal(escapeNewlines(text), hasColors(process.stdout))}\n`);
  }

  /** Adds raw data. It is escaped only if stdout is a terminal. */
  text(text: string): void {
    this.#text += process.stdout.isTTY ? escapeForTerminal(text, true) : text;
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
export function printStderr(text: string): void {
  printCiCommand(escapeForTerminal(text, hasColors(process.stderr)));
}

/** Prints a CI workflow command on stderr. The caller must escape its contents. */
export function printCiCommand(text: string): void {
  try {
    write(2, `${text}\n`);
  } catch {
    return;
  }
}

let statusLineCount = 0;

/** Replaces the escaped status lines on the terminal's stderr. Any other output erases them. */
export function drawStatus(lines: readonly string[]): void {
  // Move the cursor to the first status line and erase everything below it.
  const up = statusLineCount > 1 ? `\u001b[${statusLineCount - 1}A` : '';
  const erase = statusLineCount > 0 ? `\r${up}\u001b[J` : '';
  statusLineCount = 0;
  try {
    write(2, erase + lines.join('\n'));
  } catch {
    return;
  }
  statusLineCount = lines.length;
}

function escapeNewlines(text: string): string {
  return text.includes('\n') ? text.replaceAll('\n', '\\n') : text;
}

let stdoutClosed = false;

/** Returns true once the stdout pipe is closed, so that callers can stop producing output. */
export function isStdoutClosed(): boolean {
  return stdoutClosed;
}

/** The exit code and output of a command. */
export interface Captured {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

let captureBuffers: Record<1 | 2, Buffer[]> | null = null;

/** Runs a command and captures its output instead of printing it. Calls must not overlap. */
export async function captureOutput(command: () => number | Promise<number>): Promise<Captured> {
  if (captureBuffers !== null) throw new Error('the output of another command is being captured');
  captureBuffers = { 1: [], 2: [] };
  const { 1: out, 2: err } = captureBuffers;
  try {
    const code = await command();
    return { code, stdout: String(Buffer.concat(out)), stderr: String(Buffer.concat(err)) };
  } finally {
    captureBuffers = null;
  }
}

function write(fd: 1 | 2, text: string): void {
  if (text === '' || (fd === 1 && stdoutClosed)) return;
  if (statusLineCount > 0) drawStatus([]);
  const bytes = Buffer.from(maskSecrets(text));
  if (captureBuffers !== null) {
    captureBuffers[fd].push(bytes);
    return;
  }
  for (let offset = 0; offset < bytes.length;) {
    try {
      offset += hostWriteSync(fd, bytes, offset);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EAGAIN') continue;
      if (code === 'EPIPE') {
        if (fd === 1) stdoutClosed = true;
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
  return stream.isTTY === true || isColorForced();
}

function isColorForced(): boolean {
  const forced = process.env['FORCE_COLOR'] ?? '';
  return forced !== '' && forced !== '0';
}

/**
 * Returns the requested width (0 means unlimited) or the terminal's. Piped output is not wrapped.
 */
export function getStdoutWidth(requested: number | undefined): number {
  if (requested !== undefined) return requested === 0 ? Infinity : requested;
  return getTerminalColumns() ?? Infinity;
}

/**
 * Returns the output style. `NO_COLOR` takes precedence over `FORCE_COLOR`, which takes precedence
 * over terminal detection.
 */
export function getStdoutStyle(options: { color?: boolean; ascii?: boolean }): Style {
  const { env } = process;
  const noColor =
    (env['NO_COLOR'] ?? '') !== '' || options.color === false || env['TERM'] === 'dumb';
  const width = getTerminalColumns();
  return {
    color: !noColor && (isColorForced() || process.stdout.isTTY),
    ascii: options.ascii ?? false,
    ...(width === undefined ? {} : { width }),
  };
}

/**
 * Returns the width for wrapping text: the terminal's, or `COLUMNS` if the output is piped to a
 * pager.
 */
function getTerminalColumns(): number | undefined {
  if (process.stdout.isTTY && process.stdout.columns > 0) return process.stdout.columns;
  const columns = Number(process.env['COLUMNS'] ?? '');
  return Number.isInteger(columns) && columns > 0 ? columns : undefined;
}
