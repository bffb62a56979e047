import { printStderr } from '../io/output.ts';
import { catchSignals } from '../io/signals.ts';
import { toError, writeOutput, type OutputKind } from '../../util/index.ts';

export function writePage(file: string, kind: OutputKind, html: string): void {
  // A signal must not end the process while the temporary file exists.
  const signals = catchSignals();
  try {
    // The page's data is masked already, and a mask could break its code.
    writeOutput(file, kind, html, { mask: false });
  } finally {
    signals.release();
  }
}

/** Starts the operating system's opener without waiting for the browser. */
export async function openInBrowser(location: string): Promise<void> {
  const { default: open } = await import('open');
  try {
    await open(location);
  } catch (error) {
    printStderr(`could not start a browser (${toError(error).message}): open the page manually`);
  }
}
