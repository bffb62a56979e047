import { EventEmitter } from 'node:events';
import { resolve } from 'node:path/posix';
import { PassThrough, Writable } from 'node:stream';
import { inspect } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { ChildProcess, type ForkOptions } from 'node:child_process';

import { ProcessExit } from '../../../sim/index.ts';
import { toError } from '../../../util/index.ts';
import { withEnvironments } from '../globals/message-clone.ts';
import type { Ports } from '../globals/message-ports.ts';
import { serviceGlobal } from '../isolation/service-global.ts';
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
import { createNodeError, fileUrlToPosixPath } from '../../node-internals/index.ts';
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
const MESSAGE_TYPES = ['string', 'object', 'number', 'boolean'];
const STDIO = ['stdin', 'stdout', 'stderr'] as const;

export function createFork(deps: ChildDeps, getPorts: () => Ports): Fork {
  const { context, group, loop, process } = deps;
  const reject = (feature: string, advice: string): Error =>
    rejectFeature(context, feature, advice);

  return (script, args, options, prepare) => {
    if (context.hasEnded) throw new ProcessExit('the process has ended');
    const pipes = findPipes(options, reject);
    const cwd = resolve(process.cwd(), toPath(options.cwd ?? '.'));
    if (options.cwd !== undefined && !process.getBuiltinModule('fs').existsSync(`${cwd}/`))
      throw reject(
        'child_process.fork in a missing folder',
        `Node.js would fail with ENOENT. Create ${cwd} first.`,
      );
    const { port1, port2 } = new (getPorts().MessageChannel)();
    const task = loop.task();
    const schedule = loop.createScheduler();
    task.begin('ProcessWrap');
    /** Signals that the child had no listener for, by the exit code that they cause. */
    const signals = new Map<number, string>();
    let childPort: Pick<Port, 'close'> = port1;
    let deliverSignal: ((name: string) => void) | null = null;
    const thread = group.add((code, uncaught) => {
      if (uncaught !== null) {
        // Otherwise a primary that replaces its crashed workers would hide their bugs.
        context.host.simulation.recordFailure(context.tcp.host, toError(uncaught.error));
        print(2, Buffer.from(`${inspect(uncaught.error)}\n`));
      }
      childPort.close();
      schedule('child exit', () => {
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
      const name = getSignalName(signal);
      child.killed = true;
      thread.schedule(name, context.host.nowUs, () => deliverSignal?.(name));
      return true;
    };
    const write = (): never => {
      throw reject('the stdin of a forked process', 'Send the input with child.send().');
    };
    // The constructor would create a native handle.
    const emitter = Reflect.construct(EventEmitter, [], ChildProcess) as EventEmitter;
    const child = Object.assign(connectIpc(emitter, port1, options, reject), {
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

    const entry = resolve(cwd, toPath(script));
    const spawnargs = [
      process.execPath,
      ...(options.execArgv ?? process.execArgv),
      toPath(script),
      ...args.map(String),
    ];
    const stdio = [child.stdin, child.stdout, child.stderr, null];
    Object.assign(child, { stdio, spawnfile: process.execPath, spawnargs });
    const spawnOptions = { ...options, file: process.execPath, args: spawnargs };
    deps.findChannel('child_process')?.publish({ process: child });
    deps
      .findChannel('tracing:child_process.spawn:start')
      ?.publish({ process: child, options: spawnOptions });
    deps.findChannel('tracing:child_process.spawn:end')?.publish({ process: child });
    const env = toEnv(options.env ?? process.env);
    if (prepare === undefined) delete env['NODE_UNIQUE_ID'];
    const channel = getPorts().pack(port2, [port2]);
    const connect: ThreadStart['connect'] = (unpack, own) => {
      const [ownPid, killSelf] = [own.pid, own.kill.bind(own)];
      const killAny = (pid: number, signal?: string | number): boolean => {
        if (pid !== child.pid) return process.kill(pid, signal);
        const name = signal === 0 ? null : getSignalName(signal ?? 'SIGTERM');
        if (name !== null && own.listenerCount(name) === 0)
          signals.set(SIGNAL_EXIT_CODE + SIGNALS[name as NodeJS.Signals], name);
        return killSelf(ownPid, signal);
      };
      deliverSignal = (name) => killAny(child.pid, name);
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
    if (options.execArgv !== process.execArgv && (options.execArgv?.length ?? 0) > 0)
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
  if (Array.isArray(stdio) && !stdio.includes('ipc'))
    throw createNodeError('ERR_CHILD_PROCESS_IPC_REQUIRED', 'options.stdio');
  const modes = Array.isArray(stdio)
    ? stdio
    : STDIO.map(() => stdio ?? (silent ? 'pipe' : 'inherit'));
  const [stdin, stdout, stderr] = STDIO.map((_, at) => (modes[at] ?? 'pipe') === 'pipe');
  return { stdin: stdin!, stdout: stdout!, stderr: stderr! };
}

/** Node.js reserves these messages for itself. */
function isInternal(message: unknown): boolean {
  const { cmd } = Object(message) as { readonly cmd?: unknown };
  return typeof cmd === 'string' && cmd.startsWith('NODE_');
}

function connectIpc(
  emitter: NodeJS.EventEmitter,
  port: Port,
  { serialization }: ForkOptions,
  reject: (feature: string, advice: string) => Error,
): IpcEnd {
  const encode = (message: unknown): unknown =>
    serialization === 'advanced'
      ? new Uint8Array(withEnvironments(message, serialize))
      : JSON.stringify(message);
  const decode = (data: unknown): unknown =>
    typeof data === 'string'
      ? serviceGlobal.JSON.parse(data)
      : deserialize(Buffer.from(data as Uint8Array));
  const send = (message: unknown, ...rest: unknown[]): boolean => {
    if (message === undefined) throw createNodeError('ERR_MISSING_ARGS', 'message');
    if (end.connected && !MESSAGE_TYPES.includes(typeof message))
      throw createNodeError('ERR_INVALID_ARG_TYPE', 'message', MESSAGE_TYPES, message);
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
    if (error === null) port.postMessage(encode(message));
    void Promise.resolve().then(() => {
      if (done !== undefined) done(error);
      else if (error !== null) end.emit('error', error);
    });
    return error === null;
  };
  const disconnect = (): void => {
    if (!end.connected) end.emit('error', createNodeError('ERR_IPC_DISCONNECTED'));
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
    Object.assign(end, { connected: false, channel: null });
    end.emit('disconnect');
  });
  // As in Node.js, messages wait for the first listener, and listeners keep the process alive.
  const isIpcEvent = (name: unknown): boolean => name === 'message' || name === 'disconnect';
  end.on('newListener', (name: string) => {
    if (name === 'message' && port.listenerCount(name) === 0)
      port.on(name, (data) => {
        const message = decode(data);
        end.emit(isInternal(message) ? 'internalMessage' : name, message, undefined);
      });
    if (isIpcEvent(name)) port.ref();
  });
  end.on('removeListener', (name: string) => {
    if (isIpcEvent(name) && end.listenerCount('message') + end.listenerCount('disconnect') === 0)
      port.unref();
  });
  return end;
}
