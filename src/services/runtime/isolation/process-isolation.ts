// Overview: Isolates simulated processes that share one JavaScript realm. It redirects access to
// the host, and undoes a process's changes to shared objects while other code runs.

import { AmbientGuard } from '../../../sim/index.ts';
import { rejectFeature } from '../built-ins/unsupported-apis.ts';
import { SharedRealm } from '../shared-realm.ts';
import type { ProcessContext } from '../process-context.ts';
import type { SqliteDeps } from '../sqlite/deps.ts';
import { ProcessSqlite } from '../sqlite/process-sqlite.ts';
import { ProcessHooks } from './async-hooks.ts';
import type { Boundary } from './boundary.ts';
import { createDomainModule } from './domain.ts';
import { HostModules } from './host-modules.ts';
import { NativeAddOns } from './native-add-ons.ts';
import { RealmPatches, type ClassProxy } from './realm-patches.ts';
import { ThreadWork } from './thread-work.ts';
import { createVmModule } from './vm.ts';

type Exports = Record<string, unknown>;

export interface IsolationDeps extends Pick<SqliteDeps, 'clocks' | 'findChannel' | 'loop'> {
  readonly process: () => NodeJS.Process;
  readonly globals: () => object;
  /** See {@link RealmPatches.classProxies}. */
  readonly listClassProxies: () => readonly ClassProxy[];
  /** Returns a built-in module of the process. */
  readonly load: (name: string) => Exports;
  /** Runs a callback in a later event. */
  readonly later: (name: string, callback: () => void) => void;
}

/** Separates one process from the real machine and from all other processes. */
export class ProcessIsolation implements Boundary {
  readonly addOns: NativeAddOns;
  readonly threadWork: ThreadWork;
  readonly toAsyncId: ProcessHooks['toAsyncId'];
  readonly #context: ProcessContext;
  readonly #deps: IsolationDeps;
  readonly #patches: RealmPatches;
  readonly #hooks: ProcessHooks;
  readonly #hostModules: HostModules;
  readonly #sqlite: ProcessSqlite;
  /** Maps each note's message to its kind. */
  readonly #notes = new Map<string, string>();
  #usesDomains = false;

  constructor(context: ProcessContext, deps: IsolationDeps) {
    this.#context = context;
    this.#deps = deps;
    // A process may patch `crypto`, but that would not affect an add-on.
    const randomBytes = (size: number): Buffer => {
      const stream = context.env.random('salts');
      return Buffer.from(Array.from({ length: size }, () => stream.below(256)));
    };
    this.threadWork = new ThreadWork((feature, advice) => rejectFeature(context, feature, advice));
    this.#sqlite = new ProcessSqlite({ ...deps, context, boundary: this });
    this.addOns = new NativeAddOns(
      this,
      { later: deps.later, randomBytes },
      this.threadWork,
      this.#sqlite,
    );
    const hooks = new ProcessHooks(
      () => !context.hasEnded && AmbientGuard.programGlobals === deps.globals(),
    );
    this.#hooks = hooks;
    this.toAsyncId = hooks.toAsyncId;
    this.#hostModules = new HostModules({
      ...deps,
      boundary: this,
      promiseHooks: () => hooks.createPromiseHooks(),
    });
    this.#patches = new RealmPatches({
      onActivate: () => {
        hooks.resume();
      },
      onDeactivate: () => {
        hooks.suspend();
      },
      onLock: (api) => {
        this.note(
          'frozen-built-in',
          `${this.node} calls ${api} on a built-in object. The object stays writable in the simulation.`,
        );
      },
    });
    context.onReuse(() => {
      hooks.forgetAsyncIds();
      for (const [message, kind] of this.#notes) this.note(kind, message);
    });
    // The process is about to copy shared objects, which must not contain another process's patches.
    SharedRealm.current?.start(this.#patches);
  }

  get node(): string {
    return this.#context.env.name;
  }

  /** Returns false if patches or hooks from this run would leak into a later one. */
  get isReusable(): boolean {
    return this.#patches.isEmpty && this.#hooks.isEmpty && this.threadWork.isReusable;
  }

  reject(feature: string, advice: string): never {
    throw rejectFeature(this.#context, feature, advice);
  }

  note(kind: string, message: string): void {
    this.#notes.set(message, kind);
    this.#context.host.simulation.limits.note({ kind, message });
  }

  /**
   * Called before a file's code runs. Until the first call, a test's client function counts as host
   * code.
   */
  readonly beforeLoad = (): void => {
    SharedRealm.current?.register(
      this.#deps.globals(),
      this.#patches,
      this.#deps.listClassProxies(),
    );
    this.#patches.needsThoroughCheck = true;
  };

  /** Creates a built-in module that has no simulated implementation. */
  createModule(name: string): unknown {
    switch (name) {
      case 'async_hooks':
        return this.#hooks.createAsyncHooksModule();
      case 'domain':
        return createDomainModule(() => (this.#usesDomains = true));
      case 'sqlite':
        return this.#sqlite.createModule();
      case 'vm':
        return createVmModule({
          boundary: this,
          globals: this.#deps.globals,
          exposesGc: () => /--expose[-_]gc/.test(this.#hostModules.v8Flags),
          onLoad: this.beforeLoad,
        });
      default:
        return this.#hostModules.create(name);
    }
  }

  /** Makes the run inconclusive if real Node.js might not have crashed with this uncaught error. */
  explainCrash(error: unknown): void {
    const { code } = Object(error) as { readonly code?: unknown };
    if (typeof code === 'string' && code.startsWith('ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING'))
      rejectFeature(
        this.#context,
        'import() in evaluated code',
        'Write the import() in a file, not in a string for eval, Function or vm.',
      );
    else if (this.#usesDomains)
      rejectFeature(
        this.#context,
        'node:domain to handle an uncaught error',
        `Catch the error, or listen to 'uncaughtException'. The error was: ${String(error)}`,
      );
  }
}
