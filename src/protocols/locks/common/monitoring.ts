import type { LockTimeline } from '../../kit/lock-timeline.ts';
import type { NotJudged } from '../../kit/protocol.ts';
import type { LockJudge } from './lock-judge.ts';

interface Judged {
  readonly judge: LockJudge;
}

/** What the world asks the monitor of every lock protocol. */
export const lockMonitoring = {
  unasked: ({ judgeBelief }: { readonly judgeBelief: boolean }): readonly NotJudged[] =>
    judgeBelief
      ? []
      : ['mutual-exclusion-belief', 'belief-within-grant'].map((property) => ({
          property,
          reason: 'judgeBelief is false',
        })),
  lockTimeline: ({ judge }: Judged): LockTimeline => judge.timeline,
  onEnd: ({ judge }: Judged): void => {
    judge.ended();
  },
};
