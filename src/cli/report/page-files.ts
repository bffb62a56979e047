import { spawn } from 'node:child_process';

import { printStderr } from '../io/output.ts';
import { catchSignals } from '../io/signals.ts';
import { writeOutput, type OutputKind } from '../../util/index.ts';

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
export function openInBrowser(location: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open']
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '']
        : ['xdg-open'];
  const child = spawn(command, [...args, location], { detached: true, stdio: 'ignore' });
  child.on('error', () => {
    printStderr(`could not start ${command}: open the page in a browser manually`);
  });
  child.unref();
}
