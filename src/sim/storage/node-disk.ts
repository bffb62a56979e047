import { findNameMistake } from '../engine/call-mistakes.ts';
import { DAMAGED_RECORD, TORN_RECORD, type Disk } from '../engine/env.ts';
import { INNER_STATE, type WithInnerState } from '../engine/inner-state.ts';
import { CHECK_INVARIANTS, invariant } from '../engine/invariant.ts';
import type { RecordChange } from '../engine/ports.ts';
import type { RandomStream } from '../engine/random.ts';

/** Determines which unsynced writes survive a power loss. */
export type UnsyncedSurvival =
  /** No unsynced write survives. */
  | 'none'
  /** A random prefix survives, as on a disk that writes in order. */
  | 'prefix'
  /**
   * Each write or each file survives independently, as on a disk that reorders. A lost append before
   * a surviving one leaves a hole.
   */
  | 'subset';

interface WriteOperation {
  readonly file: string;
  readonly kind: 'append' | 'truncate' | 'put' | 'remove';
  readonly record: unknown;
  readonly length: number;
  /** The number of earlier writes to the disk. */
  readonly sequence: number;
  /** How many of those had been synced, which a real log would store in the record's header. */
  readonly syncedBefore: number;
}

type Change = Pick<WriteOperation, 'file' | 'kind' | 'record' | 'length'>;

type Files = Map<string, unknown[]>;

/** A backup of the files on a disk. */
export type DiskCopy = ReadonlyMap<string, readonly unknown[]>;

/**
 * The state of one node's disk: the cached files that processes read, the durable files that
 * survive a power loss, and the pending writes between the two.
 */
export class NodeDisk implements WithInnerState {
  #cached: Files = new Map();
  #durable: Files = new Map();
  #pending: WriteOperation[] = [];
  /** The total number of writes. Write number `k` is `#pending[k - #settled]`. */
  #written = 0;
  #settled = 0;
  /** The durable writes of which no later durable write proves that they were synced. */
  #tail: WriteOperation[] = [];
  isNew = true;
  /** The files that a sync covers only after {@link releaseDeferred}. @internal */
  readonly deferredFiles = new Set<string>();
  #deferred: Change[] = [];

