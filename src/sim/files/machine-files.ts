import type { NodeEnv } from '../engine/env.ts';
import { EPOCH_MS } from '../engine/clock.ts';
import { FILE_CHANGE } from '../engine/event-kind.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { Notices } from '../engine/notice.ts';
import { ProcessExit } from '../engine/ports.ts';
import type { RandomStream } from '../engine/random.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { DiskArray } from '../storage/disk-array.ts';
import { FileChange } from './file-change.ts';
import { FileSystem, type FileSystemOptions } from './file-system.ts';
import type { Inode } from './inode.ts';

/** How long a call takes that finds everything in memory, with its way through the process's pool of threads. */
const SHORTEST_CALL_US = 10;
const LONGEST_CALL_US = 60;
const FOLDED_WITHIN_US = 10_000;

/** What a machine's files need of the world. */
export interface FilesWorld {
  readonly simulation: Simulation;
  readonly disks: DiskArray;
  readonly notices: Notices;
}

/** The files of one machine, with the time that its disk takes and the process that asks. They outlive processes. */
export class MachineFiles {
  readonly system: FileSystem;
  readonly host: NodeHost;
  readonly #world: FilesWorld;
  readonly #latency: RandomStream;
  #lastChange: FileChange | null = null;

  constructor(world: FilesWorld, host: NodeHost, options: FileSystemOptions) {
    this.#world = world;
    this.host = host;
    this.#latency = world.simulation.streams.get(`files/${host.name}/latency`);
    const trueUs = (): number => host.nowUs;
    // Whole milliseconds: Linux stamps files with a coarse clock, so a new file is never newer than `Date.now()`.
    const wallUs = (): number =>
      (EPOCH_MS + Math.floor(host.clock.wallUs(trueUs()) / 1_000)) * 1_000;
    this.system = new FileSystem(options, { wallUs, trueUs });
    world.disks.mount(host.id, {
      losePower: (survival) => this.system.losePower(survival),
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

  /** To be called before each call of the file system. What is kept of a process that has ended calls in vain. */
  called(by: NodeEnv): void {
    if (!this.isRunning(by)) throw new ProcessExit('the process has ended');
  }

  /** To be called before each step that changes something: `rename a -> b`. The process may not live to do it. */
  changes(by: NodeEnv, change: string): void {
    this.#world.disks.changes(this.host.id, change);
    this.called(by);
    this.#tell(change);
  }

  /** Many writes of one file in a row are one thing to tell. */
  #tell(change: string): void {
    const { simulation } = this.#world;
    const { nowUs } = this.host;
    const last = this.#lastChange;
    if (last?.change === change && nowUs - last.lastUs < FOLDED_WITHIN_US) {
      last.times += 1;
      last.lastUs = nowUs;
      return;
    }
    this.#lastChange = new FileChange(change, nowUs);
    const digest = simulation.digester.ofString(withoutDirectories(change));
    simulation.record(FILE_CHANGE, this.host.id, -1, 0, digest, this.#lastChange);
  }

  isRunning(process: NodeEnv): boolean {
    return this.host.env === process;
  }

  /** Code of the process has asked for something that comes later: its ticks run before the next event. */
  used(): void {
    this.#world.notices.awaits(this.host);
  }

  /** What its process has called last and not waited for. */
  lastCall: { readonly name: string; readonly atUs: number } | null = null;

  /** A call that does not hold up its process: an event of its own, in which it is made and answered. */
  later(name: string, call: () => void, delayUs?: number): void {
    const { notices } = this.#world;
    this.lastCall = { name, atUs: this.host.nowUs };
    const afterUs = delayUs ?? this.#latency.between(SHORTEST_CALL_US, LONGEST_CALL_US);
    const notice = { name, number: 0, comesUp: () => true, tell: call };
    notices.notify(this.host, notice, this.host.nowUs + afterUs);
  }

  /** Makes durable what `inode` holds now; `tell` hears of the end if its process still runs. */
  sync(inode: Inode, name: string, tell: (fails: boolean) => void): void {
    const { host, system } = this;
    const process = host.env;
    const covered = system.beginSync(inode);
    this.#world.disks.syncVolume(host.id, (fails) => {
      system.endSync(covered, fails);
      if (host.env !== process) return;
      this.later(
        name,
        () => {
          tell(fails);
        },
        0,
      );
    });
  }

  /** As {@link sync}, while the process does nothing else. Returns whether it fails. */
  syncNow(inode: Inode): boolean {
    const { fails, latencyUs } = this.#world.disks.syncVolumeNow(this.host.id);
    this.host.compute(latencyUs);
    this.system.endSync(this.system.beginSync(inode), fails);
    return fails;
  }
}

/** `rename a/x -> b/y` becomes `rename x -> y`: directories depend on where the project is, and the trace hash must not. */
function withoutDirectories(change: string): string {
  if (!change.includes('/')) return change;
  const pathsAt = change.indexOf(' ') + 1;
  const paths = change.slice(pathsAt).split(' -> ');
  const names = paths.map((path) => path.slice(path.lastIndexOf('/') + 1));
  return change.slice(0, pathsAt) + names.join(' -> ');
}
