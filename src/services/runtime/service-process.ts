import { reportMissingPartsTo } from '../../node-internals/library/missing-parts.ts';
import type { NodeEnv, NodeProgram } from '../../sim/engine/env.ts';
import { PRINT } from '../../sim/engine/event-kind.ts';
import { AmbientGuard } from '../../sim/guard/guard.ts';
import { IncarnationEnv } from '../../sim/engine/node-env.ts';
import { settle } from '../../sim/engine/settle.ts';
import { Trace } from '../../sim/engine/trace.ts';
import { BuiltIns } from './built-ins/built-ins.ts';
import { Chance } from './globals/chance.ts';
import { Clocks } from './globals/clocks.ts';
import { createNextTick } from './isolation/job-queues.ts';
import { createModuleFunctions } from './isolation/module-functions.ts';
import { ProcessIsolation } from './isolation/process-isolation.ts';
import type { ExceptionCapture } from './process/exception-capture.ts';
import { LogLines } from './log-lines.ts';
import type { Machines } from './machines.ts';
import { ModuleGraph } from './modules/module-graph.ts';
import { getActivity } from './node-activity.ts';
import { adviceOnOutside } from './outside-names.ts';
import { PackageTraces } from './package-traces.ts';
import { PortableStacks } from './portable-stacks.ts';
import { processGlobals } from './globals/process-globals.ts';
import { ProcessSources } from './process/process-sources.ts';
import { ProcessLife } from './process/process-life.ts';
import { processObject, type ProcessStart } from './process/process-object.ts';
import { SharedRealm } from './shared-realm.ts';
import { rejectFeature } from './built-ins/refusals.ts';
import { checkRuntimeAfterFailure } from './self-test/run-self-test.ts';
import { Site } from './site.ts';

/** A Node.js program and its start configuration. */
export interface ServiceStart extends Partial<ProcessStart> {
  /** The script that would be passed to `node`. */
  readonly entry: string;
  /**
   * Runs instead of the entry file. `load` returns a built-in module of the process, and `open`
   * returns a file's exports.
   */
  readonly main?: (load: (name: string) => unknown, open: (file: string) => unknown) => unknown;
}

/** Runs an unmodified Node.js program on a simulated node. */
export class ServiceProcess implements NodeProgram {
  readonly process: NodeJS.Process;
  readonly #site: Site;
  readonly #entry: string;
  readonly #resetProcess: () => void;
  readonly #capture: ExceptionCapture;
  readonly #builtIns: BuiltIns;
  readonly #globals: object;
  readonly #packages: PackageTraces;
  readonly #graph: ModuleGraph;
  readonly #lines: LogLines;
  readonly #isolation: ProcessIsolation;
  /** Advice for each external host that the process tried to reach. */
  readonly #advice = new Map<string, string>();
  #main: ServiceStart['main'];
  #life!: ProcessLife;

