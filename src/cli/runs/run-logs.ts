import { formatCommand, formatCount, visible } from '../../report/index.ts';
import { AmbientGuard, formatLogLine, type Simulation } from '../../sim/index.ts';
import { print, printLines } from '../io/output.ts';
import type { OpenedRun } from './open-run.ts';
import { selectRun } from './select-run.ts';

/** A service under load logs thousands of lines. The last ones are closest to the failure. */
const MAX_LINES = 200;

/** Collects the lines that the user's code logs in a run. */
export class RunLogs {
  readonly #isLive: boolean;
  readonly #lines: string[] = [];
  #count = 0;

  /** @param isLive Prints each line at once, so that it is there when a debugger pauses. */
  constructor(isLive: boolean) {
    this.#isLive = isLive;
  }

  attach(simulation: Simulation): void {
    simulation.observer!.onPrint = (node, text) => {
      const line = formatLogLine(simulation, node, visible(text));
      if (this.#isLive)
        AmbientGuard.runUnguarded(() => {
          print(line);
        });
      else this.#lines[this.#count++ % MAX_LINES] = line;
    };
  }

  print(opened: OpenedRun): void {
    if (this.#count === 0) return;
    const omitted = this.#count - this.#lines.length;
    if (omitted > 0) {
      const command = formatCommand('show', selectRun(opened), { kind: 'print' });
      print(`(${formatCount(omitted, 'earlier log line')}: ${command})`);
    }
    const oldest = omitted % MAX_LINES;
    printLines([...this.#lines.slice(oldest), ...this.#lines.slice(0, oldest), '']);
  }
}
