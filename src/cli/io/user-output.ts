/**
 * Keeps what the user's code prints out of a command's output, which `output.ts` writes to the file
 * descriptor. A terminal is left alone, because the debugger's prompt needs its stream.
 */
export function redirectUserOutput(): void {
  const { stdout, stderr } = process;
  if (stdout.isTTY) return;
  // Loggers such as pino write to `fd`.
  Object.assign(stdout, { write: stderr.write.bind(stderr), fd: stderr.fd });
  stderr.on('drain', () => stdout.emit('drain'));
}
