import { EventEmitter } from 'node:events';
import { resolve } from 'node:path/posix';
import { PassThrough, Writable } from 'node:stream';
import { inspect } from 'node:util';
import type { ForkOptions } from 'node:child_process';

import { ProcessExit } from '../../../sim/index.ts';
import { toError } from '../../../util/index.ts';
import type { Ports } from '../globals/message-ports.ts';
import { getSignalName } from '../process/process-object.ts';
import {
  createChildPrint,
  NO_PRELOADS,
  toEnv,
  type ChildDeps,
  type ThreadStart,
} from '../worker-threads/child-program.ts';
import type { WorkerThread } from '../worker-threads/worker-thread.ts';
import { rejectFeature } from './unsupported-apis.ts';
import { fileUrlToPosixPath } from '../../node-internals/index.ts';
import { SIGNALS } from '../process/signals.ts';

type Port = InstanceType<Ports['MessagePort']>;

/** Either end of an IPC channel: a `ChildProcess`, or the child's `process`. */
export interface IpcEnd extends NodeJS.EventEmitter {
  connected: boolean;
  send(...args: unknown[]): boolean;
  disconnect(): void;
}

export interface ForkedProcess extends IpcEnd {
  readonly pid: number;
  readonly exitCode: number | null;
  readonly signalCode: string | null;
  kill(signal?: string | number): boolean;
}

/** Starts a Node.js script as another process on the same node. */
export type Fork = (
  script: string | URL,
  args: readonly unknown[],
  options: ForkOptions,
  /** Called in the child before its script runs. */
  prepare?: (process: NodeJS.Process, thread: WorkerThread) => void,
) => { readonly child: ForkedProcess; readonly thread: WorkerThread };

const SIGNAL_EXIT_CODE = 128;
const STDIO = ['stdin', 'stdout', 'stderr'] as const;

export function createFork(deps: ChildDeps, getPorts: () => Ports): Fork {
  const { context, group, loop, process } = deps;
  const reject = (feature: string, advice: string): Error =>
    rejectFeature(context, feature, advice);

  return (script, args, options, prepare) => {
    if (context.hasEnded) throw new ProcessExit('the process has ended');
    const pipes = findPipes(options, reject);
    const { port1, port2 } = new (getPorts().MessageChannel)();
    const task = loop.task();
    task.begin('ProcessWrap');
    /** Signals that the child has been sent, by the exit code that they cause. */
    const signals = new Map<number, string>();
    const recordSignal = (signal: string | number): string => {
      const name = getSignalName(signal);
      signals.set(SIGNAL_EXIT_CODE + SIGNALS[name as NodeJS.Signals], name);
      return name;
    };
    let childPort: Pick<Port, 'close'> = port1;
    let deliverSignal: ((name: string) => void) | null = null;
    const thread = group.add((code, uncaught) => {
      if (uncaught !== null) {
        // Otherwise a primary that replaces its crashed workers would hide their bugs.
        context.host.simulation.recordFailure(context.tcp.host, toError(uncaught.error));
        print(2, Buffer.from(`${inspect(uncaught.error)}\n`));
      }
      childPort.close();
      loop.scheduleCallback('child exit', () => {
        task.end();
        child.signalCode = signals.get(code) ?? null;
        child.exitCode = child.signalCode === null ? code : null;
        child.stdout?.end();
        child.stderr?.end();
        child.emit('exit', child.exitCode, child.signalCode);
        loop.afterClose(() => child.emit('close', child.exitCode, child.signalCode));
      });
    });
    const kill = (signal: string | number = 'SIGTERM'): boolean => {
      if (signal === 0 || !thread.isRunning) return thread.isRunning;
      const name = recordSignal(signal);
      child.killed = true;
      thread.schedule(name, context.host.nowUs, () => deliverSignal?.(name));
      return true;
    };
    const write = (): never => {
      throw reject('the stdin of a forked process', 'Send the input with child.send().');
    };
    const child = Object.assign(connectIpc(new EventEmitter(), port1, options, reject), {
      pid: process.pid * 100 + group.startedCount,
      exitCode: null as number | null,
      signalCode: null as string | null,
      killed: false,
      stdin: pipes.stdin ? new Writable({ write }) : null,
      stdout: pipes.stdout ? new PassThrough() : null,
      stderr: pipes.stderr ? new PassThrough() : null,
      kill,
      ref: () => {
        task.ref();
      },
      unref: () => {
        task.unref();
      },
    });
    const print = createChildPrint(deps, child);
    const killOther = process.kill.bind(process);
    process.kill = (pid, signal) => (pid === child.pid && kill(signal)) || killOther(pid, signal);

    const cwd = resolve(process.cwd(), toPath(options.cwd ?? '.'));
    const entry = resolve(cwd, toPath(script));
    const env = toEnv(options.env ?? process.env);
    if (prepare === undefined) delete env['NODE_UNIQUE_ID'];
    const channel = getPorts().pack(port2, [port2]);
    const connect: ThreadStart['connect'] = (unpack, own) => {
      const [ownPid, killSelf] = [own.pid, own.kill.bind(own)];
      deliverSignal = (name) => killSelf(ownPid, name);
      const killAny = (pid: number, signal?: string | number): boolean => {
        if (pid !== child.pid) return process.kill(pid, signal);
        if (signal !== 0) recordSignal(signal ?? 'SIGTERM');
        return killSelf(ownPid, signal);
      };
      Object.assign(own, { pid: child.pid, ppid: process.pid, kill: killAny });
      const port = unpack(channel) as Port;
      childPort = port;
      connectIpc(own, port, options, reject);
      return {};
    };
    thread.schedule('child start', context.host.nowUs, () => {
      Object.assign(thread.context, { descriptors: new Map() });
      const start = { entry, argv: args.map(String), env, cwd, preloads: NO_PRELOADS };
      const own = { context: thread.context, print, connect, execArgv: options.execArgv };
      thread.program = deps.createProgram(start, own);
      prepare?.(thread.program.process, thread);
      void thread.program.onStart?.();
    });
    loop.scheduleCallback('spawn', () => child.emit('spawn'));
    if ((options.execArgv?.length ?? 0) > 0)
      context.host.simulation.limits.note({
        kind: 'worker-options',
        message: `${context.env.name} passes execArgv to a forked process. It has no effect in the simulation.`,
      });
    return { child, thread };
  };
}

