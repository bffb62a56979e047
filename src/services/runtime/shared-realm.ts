// All processes of a thread run in one JavaScript realm, because values made by Node.js would fail
// `instanceof` in a separate `vm` context. So they share prototypes, and polyfills change those.
// Whenever another process becomes active, the realm removes the changes of the last one and
// applies those of the next one. Invariant: shared objects = baseline + patches of the active
// process. A realm with deferred scans assumes that there are no patches, and reports any it finds.

import { pinDefaultLocale, type Realm } from '../../sim/index.ts';
import { redirectAssigned, redirectHost } from './isolation/host-redirects.ts';
import { RealmPatches, type ClassProxy } from './isolation/realm-patches.ts';
import { Replacements } from '../../util/index.ts';
import { listChangedObjects, type InnerObject } from './isolation/inner-objects.ts';
import { WatchedObject, type Patch } from './isolation/watched-object.ts';
import { keepChangesReversible } from './isolation/reversible-changes.ts';
import { redirectSharedMethods } from './isolation/shared-methods.ts';
import { guardSharedMembers } from './members/shared-members.ts';
import { bridgeRealms, serviceGlobal } from './isolation/service-global.ts';
import { SHARED_OBJECTS } from './isolation/shared-objects.ts';
import { hideProbes } from './modules/branches/branch-recorder.ts';
import { redirectLocalTime } from './globals/local-time.ts';
import { translateCallSites } from './paths/call-sites.ts';

/** Switches the shared realm between processes during a run. */
export class SharedRealm implements Realm {
  /** Null between runs. */
  static current: SharedRealm | null = null;
  readonly #replacements = new Replacements();
  readonly #patchesByGlobals = new WeakMap<object, RealmPatches>();
  readonly #assignedNames = new Set<string>();
  /** Changes made by simulated servers and by test code. They persist after the run. */
  #host = new RealmPatches();
  #active = this.#host;
  /** The inner objects that a process has changed while it loaded files. They get patches too. */
  readonly #adopted = new Map<InnerObject, WatchedObject>();
  /** Receives the name of an inner object that an unknown process has changed. */
  #onStrayChange: ((name: string) => void) | null = null;
  /** Whether the active process has loaded files since the last scan of the inner objects. */
  #isLoading = false;
  #isNewRun = true;
  readonly #onChange: (() => void) | undefined;

  /** @param onChange Defers the scans. It is called if one finds a change, which is then undone. */
  constructor(onChange?: () => void) {
    this.#onChange = onChange;
  }

  /** Call this before each run. */
  beginRun(onStrayChange: (name: string) => void): void {
    this.#onStrayChange = onStrayChange;
    this.#adopted.clear();
    this.#isNewRun = true;
  }

  enter(): void {
    SharedRealm.current = this;
    // The guard switches to UTC on the first use of local time, which must not look like a patch.
    new Date(0).getTimezoneOffset();
    const replacements = this.#replacements;
    bridgeRealms(replacements);
    redirectHost(replacements);
    for (const name of this.#assignedNames) redirectAssigned(replacements, name);
    pinDefaultLocale(replacements, serviceGlobal);
    for (const global of new Set([globalThis, serviceGlobal]))
      redirectLocalTime(replacements, global);
    translateCallSites(replacements);
    hideProbes(replacements);
    redirectSharedMethods(replacements);
    guardSharedMembers(replacements);
    keepChangesReversible(replacements, (api) => {
      this.#active.owner.onLock?.(api);
    });
    // The redirects install new accessors, which the quick check would miss.
    for (const object of [serviceGlobal, serviceGlobal.Event.prototype])
      SHARED_OBJECTS.get(object)!.isSuspect = true;
    // The host may have changed them since the last run.
    if (this.#isNewRun) for (const inner of listChangedObjects()) inner.resetBaseline();
    this.#isNewRun = false;
    RealmPatches.resetBaseline([...this.#adopted.values()]);
    this.#host = new RealmPatches();
    this.#active = this.#host;
  }

  leave(): void {
    this.#undoStraySymbols();
    this.#active.needsThoroughCheck = true;
    this.activate(this.#host);
    this.#runDeferredScan(true);
    this.#undoStrayChanges();
    this.#replacements.undo();
    SharedRealm.current = null;
  }

  /** Activates a new process, which must not see what an earlier one has left behind. */
  start(patches: RealmPatches): void {
    this.#undoStraySymbols();
    this.activate(patches);
    this.#runDeferredScan(false);
  }

  /** Applies `patches` whenever the process with these globals is active. */
  register(globals: object, patches: RealmPatches, classProxies: readonly ClassProxy[]): void {
    this.#patchesByGlobals.set(globals, patches);
    patches.classProxies = classProxies;
    this.activate(patches);
    if (this.#isLoading || this.#onChange !== undefined) return;
    this.#undoStrayChanges();
    this.#isLoading = true;
  }

  switchTo(globals: object | null): void {
    this.activate((globals && this.#patchesByGlobals.get(globals)) ?? this.#host);
  }

  activate(next: RealmPatches): void {
    if (next === this.#active) return;
    if (this.#isLoading) this.#adoptChangedObjects();
    if (this.#onChange === undefined) this.#active.uninstall();
    else this.#active.uninstallWithoutScan();
    this.#active = next;
    next.install();
  }

  #listChangedObjects(): InnerObject[] {
    return listChangedObjects().filter((inner) => !this.#adopted.has(inner));
  }

  /** Only the active process has run since the last scan, so the changes become its patches. */
  #adoptChangedObjects(): void {
    this.#isLoading = false;
    for (const inner of this.#listChangedObjects()) {
      const changed = inner.read();
      inner.write();
      const watched = new WatchedObject(inner.object);
      watched.resetBaseline();
      inner.write(changed);
      watched.isSuspect = true;
      this.#adopted.set(inner, watched);
      RealmPatches.watch(watched);
    }
  }

  #undoStrayChanges(): void {
    for (const inner of this.#listChangedObjects()) {
      inner.write();
      (this.#onChange ?? this.#onStrayChange)?.(inner.name);
    }
  }

  /** The quick check at a switch misses a new symbol key, so its process is no longer known. */
  #undoStraySymbols(): void {
    if (this.#onChange !== undefined) return;
    if (this.#isLoading) this.#adoptChangedObjects();
    this.#active.withoutPatches(() => {
      const patches: Patch[] = [];
      for (const [object, watched] of SHARED_OBJECTS)
        if (object !== globalThis && object !== serviceGlobal) watched.takePatches(patches, true);
      for (const { key } of patches) this.#onStrayChange?.(`property ${String(key)}`);
    });
  }

  #runDeferredScan(isThorough: boolean): void {
    if (this.#onChange !== undefined && this.#active.discardChanges(isThorough)) this.#onChange();
  }

  /** Makes the bare identifier resolve to the active process's global of that name. */
  exposeGlobal(name: string): void {
    if (this.#assignedNames.has(name)) return;
    this.#assignedNames.add(name);
    this.#runDeferredScan(true);
    const watched = SHARED_OBJECTS.get(serviceGlobal)!;
    this.#active.withoutPatches(() => {
      this.#active.drop(watched, name);
      redirectAssigned(this.#replacements, name);
      watched.isSuspect = true;
      watched.resetBaseline();
    });
  }
}
