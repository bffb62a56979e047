import { spawn } from 'node:child_process';
import { dirname, resolve } from 'node:path';

import { makeFolder, writeAtomically } from '../../search/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { describeFileError } from '../io/file-error.ts';
import { printStderr } from '../io/output.ts';
import { catchSignals } from '../io/signals.ts';

/** @param flag The option with which the user can choose another path. */
export function writePage(file: string, html: string, noun: string, flag: string): void {
  // A signal must not end the process while the temporary file exists.
  const signals = catchSignals();
  try {
    makeFolder(dirname(resolve(file)));
    writeAtomically(file, html);
  } catch (error) {
    throw new CommandError(
      `cannot write the ${noun} to ${file}: ${describeFileError(file, error)}. Choose another path with ${flag}.`,
      EXIT.internal,
    );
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