const toPath = (path: string | URL): string =>
  typeof path === 'string' ? path : fileUrlToPosixPath(path);

/** Returns which standard streams are pipes. The others go to the service's log. */
function findPipes(
  { stdio, silent, execPath, signal, timeout }: ForkOptions,
  reject: (feature: string, advice: string) => Error,
): Readonly<Record<(typeof STDIO)[number], boolean>> {
  if (signal !== undefined || (timeout ?? 0) > 0)
    throw reject('child_process.fork with signal or timeout', 'Call child.kill() instead.');
  if (execPath !== undefined && !/\bnode$/.test(execPath))
    throw reject('child_process.fork with execPath', 'Run that program as a separate service.');
  const modes = Array.isArray(stdio)
    ? stdio
    : STDIO.map(() => stdio ?? (silent ? 'pipe' : 'inherit'));
  const [stdin, stdout, stderr] = STDIO.map((_, at) => (modes[at] ?? 'pipe') === 'pipe');
  return { stdin: stdin!, stdout: stdout!, stderr: stderr! };
}

function connectIpc(
  emitter: NodeJS.EventEmitter,
  port: Port,
  { serialization }: ForkOptions,
  reject: (feature: string, advice: string) => Error,
): IpcEnd {
  const send = (message: unknown, ...rest: unknown[]): boolean => {
    const done = rest.find((one) => typeof one === 'function') as
      | ((error: Error | null) => void)
      | undefined;
    if (typeof rest[0] === 'object' && rest[0] !== null)
      throw reject(
        'a socket or server in an IPC message',
        'Let each worker listen on the port itself, or use `replicas`.',
      );
    const error = end.connected
      ? null
      : Object.assign(new Error('Channel closed'), { code: 'ERR_IPC_CHANNEL_CLOSED' });
    if (error === null)
      port.postMessage(
        serialization === 'advanced' ? message : JSON.parse(JSON.stringify(message)),
      );
    void Promise.resolve().then(() => {
      if (done !== undefined) done(error);
      else if (error !== null) end.emit('error', error);
    });
    return error === null;
  };
  const disconnect = (): void => {
    end.connected = false;
    port.close();
  };
  const channel = {
    ref: () => {
      port.ref();
    },
    unref: () => {
      port.unref();
    },
  };
  const end: IpcEnd = Object.assign(emitter, { connected: true, send, disconnect, channel });
  port.on('close', () => {
    end.connected = false;
    end.emit('disconnect');
  });
  // As in Node.js, messages wait for the first listener, and listeners keep the process alive.
  const isIpcEvent = (name: unknown): boolean => name === 'message' || name === 'disconnect';
  end.on('newListener', (name: string) => {
    if (name === 'message' && port.listenerCount(name) === 0)
      port.on(name, (message) => end.emit(name, message));
    if (isIpcEvent(name)) port.ref();
  });
  end.on('removeListener', (name: string) => {
    if (isIpcEvent(name) && end.listenerCount('message') + end.listenerCount('disconnect') === 0)
      port.unref();
  });
  return end;
}
