import { maskSecrets, Replacements } from '../../util/index.ts';
import type { Simulation } from './simulation.ts';

/** The other methods of `console` print through these, or through the streams. */
const CONSOLE_METHODS = ['log', 'info', 'debug', 'warn', 'error'] as const;

/**
 * Records what a node writes to the host's console, stdout or stderr in the trace. The lines are
 * not hashed, so adding one keeps the run.
 * @internal
 */
export class NodeOutput {
  /** Whether the lines are also printed. The command line shows them in its timeline instead. */
  static isEchoed = true;
  readonly #simulation: Simulation;
  readonly #replacements = new Replacements();
  #isEchoing = false;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  enter(): void {
    const host = (globalThis as { readonly process?: Partial<NodeJS.Process> }).process;
    if (host?.getBuiltinModule === undefined) return;
    const { format } = host.getBuiltinModule('node:util');
    for (const method of CONSOLE_METHODS) {
      const print = console[method].bind(console);
      this.#replacements.setValue(console, method, (...args: unknown[]) => {
        if (this.#isFromNode) this.#record(format(...args), print);
        else print(...args);
      });
    }
    for (const stream of [host.stdout!, host.stderr!]) {
      const write = stream.write.bind(stream) as (...args: unknown[]) => boolean;
      this.#replacements.setValue(
        stream,
        'write',
        (chunk: string | Uint8Array, ...rest: unknown[]) => {
          if (!this.#isFromNode) return write(chunk, ...rest);
          const text = typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk);
          this.#record(text.replace(/\n$/, ''), (line) => write(`${line}\n`));
          rest.find((arg): arg is (error: null) => void => typeof arg === 'function')?.(null);
          return true;
        },
      );
    }
  }

  leave(): void {
    this.#replacements.undo();
  }

  get #isFromNode(): boolean {
    return this.#simulation.guard.runningNode >= 0 && !this.#isEchoing;
  }

  #record(text: string, echo: (line: string) => void): void {
    const simulation = this.#simulation;
    const node = simulation.guard.runningNode;
    for (const line of text.split('\n')) {
      simulation.hosts[node]!.print(line);
      if (!NodeOutput.isEchoed) continue;
      this.#isEchoing = true;
      try {
        echo(formatLogLine(simulation, node, maskSecrets(line)));
      } finally {
        this.#isEchoing = false;
      }
    }
  }
}

/** Prefixes a line with its node and the current time. */
export function formatLogLine(simulation: Simulation, node: number, line: string): string {
  return `[${simulation.nameOf(node)} ${(simulation.elapsedUs / 1e6).toFixed(6)}s] ${line}`;
}
