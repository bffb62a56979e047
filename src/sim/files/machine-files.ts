import type { NodeEnv } from '../engine/env.ts';
import { FILE_CHANGE } from '../engine/event-kind.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { KernelNotification, KernelNotifier } from '../engine/kernel-notification.ts';
import { ProcessExit, type DiskChange } from '../engine/ports.ts';
import type { RandomStream } from '../engine/random.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { FileAct } from '../engine/unhashed-act.ts';
import type { DiskArray } from '../storage/disk-array.ts';
import { FileChange } from './file-change.ts';
import { listLosses, readFiles } from './file-losses.ts';
import { FileSystem, type FileSystemOptions } from './file-system.ts';
import type { Inode, SyncScope } from './inode.ts';
import { fact } from '../../util/index.ts';

const FSYNC_FAILS = fact`gets an error from fsync`;

/**
 * The latency range of a call that hits the page cache, including the round trip through the thread
 * pool.
 */
const MIN_CALL_US = 10;
const MAX_CALL_US = 60;
const FOLDED_WITHIN_US = 10_000;

/** The parts of the simulation that a machine's file system uses. */
export interface FileDependencies {
  readonly simulation: Simulation;
  readonly disks: DiskArray;
  readonly notifier: KernelNotifier;
}

interface PlannedChange {
  /** The change that the trigger `disk` matches. The file has no directory. */
  readonly kind: DiskChange;
  readonly file: string;
  /** Whether the file was deleted while it was open. */
  readonly isDeleted?: boolean;
  /** The text for reports, and a shorter one. */
  readonly change: string;
  readonly brief?: string;
  readonly bytes?: Uint8Array | undefined;
}

/**
 * Connects a machine's file system to its disk latency, its faults and its current process. Files
 * outlive processes.
 */
export class MachineFiles {
  /** The node that runs health checks replaces it with that of the service. */
  system: FileSystem;
  readonly host: NodeHost;
  readonly #world: FileDependencies;
  readonly #latency: RandomStream;
  /** The names of the changed files, if an observer wants to know what a power loss does to them. */
  readonly #changedNames = new Set<string>();
  #lastChange: FileChange | null = null;