  constructor(machines: Machines, env: NodeEnv, { entry, main, ...start }: ServiceStart) {
    const site = new Site(machines, env);
    this.#site = site;
    const isolation = new ProcessIsolation(site, {
      process: () => this.process,
      globals: () => this.#globals,
      load: (name) => this.#builtIns.load(name),
    });
    this.#isolation = isolation;
    this.#entry = entry;
    this.#main = main;
    this.#lines = new LogLines((line) => {
      if (!site.isLeft) getActivity(site.tcp).recordLogLine(line);
      this.#print(line);
    });
    const clocks = new Clocks(site);
    const chance = new Chance(site);
    const {
      process: own,
      capture,
      reset,
    } = processObject(
      {
        argv: ['/usr/local/bin/node', entry, ...(start.argv ?? [])],
        env: { NODE_ENV: 'production', TZ: 'UTC', HOME: '/root', PATH: '/usr/bin', ...start.env },
        cwd: start.cwd ?? process.cwd(),
      },
      {
        clocks,
        pid: 100 + env.incarnation,
        nextTick: createNextTick(site),
        loadAddOn: (file) => isolation.addOns.load(file),
        print: this.#lines.print,
        exit: (code) => this.#life.exit(code),
        signal: (name) => {
          this.#life.signal(name);
        },
        reject: (feature, advice) => rejectFeature(site, feature, advice),
        // The module graph has the process's own `node:module`.
        builtIn: (name) =>
          name === 'module' ? this.#graph.require(name, entry) : this.#builtIns.load(name),
        binding: (name) => this.#builtIns.binding(name),
      },
    );
    this.process = own;
    site.onUnknown = (host) => {
      getActivity(site.tcp).unknownHosts.add(host);
      this.#advise(host);
    };
    this.#resetProcess = reset;
    this.#capture = capture;
    this.#builtIns = new BuiltIns(site, {
      process: own,
      clocks,
      chance,
      print: this.#lines.print,
      createModule: (name) => isolation.createModule(name),
      undici: (source, file) => this.#evaluate(source, file),
      fail: (error) => {
        site.host.fail(error);
      },
    });
    const globals = processGlobals({
      clocks,
      chance,
      process: own,
      timers: this.#builtIns.load('timers'),
      performance: this.#builtIns.load('perf_hooks')['performance'],
      console: this.#builtIns.load('console'),
      observer: this.#builtIns.load('perf_hooks')['PerformanceObserver'],
      crypto: this.#builtIns.load('crypto') as never,
      undici: () => this.#builtIns.undici(),
      queueMicrotask: this.#builtIns.queueMicrotask,
      workerThreads: this.#builtIns.load('worker_threads'),
      zlib: () => this.#builtIns.load('zlib'),
      assign: (name, value) => {
        if (!this.#graph.assign(name, value)) SharedRealm.current?.exposeGlobal(name);
      },
    });
    this.#globals = globals['globalThis'] as object;
    if (main === undefined) PortableStacks.register(this.#globals, entry);
    this.#packages = new PackageTraces(entry, own, this.#globals, chance);
    this.#graph = new ModuleGraph({
      globals,
      builtin: (name) => this.#builtIns.load(name),
      files: new ProcessSources(site),
      packages: this.#packages,
      addOns: isolation.addOns,
      moduleFunctions: createModuleFunctions(isolation),
      onLoad: isolation.beforeLoad,
    });
    this.#moveIn();
  }

  /** Returns false if state from this run would leak into the next one. */
  get isReusable(): boolean {
    return this.#isolation.isReusable && !this.#builtIns.hasSubscribers();
  }

  /**
   * Restarts the process in another run. Installed packages stay loaded, and everything else is
   * reset.
   */
  startAgain(machines: Machines, env: NodeEnv, main: ServiceStart['main']): this {
    this.#site.moveTo(machines, env);
    this.#main = main;
    this.#resetProcess();
    this.#graph.forgetOwn();
    this.#packages.start();
    this.#moveIn();
    return this;
  }

  /** Attaches the process to its node for the current run. */
  #moveIn(): void {
    const { host } = this.#site;
    const { loop, timers } = this.#builtIns;
    const activity = getActivity(this.#site.tcp);
    activity.recordStart();
    const life: ProcessLife = new ProcessLife({
      host,
      process: this.process,
      capture: this.#capture,
      // A client function keeps its process alive until the run ends.
      isBusy: () => this.#main !== undefined || loop.isAlive || timers.isWanted,
      later: (name, tell) => {
        loop.later(name, tell);
      },
      onEnd: () => {
        this.#lines.end();
        // Exit codes above 128 indicate signals.
        const code = life.exitCode ?? 0;
        if (code > 0 && code <= 128) checkRuntimeAfterFailure(host);
        activity.recordExit(life.exitCode ?? 1);
      },
    });
    this.#life = life;
    host.ownGlobals = this.#globals;
    reportMissingPartsTo(host, this.#globals);
    AmbientGuard.nameProgram(this.#globals, host.name);
    this.#advice.clear();
    host.onUncaught = (error, origin, promise) => {
      this.#explain(error);
      this.#isolation.explainCrash(error);
      const isHandled = life.uncaught(error, origin, promise);
      if (!isHandled) PortableStacks.restore(error);
      return isHandled;
    };
    host.onQuiet = () => {
      life.quiet();
    };
  }

  #advise(host: string): void {
    if (this.#advice.has(host)) return;
    const advice = adviceOnOutside(this.#site.env.name, host, this.process.env);
    if (advice === null) return;
    this.#advice.set(host, advice);
    this.#print(advice);
  }

  /** Appends the advice to an uncaught error that mentions an external host. */
  #explain(error: unknown): void {
    if (!(error instanceof Error)) return;
    for (const [host, advice] of this.#advice)
      if (error.message.includes(host) && !error.message.includes(advice))
        error.message += `. ${advice}`;
  }

  #print(line: string): void {
    const { host, env } = this.#site;
    host.whenThere(() => {
      env.log(() => line);
      const { simulation } = host;
      Trace.recordUnhashed(simulation.trace, {
        timeUs: simulation.nowUs,
        kind: PRINT,
        node: env.id,
        digest: simulation.digester.ofString(line),
        payload: line,
      });
    });
  }

  onStart(): void {
    this.#run(() => {
      if (this.#main !== undefined)
        void this.#follow(
          this.#main(
            (name) => this.#builtIns.load(name),
            (file) => this.#graph.start(file),
          ),
        );
      else if (this.#graph.isEsModule(this.#entry)) void this.#load();
      else this.#graph.start(this.#entry);
    });
  }

  async #follow(running: unknown): Promise<void> {
    try {
      await running;
    } catch (error) {
      this.#site.host.fail(error);
    }
  }

  async #load(): Promise<void> {
    this.#life.isLoading = true;
    await Promise.resolve();
    try {
      await this.#graph.start(this.#entry);
      this.#life.isLoading = false;
    } catch (error) {
      this.#site.host.fail(error);
    }
  }

  /** Null while the process is running, or if it was killed. */
  get exitCode(): number | null {
    return this.#life.exitCode;
  }

  onTimer(name: string): void {
    this.#run(() => {
      this.#builtIns.timers.fire(name, this.#site.host);
    });
  }

  /** Delivers SIGTERM. */
  onStop(): void {
    getActivity(this.#site.tcp).recordStopRequest();
    this.#run(() => {
      this.#life.signal('SIGTERM');
    });
  }

  /** Returns the state shown in reports. */
  describe(): string {
    const { ports } = this.#site.tcp;
    return ports.length === 0 ? '' : `listens on ${ports.join(', ')}`;
  }

  /** Runs the action and drains its ticks and promise jobs before the next event. */
  #run(action: () => void): void {
    this.#site.host.act(action);
    if (settle(this.#site.host)) this.#life.quiet();
    else this.#site.host.simulation.asyncWoken = true;
  }

  #evaluate(source: string, file: string): Record<string, unknown> {
    const { Module } = this.#graph.require('module', this.#entry) as {
      Module: new (id: string) => {
        exports: Record<string, unknown>;
        _compile(s: string, f: string): void;
      };
    };
    const module = new Module(file);
    module._compile(source, file);
    return module.exports;
  }
}

/** Starts a program, reusing a pooled process if the simulation has a pool. */
export function serviceProcess(
  machines: Machines,
  env: NodeEnv,
  start: ServiceStart,
): ServiceProcess {
  try {
    return machines.kept?.start(machines, env, start) ?? new ServiceProcess(machines, env, start);
  } catch (error) {
    checkRuntimeAfterFailure(IncarnationEnv.hostOf(env));
    throw error;
  }
}

// Reports label each node with the class name of its program.
Object.defineProperty(ServiceProcess, 'name', { value: 'Service' });
