import { escapeForTerminal, maskSecrets, setPhaseListener, visible } from '../../util/index.ts';
import { CommandError } from './exit-codes.ts';
import { drawStatus, printCiCommand, printStderr } from './output.ts';

const MODES = ['auto', 'line', 'none'] as const;
export type ProgressMode = (typeof MODES)[number];

/** The pause between two status lines doubles from the first value to the second. */
const MIN_LINE_GAP_MS = 2_000;
const MAX_LINE_GAP_MS = 30_000;

/**
 * Shows progress on stderr: the status of the command, and the phase that `reportPhase` names. It
 * redraws both in place on a terminal. Elsewhere and in CI, it prints each phase once, and the
 * status at growing intervals. Only the newest printer receives phases.
 */
export class ProgressPrinter {
  readonly #mode: 'redraw' | 'line' | 'none';
  // A phase can arrive during a run, when `process.stderr` may be that of a service.
  readonly #terminal = process.stderr;
  readonly #printedPhases = new Set<string>();
  #lineGapMs = MIN_LINE_GAP_MS;
  #lineAtMs = performance.now() + MIN_LINE_GAP_MS;
  #status: readonly string[] = [];
  #phase: string | null = null;

  /** @param quietMs In the mode `auto`, no status line is printed before this much time has passed. */
  constructor(requested: ProgressMode, prefersLines: boolean, quietMs = 0) {
    const mode = requested === 'auto' ? readDefaultMode() : requested;
    const redraws = this.#terminal.isTTY && process.env['CI'] === undefined && !prefersLines;
    this.#mode = mode === 'auto' ? (redraws ? 'redraw' : 'line') : mode;
    if (mode === 'auto' && quietMs > 0) {
      this.#lineAtMs = performance.now() + quietMs;
      this.#lineGapMs = quietMs;
    }
    setPhaseListener((phase) => {
      this.#showPhase(phase);
    });
  }

  /** On a terminal, the lines from `display` are shown instead of `line`. */
  show(line: string, display: () => readonly string[] = () => [line]): void {
    if (this.#mode === 'redraw') {
      this.#status = display();
      this.#draw();
    } else if (this.#mode === 'line' && performance.now() >= this.#lineAtMs) {
      this.#lineGapMs = Math.min(2 * this.#lineGapMs, MAX_LINE_GAP_MS);
      this.#lineAtMs = performance.now() + this.#lineGapMs;
      printStderr(line);
    }
  }

  /** Prints lines that stay above the status. */
  announce(lines: readonly string[]): void {
    if (this.#mode !== 'none') for (const line of lines) printStderr(line);
  }

  clear(): void {
    this.#status = [];
    this.#phase = null;
    drawStatus([]);
  }

  #showPhase(phase: string | null): void {
    this.#phase = phase;
    if (this.#mode === 'redraw') this.#draw();
    if (this.#mode !== 'line' || phase === null || this.#printedPhases.has(phase)) return;
    this.#printedPhases.add(phase);
    printCiCommand(`progress: ${escapeForTerminal(visible(maskSecrets(phase)), false)}`);
  }

  #draw(): void {
    const width = (this.#terminal.columns || 100) - 1;
    const lines = this.#phase === null ? this.#status : [...this.#status, `${this.#phase}...`];
    drawStatus(lines.map((line) => cutAtWord(visible(maskSecrets(line)), width)));
  }
}

/** Shortens a line to `width` characters, without splitting a word unless it is the only one. */
function cutAtWord(line: string, width: number): string {
  if (line.length <= width) return line;
  const start = line.slice(0, Math.max(0, width - 3));
  return `${start.replace(/(?<=\S) +\S*$/, '')} ...`.slice(0, width);
}

/** Erases the progress of a command that has ended, and ignores further phases. */
export function endProgress(): void {
  setPhaseListener(null);
  drawStatus([]);
}

function readDefaultMode(): ProgressMode {
  const value = process.env['SPLITBRAIN_PROGRESS'] ?? '';
  const mode = value === '' ? 'auto' : MODES.find((one) => one === value);
  if (mode === undefined)
    throw new CommandError(`SPLITBRAIN_PROGRESS=${value}: expected auto, line or none`);
  return mode;
}
