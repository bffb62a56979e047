import type { ProtocolRules } from './rules.ts';

interface ExtensionPoint<Rules> {
  /** The keys of `nodes.classes` that are subclassed. */
  readonly classes: readonly string[];
  /** The methods that may be overridden, in the order of docs/reference/rules.md. */
  readonly rules: readonly (keyof Rules & string)[];
  /**
   * The invariants that a safe override can violate. List one only if other checks catch the harm
   * that it prevents, and add such an override to mechanism-checks.long.test.ts.
   */
  readonly mechanismChecks: readonly string[];
}

/** The parts of each protocol that `extendProtocol` may change. */
export const EXTENSION_POINTS: {
  readonly [Name in keyof ProtocolRules]: ExtensionPoint<ProtocolRules[Name]>;
} = {
  raft: {
    classes: ['core'],
    rules: [
      'isUpToDate',
      'voteIsFree',
      'majority',
      'mayCommitByCounting',
      'mayGrantVote',
      'voteIsCurrent',
      'protectsLeader',
      'checkQuorum',
      'isConsistent',
      'conflicts',
      'learnCommit',
      'matchToReport',
      'isFromCurrentTerm',
      'nextAfterRejection',
      'replicatedIndex',
      'proposeNoop',
      'acceptsProposals',
      'knowsCommitted',
      'confirmedRound',
      'hasApplied',
      'leaseHolds',
      'leaseStart',
      'leaseLengthUs',
      'leaseRevoked',
      'snapshotDue',
      'isNewerSnapshot',
      'install',
      'previousChangeCommitted',
      'committedInOwnTerm',
      'newVotersCaughtUp',
      'step',
      'timeout',
    ],
    mechanismChecks: [
      'own-term-commit',
      'committed-on-durable-quorum',
      'progress-is-sound',
      'lease-is-exclusive',
      'membership-change-rules',
      'resources-are-bounded',
      'no-needless-wait',
    ],
  },
  redlock: {
    classes: ['lock', 'fairLock'],
    rules: [
      'clockUs',
      'quorum',
      'validityUs',
      'newValue',
      'driftUs',
      'isValid',
      'isWon',
      'retryDelayUs',
      'releasesOnFailure',
      'releaseTargets',
      'extend',
      'isExtended',
      'extendedUntilUs',
      'keepsAlive',
      'isHeld',
    ],
    mechanismChecks: ['majority-suffices', 'no-forgotten-orphan', 'bounded-extension'],
  },
  zookeeper: {
    classes: ['recipe', 'semaphore'],
    rules: [
      'blocker',
      'losesLock',
      'watchesAll',
      'rechecksWhenGone',
      'searchesForCreatedNode',
      'retriesDelete',
    ],
    mechanismChecks: ['watch-chain', 'no-herd'],
  },
  etcd: {
    classes: ['lock'],
    rules: ['prefix', 'isStillOurs', 'acquiresOnWatchTimeout', 'retriesRelease'],
    mechanismChecks: [],
  },
  commit: {
    classes: ['coordinator'],
    rules: [
      'decide',
      'votesOverdue',
      'presumption',
      'countVotes',
      'canUseOnePhase',
      'mayForget',
      'isStartedHere',
      'isOrphan',
      'adopt',
    ],
    mechanismChecks: ['forget-safely', 'no-needless-wait'],
  },
  'three-phase': {
    classes: ['coordinator'],
    rules: ['decide', 'votesOverdue', 'acksOverdue'],
    mechanismChecks: [],
  },
  tcc: {
    classes: ['coordinator'],
    rules: ['decide', 'onTryTimeout', 'toCancel', 'recoverTrying', 'shouldRetry'],
    mechanismChecks: ['no-needless-wait'],
  },
  replication: {
    classes: ['replica', 'region'],
    rules: ['mayVoteFor', 'hasSeen', 'hasSession', 'hasDependencies'],
    mechanismChecks: [],
  },
  saga: {
    classes: ['coordinator', 'atCoordinator'],
    rules: ['onStepTimeout', 'countStepsToUndo'],
    mechanismChecks: [],
  },
};
