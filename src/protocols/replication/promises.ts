import type { Consistency } from '../../checker/consistency/lattice/consistency.ts';
import type { StoreConfig } from './config.ts';

/** Whoever brings along what its session has seen keeps these, even when a failover costs writes: then it begins a new session. */
export const OF_SESSIONS: readonly Consistency[] = ['weak-causal', 'pram'];

/**
 * What clients are promised as long as nobody has to take over; what a failover may cost is in `given-up.ts`. That all copies
 * agree in the end is an invariant of theirs.
 */
export function promises(config: StoreConfig): readonly Consistency[] {
  switch (config.writes) {
    case 'primary':
      return ofReads(config);
    case 'quorum':
      return ofQuorum(config);
    case 'regions':
      return config.causal ? ['causal-convergence'] : [];
    case 'chain':
      return ['linearizable'];
  }
}

function ofReads({ reads }: StoreConfig): readonly Consistency[] {
  switch (reads) {
    case 'primary':
      return ['linearizable'];
    case 'session':
      return ['sequential', ...OF_SESSIONS];
    // Each copy goes through the same states in the same order.
    case 'pinned':
      return ['monotonic-reads'];
    case 'random':
      return [];
  }
}

function ofQuorum(config: StoreConfig): readonly Consistency[] {
  const { copies, readCopies, writeCopies, clock, repair, sloppy } = config;
  // Stand-ins need not meet.
  if (readCopies + writeCopies <= copies || sloppy) return [];
  if (clock === 'promised') return ['linearizable'];
  // Clocks may say that an older write is the newer one.
  if (clock !== 'asked') return [];
  return repair === 'before' ? ['linearizable'] : ['read-your-writes'];
}