  [INNER_STATE](): unknown {
    const pending = this.#pending.map(({ file, kind, record, length }) => [
      file,
      kind,
      record,
      length,
    ]);
    return [this.#cached, this.#durable, pending];
  }

  /** Returns the total number of writes so far, all of which a sync that starts now covers. */
  written(): number {
    return this.#written;
  }

  read(file: string): readonly unknown[] {
    return this.#cached.get(file) ?? [];
  }

  /** Returns the records of a file that are already durable. */
  readDurable(file: string): readonly unknown[] {
    return this.#durable.get(file) ?? [];
  }

  write(kind: WriteOperation['kind'], file: string, record: unknown, length: number): void {
    const change = { file, kind, record, length };
    apply(this.#cached, change);
    if (this.deferredFiles.has(file)) this.#deferred.push(change);
    else this.#addPending(change);
  }

  /** @internal */
  releaseDeferred(): void {
    for (const change of this.#deferred.splice(0)) this.#addPending(change);
  }

  #addPending({ file, kind, record, length }: Change): void {
    const sequence = this.#written;
    this.#written += 1;
    this.#pending.push({ file, kind, record, length, sequence, syncedBefore: this.#settled });
    if (CHECK_INVARIANTS) this.#checkInvariants(this.#settled);
  }

  #checkInvariants(synced: number): void {
    invariant(synced <= this.#written, 'disk: synced <= written');
    invariant(
      this.#pending.length === this.#written - this.#settled,
      'disk: pending = written - synced',
    );
  }

  #persist(operation: WriteOperation): void {
    apply(this.#durable, operation);
    const tail = this.#tail;
    tail.push(operation);
    if (operation.record === undefined || operation.record === TORN_RECORD) return;
    const proven = tail.findIndex(({ sequence }) => sequence >= operation.syncedBefore);
    if (proven > 0) tail.splice(0, proven);
  }

  /** Returns the names of the durable files. */
  listDurable(): string[] {
    return [...this.#durable.keys()];
  }

  /** Counts the records at the start of a durable file in which damage differs from a torn write. */
  countProvenSynced(file: string): number {
    let unproven = 0;
    for (const operation of this.#tail) {
      if (operation.file !== file || operation.kind === 'truncate') continue;
      unproven = operation.kind === 'append' ? unproven + 1 : 0;
    }
    return Math.max(0, this.readDurable(file).length - unproven);
  }

  /** Makes a durable record unreadable. The page cache hides that until the next power loss. */
  damage(file: string, index: number): void {
    if (CHECK_INVARIANTS)
      invariant(index < this.readDurable(file).length, 'disk: damaged index < durable length');
    this.#durable.get(file)![index] =
      index < this.countProvenSynced(file) ? DAMAGED_RECORD : TORN_RECORD;
  }

  /** Makes the first `through` writes durable. */
  settle(through: number): void {
    if (CHECK_INVARIANTS) this.#checkInvariants(through);
    const count = through - this.#settled;
    if (count <= 0) return;
    this.isNew = false;
    const pending = this.#pending;
    for (let index = 0; index < count; index += 1) this.#persist(pending[index]!);
    if (count < pending.length) pending.splice(0, count);
    // Pop one by one, because truncating the array would free memory that the next write
    // reallocates.
    else while (pending.length > 0) pending.pop();
    this.#settled = through;
  }

  /**
   * Fails the first `through` writes, which are then never written. A failed append leaves a hole,
   * and a failed put or truncate leaves the old content.
   */
  fail(through: number): void {
    if (CHECK_INVARIANTS) this.#checkInvariants(through);
    const count = through - this.#settled;
    if (count <= 0) return;
    for (const operation of this.#pending.splice(0, count))
      if (operation.kind === 'append') this.#persist({ ...operation, record: TORN_RECORD });
    this.#settled = through;
  }

  /** Applies a power loss according to `survival`, and returns the number of lost writes. */
  losePower(survival: UnsyncedSurvival, tornPpm: number, stream: RandomStream): number {
    if (CHECK_INVARIANTS) this.#checkInvariants(this.#settled);
    this.releaseDeferred();
    const pending = this.#pending;
    let lost = pending.length;
    if (survival === 'subset') {
      const holes = new Map<string, number>();
      const wholeFiles = drawWholeFiles(pending, stream);
      for (const operation of pending) {
        const { file, kind } = operation;
        if (wholeFiles?.has(file) ?? stream.chance(500_000)) {
          // An append keeps its position in the file, so earlier lost appends become torn records.
          for (let hole = kind === 'append' ? (holes.get(file) ?? 0) : 0; hole > 0; hole -= 1)
            this.#persist({ ...operation, record: TORN_RECORD });
          holes.delete(file);
          this.#persist(operation);
          lost -= 1;
        } else if (kind === 'append') {
          holes.set(file, (holes.get(file) ?? 0) + 1);
        }
      }
    } else if (pending.length > 0) {
      const surviving = survival === 'none' ? 0 : stream.below(pending.length + 1);
      for (let index = 0; index < surviving; index += 1) this.#persist(pending[index]!);
      lost -= surviving;
      const cut = pending[surviving];
      if (cut?.kind === 'append' && tornPpm > 0 && stream.chance(tornPpm))
        this.#persist({ ...cut, record: TORN_RECORD });
    }
    this.#settled = this.#written;
    this.#pending = [];
    this.#cached = copyFiles(this.#durable);
    return lost;
  }

  /** Returns a backup of the files as processes see them, including unsynced writes. */
  copy(): DiskCopy {
    return copyFiles(this.#cached);
  }

  /** Whether the files that processes see equal the backup. */
  equals(copy: DiskCopy): boolean {
    return (
      copy.size === this.#cached.size &&
      [...copy].every(([file, records]) => {
        const now = this.#cached.get(file);
        return now?.length === records.length && records.every((record, at) => record === now[at]);
      })
    );
  }

  /** Erases all files. */
  wipe(): void {
    this.replaceBy(new Map());
  }

  /** Replaces all files with a backup. */
  replaceBy(copy: DiskCopy): void {
    this.#cached = copyFiles(copy);
    this.#durable = copyFiles(copy);
    this.#tail = [];
    this.#deferred = [];
    this.#pending = [];
    this.#settled = this.#written;
  }
}

/**
 * The kernel writes back file by file, so it often keeps all writes to one and none to another.
 * Returns the files that survive whole, or null if each write survives independently.
 */
function drawWholeFiles(
  pending: readonly WriteOperation[],
  stream: RandomStream,
): Set<string> | null {
  const files = [...new Set(pending.map(({ file }) => file))];
  if (files.length < 2 || stream.chance(333_333)) return null;
  return new Set(files.filter(() => stream.chance(500_000)));
}

function copyFiles(files: DiskCopy): Files {
  return new Map([...files].map(([file, records]) => [file, [...records]]));
}

function apply(files: Files, operation: Change): void {
  const { file, record } = operation;
  const records = files.get(file);
  switch (operation.kind) {
    case 'append':
      if (records === undefined) files.set(file, [record]);
      else records.push(record);
      return;
    case 'truncate':
      if (records !== undefined && records.length > operation.length)
        records.length = operation.length;
      return;
    case 'put':
      files.set(file, [record]);
      return;
    case 'remove':
      files.delete(file);
  }
}

/**
 * The {@link Disk} of one incarnation. `isCurrent` returns false after that incarnation has ended.
 */
export class IncarnationDisk implements Disk {
  readonly #disk: NodeDisk;
  readonly #isCurrent: () => boolean;
  readonly #sync: (token: number) => unknown;
  readonly #beforeChange: (change: RecordChange, file: string, argument: unknown) => void;

  /** `beforeChange` is called before each change, and may kill the process. */
  constructor(
    disk: NodeDisk,
    isCurrent: () => boolean,
    sync: (token: number) => unknown,
    beforeChange: (change: RecordChange, file: string, argument: unknown) => void,
  ) {
    this.#disk = disk;
    this.#isCurrent = isCurrent;
    this.#sync = sync;
    this.#beforeChange = beforeChange;
  }

  #mayChange(change: RecordChange, file: string, argument?: unknown): boolean {
    const mistake = findNameMistake(file);
    if (mistake !== null) throw new TypeError(`env.disk.${change}(): ${mistake}`);
    if (!this.#isCurrent()) return false;
    this.#beforeChange(change, file, argument);
    return this.#isCurrent();
  }

  get isNew(): boolean {
    return this.#disk.isNew;
  }

  read(file: string): readonly unknown[] {
    return this.#disk.read(file);
  }

  append(file: string, record: unknown): void {
    if (this.#mayChange('append', file, record)) this.#disk.write('append', file, record, 0);
  }

  truncate(file: string, length: number): void {
    if (!Number.isInteger(length) || length < 0)
      throw new RangeError(
        `truncate('${file}', ${length}): expected the number of records to keep, an integer of 0 or more`,
      );
    if (this.#mayChange('truncate', file, length))
      this.#disk.write('truncate', file, undefined, length);
  }

  put(file: string, record: unknown): void {
    if (this.#mayChange('put', file, record)) this.#disk.write('put', file, record, 0);
  }

  remove(file: string): void {
    if (this.#mayChange('remove', file)) this.#disk.write('remove', file, undefined, 0);
  }

  deferSync(file: string): void {
    this.#disk.deferredFiles.add(file);
  }

  releaseDeferred(): void {
    if (this.#isCurrent()) this.#disk.releaseDeferred();
  }

  sync(token: number): unknown {
    return this.#mayChange('sync', '') ? this.#sync(token) : undefined;
  }
}
