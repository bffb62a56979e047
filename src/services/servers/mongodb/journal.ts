import { readUndamaged, recoverLog, type DiskError, type NodeEnv } from '../../../sim/index.ts';
import type { OplogEntry } from './oplog.ts';

const FILE = 'journal';
const VOTE_FILE = 'vote';
const FLUSH_TIMER = 'journal-flush';
/** MongoDB's `commitIntervalMs`. */
const FLUSH_EVERY_US = 100_000;

/** One record of the file: `entries` replace everything that follows the index `after`. */
interface Write {
  readonly after: number;
  readonly entries: readonly OplogEntry[];
}

/**
 * The storage engine's journal. Writes are buffered in memory for up to 100 ms, or until a client
 * waits for them (`j: true`, or the default `w: 'majority'`). A crash loses buffered writes. A
 * failed fsync terminates the server.
 */
export class Journal {
  /** The last oplog entry that survives a power loss. */
  durableIndex = 0;
  /** The last term in which this member voted. The first term has no election. */
  votedTerm = 1;
  readonly #env: NodeEnv;
  #buffer: OplogEntry[] = [];
  #writtenIndex = 0;
  #lastToken = 0;
  /** The fsyncs in progress, which complete in order. */
  readonly #syncs: { index: number; readonly act: (() => void) | undefined }[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  /** Returns the journal's entries, oldest first. */
  load(): readonly OplogEntry[] {
    const { disk } = this.#env;
    const [vote] = readUndamaged(disk, VOTE_FILE);
    if (typeof vote === 'number') this.votedTerm = vote;
    const { entries } = recoverLog(disk, FILE, mergeWrites);
    this.#writtenIndex = entries.length;
    // After a kill, the last entries may only be in the page cache.
    if (entries.length > 0) this.#sync();
    return entries;
  }

  /** Buffers an entry as a single atomic record. */
  write(entry: OplogEntry): void {
    if (this.#buffer.length === 0) this.#env.setTimer(FLUSH_TIMER, FLUSH_EVERY_US);
    this.#buffer.push(entry);
  }

  /** Calls `act` once the vote is durable. */
  saveVote(term: number, act: () => void): void {
    this.votedTerm = term;
    this.#env.disk.put(VOTE_FILE, term);
    this.#sync(act);
  }

  /** Removes the entries that follow `index`. */
  truncate(index: number): void {
    this.flush();
    this.#append({ after: index, entries: [] });
    this.durableIndex = Math.min(this.durableIndex, index);
    for (const sync of this.#syncs) sync.index = Math.min(sync.index, index);
  }

  flush(): void {
    if (this.#buffer.length === 0) return;
    this.#env.cancelTimer(FLUSH_TIMER);
    for (const entry of this.#buffer) this.#append({ after: this.#writtenIndex, entries: [entry] });
    this.#buffer = [];
    this.#sync();
  }

  onTimer(name: string): boolean {
    if (name !== FLUSH_TIMER) return false;
    this.flush();
    return true;
  }

  onSynced(failure: DiskError | null): void {
    if (failure !== null) this.#env.exit('the journal could not be written');
    const { index, act } = this.#syncs.shift()!;
    this.durableIndex = index;
    act?.();
  }

  #append(write: Write): void {
    this.#env.disk.append(FILE, write);
    this.#writtenIndex = write.after + write.entries.length;
  }

  #sync(act?: () => void): void {
    this.#syncs.push({ index: this.#writtenIndex, act });
    this.#lastToken += 1;
    this.#env.disk.sync(this.#lastToken);
  }
}

function mergeWrites(writes: readonly Write[]): Write {
  const entries: OplogEntry[] = [];
  for (const write of writes) {
    entries.splice(write.after);
    for (const entry of write.entries) entries.push(entry);
  }
  return { after: 0, entries };
}
