import { createInterface, type Interface } from 'node:readline';

import { onNextMacrotask } from '../../sim/index.ts';
import { EXIT } from '../io/exit-codes.ts';
import { isStdoutClosed, print, printLines, printStderr } from '../io/output.ts';
import { COMMAND_NAMES, runLine } from './commands.ts';
import type { Stepper } from './stepper.ts';

const PROMPT = '(step) ';
/** The exit code after Ctrl-C. */
const INTERRUPTED = 130;

/**
 * Reads commands until `quit` or the end of the input. Piped commands are echoed before their
 * output, so that it reads like a session. If one of them fails, the exit code is 64.
 */
export async function runSession(stepper: Stepper): Promise<number> {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  print(`${stepper.formatPosition()}   (type help for the commands)`);
  return isTerminal ? runInteractively(stepper) : runFromPipe(stepper);
}

async function runInteractively(stepper: Stepper): Promise<number> {
  const terminal = createInterface({
    input: process.stdin,
    output: process.stdout,
    prompt: PROMPT,
    completer: (line: string) => [COMMAND_NAMES.filter((name) => name.startsWith(line)), line],
  });
  let code: number = EXIT.ok;
  terminal.on('SIGINT', () => {
    code = INTERRUPTED;
    terminal.close();
  });
  terminal.prompt();
  let last = 'step';
  for await (const line of lines(terminal)) {
    const text = line.trim() === '' ? last : line.trim();
    if (isQuit(text)) break;
    last = text;
    await execute(stepper, text);
    terminal.prompt();
  }
  terminal.close();
  return code;
}

async function runFromPipe(stepper: Stepper): Promise<number> {
  let code: number = EXIT.ok;
  for await (const line of lines(createInterface({ input: process.stdin }))) {
    const text = line.trim();
    if (text === '' || text.startsWith('#')) continue;
    print(`${PROMPT}${text}`);
    if (isQuit(text) || isStdoutClosed()) break;
    if (!(await execute(stepper, text))) code = EXIT.usage;
  }
  return code;
}

async function* lines(terminal: Interface): AsyncGenerator<string> {
  for await (const line of terminal) yield line;
}

function isQuit(text: string): boolean {
  return text === 'quit' || text === 'q' || text === 'exit';
}

/** Returns false if the command failed. */
async function execute(stepper: Stepper, text: string): Promise<boolean> {
  try {
    // A command may rerun async code, which only works in a fresh macrotask.
    await onNextMacrotask(() => {
      printLines(runLine(stepper, text));
    });
    print(stepper.formatPosition());
    return true;
  } catch (error) {
    const { name, message } = error as Error;
    if (!['StepError', 'PositionError', 'CommandError'].includes(name)) throw error;
    printStderr(`error: ${message}`);
    return false;
  }
}
