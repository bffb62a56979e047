import type { Writable } from 'node:stream';

import type { EventLoop, LibraryModules } from '../../node-internals/index.ts';
import type { NodeStart } from '../command/command-plan.ts';
import type { Ports } from '../globals/message-ports.ts';
import type { ProcessContext } from '../process-context.ts';
import type { ThreadGroup } from './thread-group.ts';
import type { ThreadProgram } from './worker-thread.ts';

type Print = (descriptor: number, bytes: Uint8Array) => void;

/** A preload that sets up tracing or logging would otherwise start further workers. */
export const NO_PRELOADS: NodeStart['preloads'] = { require: [], import: [] };

/** The start options of a worker thread or a forked process. */
export interface ThreadStart {
  readonly context: ProcessContext;
  /** Undefined for a forked process, which has its own threads. */
  readonly group?: ThreadGroup;
  /** Undefined for a forked process, whose main thread has the ID 0. */
  readonly threadId?: number;
  readonly print: Print;
  /** The code of a worker with `eval: true`. */
  readonly source?: string | undefined;
  /** The child's `process.execArgv`. Only a TypeScript loader among these has an effect. */
  readonly execArgv?: readonly string[] | undefined;
  /**
   * Connects the program to its parent. Returns the exports of `node:worker_threads` that differ
   * from those of a main thread.
   */
  readonly connect: (unpack: Ports['unpack'], process: NodeJS.Process) => object;
}

export interface WorkerDeps {
  readonly group: ThreadGroup;
  /** Undefined in the main program of a node. */
  readonly thread: ThreadStart | undefined;
  readonly createProgram: (
    start: Pick<NodeStart, 'entry' | 'argv' | 'env' | 'cwd' | 'preloads'>,
    thread: ThreadStart,
  ) => ThreadProgram;
}

/** The parts of a program that it needs to start another one. */
export interface ChildDeps extends WorkerDeps {
  readonly context: ProcessContext;
  readonly loop: EventLoop;
  readonly process: NodeJS.Process;
  readonly print: Print;
  readonly findChannel: LibraryModules['findChannel'];
}

/** Sends a child's output to its pipes, or else to the parent's output. */
export function createChildPrint(
  { loop, print }: ChildDeps,
  pipes: Readonly<Record<'stdout' | 'stderr', Writable | null>>,
): Print {
  const schedule = loop.createScheduler();
  return (descriptor, bytes) => {
    const pipe = descriptor === 1 ? pipes.stdout : pipes.stderr;
    const copy = Buffer.from(bytes);
    if (pipe === null) print(descriptor, bytes);
    else schedule('output', () => pipe.writableEnded || pipe.write(copy));
  };
}

export function toEnv(
  variables: Readonly<Record<string, string | number | boolean | undefined>>,
): Record<string, string> {
  const defined = Object.entries(variables).filter(([, value]) => value !== undefined);
  return Object.fromEntries(defined.map(([name, value]) => [name, String(value)]));
}
