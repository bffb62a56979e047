/** The servers of a test case. `a` is the initial primary, and the others are its replicas. */
export const PLACES = ['a', 'b', 'c'] as const;
export type Place = (typeof PLACES)[number];
export const REPLICAS = ['b', 'c'] as const;

/** The result of a write. `waits` means that it is blocked until the cluster's state changes. */
export type Told = 'done' | 'refused' | 'too few copies' | 'waits';

/**
 * A cluster of three servers that replicate one value. Real and simulated clusters implement this
 * interface, so that both run the same test cases.
 */
export interface Copies {
  write(at: Place, value: string): Promise<Told>;
  /** Waits until a write to another key has this result. */
  tells(at: Place, told: Told): Promise<void>;
  /** Returns the final result of the write that was blocked. */
  answered(): Promise<Told>;
  /** Reads the value, which is `none` before the first write. */
  read(at: Place): Promise<string>;
  /** Waits until a read from this server returns the value. */
  shows(at: Place, value: string): Promise<void>;
  /**
   * Blocks replication to a replica, which still serves reads. If the primary dies meanwhile, the
   * blocked writes are lost.
   */
  holdUp(copy: Place): Promise<void>;
  letGo(copy: Place): Promise<void>;
  /** Suspends the process, like SIGSTOP. */
  pause(at: Place): Promise<void>;
  resume(at: Place): Promise<void>;
  /** Stops background flushing, so that unsynced writes stay in memory. */
  beIdle(at: Place): Promise<void>;
  /** Kills the process. The machine and its page cache survive. */
  kill(at: Place): Promise<void>;
  restart(at: Place): Promise<void>;
  /** Restarts the server without its unsynced data, too quickly for a failover. */
  loseData(at: Place): Promise<void>;
  /** Waits for a failover and returns the new primary. */
  successor(): Promise<Place>;
  /** Waits until this server is a replica of another one. */
  follows(at: Place): Promise<void>;
  end(): Promise<void>;
}

/** The named observations of a test case. */
export type Facts = Readonly<Record<string, string>>;

export interface Story {
  readonly title: string;
  /** A `system` of `protocol: replication`. `config` holds any further settings. */
  readonly system: string;
  readonly config?: Readonly<Record<string, unknown>>;
  /** Whether the case must finish without a failover. */
  readonly isSoonOver?: boolean;
  readonly tell: (copies: Copies) => Promise<Facts>;
  /** The observations that real servers produce. */
  readonly facts: Facts;
}

/** Writes a value to the primary and waits until all replicas have it. */
export async function writeEverywhere(copies: Copies, value: string): Promise<Told> {
  const told = await copies.write('a', value);
  for (const copy of REPLICAS) await copies.shows(copy, value);
  return told;
}

/**
 * A case in which no replica receives a write. It checks whether the writer blocks and what readers
 * see.
 */
export function unheard(system: string, facts: Facts): Story {
  return {
    title: 'a write that no replica receives',
    system,
    isSoonOver: true,
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.holdUp(copy);
      const write = await copies.write('a', 'new');
      const others = await copies.read('a');
      for (const copy of REPLICAS) await copies.letGo(copy);
      const later = write === 'waits' ? await copies.answered() : write;
      return {
        write,
        'others read': others,
        'final result': later,
        'others read then': await copies.read('a'),
      };
    },
    facts: { ...facts, 'final result': 'done', 'others read then': 'new' },
  };
}

/**
 * Kills the primary after a write that no replica has. Returns the write's result and the new
 * primary.
 */
export async function dieUnheard(copies: Copies): Promise<{ write: Told; next: Place }> {
  await writeEverywhere(copies, 'old');
  for (const copy of REPLICAS) await copies.holdUp(copy);
  const write = await copies.write('a', 'new');
  await copies.kill('a');
  for (const copy of REPLICAS) await copies.letGo(copy);
  return { write, next: await copies.successor() };
}