  constructor(world: FileDependencies, host: NodeHost, options: FileSystemOptions) {
    this.#world = world;
    this.host = host;
    this.#latency = world.simulation.streams.get(`files/${host.name}/latency`);
    const trueUs = (): number => host.nowUs;
    // Use whole milliseconds. Linux stamps files with a coarse clock, so a new file is never newer
    // than `Date.now()`.
    const wallUs = (): number =>
      (host.simulation.epochMs + Math.floor(host.clock.wallUs(trueUs()) / 1_000)) * 1_000;
    this.system = new FileSystem(options, { wallUs, trueUs });
    this.system.isFull = () => world.disks.isFull(host.id);
    world.disks.mount(host.id, {
      losePower: (survival) => {
        const { observer } = world.simulation;
        if (observer?.onFileAct === undefined) return this.system.losePower(survival);
        const before = readFiles(this.system.root, this.#changedNames);
        const lost = this.system.losePower(survival);
        for (const loss of listLosses(before, readFiles(this.system.root, this.#changedNames)))
          observer.onFileAct(host.id, loss);
        return lost;
      },
      wipe: () => {
        this.system.wipe();
      },
      copy: () => this.system.copy(),
      equals: (copy) => this.system.equals(copy as ReturnType<FileSystem['copy']>),
      replaceBy: (copy) => {
        this.system.replaceBy(copy as ReturnType<FileSystem['copy']>);
      },
    });
  }

  /** Throws if the calling process has exited. Call this before each file system call. */
  assertRunning(by: NodeEnv): void {
    if (!this.isRunning(by)) throw new ProcessExit('the process has ended');
  }

  /**
   * Records a change such as `rename a -> b`. Call this before making it, because a fault may kill
   * the process here.
   */
  beforeChange(by: NodeEnv, planned: PlannedChange): void {
    const { kind, file, bytes } = planned;
    const suffix = planned.isDeleted === true ? ' (deleted)' : '';
    const change = planned.change + suffix;
    const brief = (planned.brief ?? withoutDirectories(planned.change)) + suffix;
    this.#world.simulation.observer?.onDiskChange?.(
      this.host.id,
      kind,
      kind === 'sync' ? '' : file,
    );
    this.#world.disks.changes(this.host.id, change);
    this.assertRunning(by);
    this.#recordChange(change, brief);
    const { observer } = this.#world.simulation;
    if (observer?.onFileAct === undefined) return;
    this.#changedNames.add(file);
    observer.onFileAct(this.host.id, {
      kind: 'change',
      change: kind,
      file: file + suffix,
      brief,
      bytes: bytes && Uint8Array.from(bytes),
    });
  }

  /** Records a change in the trace. Consecutive identical changes share one row. */
  #recordChange(change: string, brief: string): void {
    const { simulation } = this.#world;
    const { nowUs } = this.host;
    const last = this.#lastChange;
    if (last?.change === change && nowUs - last.lastUs < FOLDED_WITHIN_US) {
      last.times += 1;
      last.lastUs = nowUs;
      return;
    }
    this.#lastChange = new FileChange(change, nowUs, brief);
    const digest = simulation.digester.ofString(withoutDirectories(change));
    simulation.record(FILE_CHANGE, this.host.id, -1, 0, digest, this.#lastChange);
  }

  isRunning(process: NodeEnv): boolean {
    return this.host.env === process;
  }

  /**
   * Records that the process has started async I/O, so that its ticks run before the next event.
   */
  markAsyncWork(): void {
    this.#world.notifier.markAsyncWork(this.host);
  }

  /** The most recent asynchronous call of the process. */
  lastCall: { readonly name: string; readonly atUs: number } | null = null;

  /**
   * Schedules an asynchronous call as a separate event, in which it both executes and completes.
   */
  scheduleCall(name: string, call: () => void, delayUs?: number): void {
    const { notifier: notifier } = this.#world;
    this.lastCall = { name, atUs: this.host.nowUs };
    const afterUs = delayUs ?? this.#latency.between(MIN_CALL_US, MAX_CALL_US);
    const notification: KernelNotification = {
      name,
      number: 0,
      shouldDeliver: () => true,
      deliver: delayUs === undefined ? this.#announceCall(name, call) : call,
    };
    notifier.notify(this.host, notification, this.host.nowUs + afterUs);
  }

  #announceCall(name: string, call: () => void): () => void {
    const { observer, lineFinder } = this.#world.simulation;
    if (observer?.onFileAct === undefined || lineFinder === null) return call;
    const act: FileAct = { kind: 'call', name, hasRun: false };
    observer.onFileAct(this.host.id, act);
    return lineFinder.bind(() => {
      act.hasRun = true;
      call();
    });
  }

  /**
   * Starts an fsync of `inode`. `onDone` is called on completion if the process is still running.
   */
  sync(inode: Inode, scope: SyncScope, onDone: (fails: boolean) => void): void {
    const { host, system } = this;
    const process = host.env;
    this.onSync?.();
    this.#world.simulation.observer?.onFileAct?.(host.id, { kind: 'open-sync' });
    const covered = system.beginSync(inode, scope);
    this.#world.disks.syncVolume(host.id, (fails) => {
      system.endSync(covered, fails);
      if (host.env !== process) return;
      this.scheduleCall(
        scope === 'all' ? 'fsync' : 'fdatasync',
        () => {
          host.env?.tell(() => (fails ? FSYNC_FAILS : fact`completes an fsync`));
          onDone(this.#recordOutcome(fails));
        },
        0,
      );
    });
  }

  /** Performs a blocking fsync, and returns true if it failed. */
  syncNow(inode: Inode, scope: SyncScope): boolean {
    this.onSync?.();
    const { fails, latencyUs } = this.#world.disks.syncVolumeNow(this.host.id);
    this.host.compute(latencyUs);
    this.system.endSync(this.system.beginSync(inode, scope), fails);
    if (fails) this.host.env?.tell(() => FSYNC_FAILS);
    return this.#recordOutcome(fails);
  }

  /** Called when a process begins an fsync. @internal */
  onSync: (() => void) | null = null;

  /** The latest failed fsync that was reported to a process. @internal */
  lastDiskError: { readonly incarnation: number; atUs: number } | null = null;

  #recordOutcome(fails: boolean): boolean {
    if (fails) this.lastDiskError = { incarnation: this.host.incarnation, atUs: this.host.nowUs };
    if (fails) this.#world.simulation.observer?.onFileAct?.(this.host.id, { kind: 'failed-sync' });
    return fails;
  }
}

/**
 * `rename a/x -> b/y` becomes `rename x -> y`: directories depend on where the project is, and the
 * trace hash must not.
 */
function withoutDirectories(change: string): string {
  if (!change.includes('/')) return change;
  const pathsAt = change.indexOf(' ') + 1;
  const paths = change.slice(pathsAt).split(' -> ');
  const names = paths.map((path) => path.slice(path.lastIndexOf('/') + 1));
  return change.slice(0, pathsAt) + names.join(' -> ');
}
