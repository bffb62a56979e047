import type { PlantedBug } from '../../../kit/protocol.ts';
import type { CommitClasses } from '../node.ts';
import { Participant } from '../participant.ts';
import type { Branch } from '../resource-manager.ts';
import { type Outcome, XA, type XaCode } from '../xa.ts';

class ForgetsHeuristic extends Participant {
  protected override resolve(gid: string, outcome: Outcome, heuristic: boolean): void {
    super.resolve(gid, outcome, heuristic);
    if (heuristic) this.forget(gid);
  }
}

class SilentHeuristic extends Participant {
  protected override heuristicCode(): XaCode {
    return XA.OK;
  }
}

class HeuristicNotForced extends Participant {
  protected override beforeOwnOutcome(_gid: string, _outcome: Outcome, then: () => void): void {
    this.log.force(() => undefined);
    then();
  }
}

class HeuristicBranchAborts extends Participant {
  protected override isUnprepared({ state }: Branch): boolean {
    return state !== 'prepared';
  }
}

class HeuristicAsDecision extends Participant {
  protected override forget(gid: string): void {
    const { branches, ended } = this.manager;
    const state = branches.get(gid)?.state;
    super.forget(gid);
    if (state !== undefined) ended.set(gid, state === 'heuristicCommit' ? 'commit' : 'abort');
  }
}

class HeuristicAwaitsScan extends Participant {
  protected override armHeuristicReport(): void {
    // Bug: no scan will find the branch.
  }
}

/** A heuristic outcome can differ from the decision, which leaves half of a transfer applied. */
const HEURISTIC = ['no-heuristic-damage', 'conservation'];
const SOURCE = 'a bug that this implementation had';
const COMMITS = { heuristic: 'commit', heuristicTimeout: '250ms' };
const NO_DECISIONS = {
  at: '0s',
  for: '700ms',
  kind: 'messages',
  types: ['Decision'],
  drop: '100%',
};

/** Bugs in heuristic decisions. */
export const heuristicBugs: readonly PlantedBug<CommitClasses>[] = [
  {
    id: 'heuristic-forgotten',
    mutation: 'A heuristic outcome is dropped before it is reported.',
    source: 'X/Open XA §2.3.3',
    caughtBy: ['heuristics-reported'],
    needs: ['heuristic decisions; a long partition'],
    rarity: 'medium',
    classes: { participant: ForgetsHeuristic },
    setup: { config: { heuristic: 'rollback', heuristicTimeout: '250ms' }, breaks: HEURISTIC },
  },
  {
    id: 'silent-heuristic',
    mutation:
      'A heuristically completed branch acknowledges the decision without reporting the heuristic.',
    source: 'X/Open XA §2.3.3',
    caughtBy: ['heuristics-reported'],
    needs: ['heuristic decisions; a long partition'],
    rarity: 'medium',
    classes: { participant: SilentHeuristic },
    setup: { config: { heuristic: 'rollback', heuristicTimeout: '250ms' }, breaks: HEURISTIC },
  },
  {
    id: 'heuristic-not-forced',
    mutation: 'A heuristic outcome is applied and reported before it is synced to disk.',
    source: SOURCE,
    caughtBy: ['persist-before-send', 'heuristics-reported'],
    needs: ['heuristic decisions', 'a decision or a power loss during the fsync'],
    rarity: 'hard',
    classes: { participant: HeuristicNotForced },
    setup: {
      config: COMMITS,
      breaks: HEURISTIC,
      faults: [
        NO_DECISIONS,
        {
          when: { mark: 'alert' },
          kind: 'power-loss',
          target: 'servers',
          for: '5ms',
          mayMiss: true,
        },
      ],
    },
  },
  {
    id: 'heuristic-branch-aborts',
    mutation: 'A heuristically completed branch is taken for an unprepared one, and aborts.',
    source: SOURCE,
    caughtBy: ['promise-kept', 'agreement'],
    needs: ['heuristic decisions', 'an inquiry from a peer, or a late copy of Prepare'],
    rarity: 'hard',
    classes: { participant: HeuristicBranchAborts },
    setup: {
      config: COMMITS,
      breaks: HEURISTIC,
      faults: [
        NO_DECISIONS,
        { at: '0s', kind: 'late', types: ['Prepare'], duplicate: '100%', delay: '400ms' },
      ],
    },
  },
  {
    id: 'heuristic-as-decision',
    mutation: 'After Forget, a resource manager passes its heuristic outcome off as the decision.',
    source: SOURCE,
    caughtBy: ['agreement', 'heuristics-reported'],
    needs: ['heuristic decisions', 'an inquiry from a peer, or a late copy of the decision'],
    rarity: 'hard',
    classes: { participant: HeuristicAsDecision },
    setup: {
      config: { ...COMMITS, heuristic: 'rollback', termination: 'cooperative' },
      breaks: HEURISTIC,
      faults: [
        NO_DECISIONS,
        { ...NO_DECISIONS, for: '3s', from: 'n1', to: 'n3' },
        { when: { mark: 'decided' }, kind: 'kill', target: 'n3', for: '1s', mayMiss: true },
      ],
    },
  },
  {
    id: 'heuristic-awaits-scan',
    mutation:
      'Without a recovery scan, a heuristic outcome is never reported if the decision is presumed.',
    source: SOURCE,
    caughtBy: ['heuristics-reported', 'state-bounded'],
    needs: ['heuristic decisions', 'recoveryPeriod: 0s', 'coordinator crash'],
    rarity: 'hard',
    classes: { participant: HeuristicAwaitsScan },
    setup: {
      config: { ...COMMITS, recoveryPeriod: '0s' },
      breaks: HEURISTIC,
      faults: [
        { when: { mark: 'prepared' }, kind: 'kill', target: 'n1', for: '1s', mayMiss: true },
      ],
    },
  },
];
