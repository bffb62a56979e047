import { expect, it } from 'vitest';

import { replication } from '../../../src/protocols/replication/index.ts';
import { Failover } from '../../../src/protocols/replication/primary/failover.ts';
import { WriteLog } from '../../../src/protocols/replication/primary/write-log.ts';

/** One of five replicas has claimed epoch 2, timed out, and begun a pre-vote for epoch 3. */
function startSlowElection() {
  const ignore = () => 0;
  const env = {
    id: 0,
    send: ignore,
    setTimer: ignore,
    cancelTimer: ignore,
    random: () => ({ below: ignore }),
  };
  const replica = {
    role: 'replica',
    epoch: 1,
    writes: new WriteLog(),
    getReservedEpoch: () => 1,
    agreeTo(epoch: number, then: () => void) {
      replica.epoch = epoch;
      then();
    },
    lead() {
      replica.role = 'primary';
      failover.stop();
    },
  };
  const failover = new Failover(
    env as never,
    replication.parseConfig({}, 5),
    [1, 2, 3, 4],
    replica as never,
  );
  const vote = (voters: number[], epoch: number, isTrial: boolean) => {
    for (const from of voters) failover.onVote(from, { type: 'Vote', epoch, isTrial });
  };
  failover.onPrimaryTimeout();
  vote([1, 2], 2, true);
  failover.onPrimaryTimeout();
  return { replica, vote };
}

it('a pre-vote does not count towards an earlier election', () => {
  const { replica, vote } = startSlowElection();
  vote([1], 3, true);
  vote([2], 2, false);
  expect(replica).toMatchObject({ role: 'claimant', epoch: 2 });
});

it('late pre-votes do not depose the winner of an election', () => {
  const { replica, vote } = startSlowElection();
  vote([1, 2], 2, false);
  vote([3, 4], 3, true);
  expect(replica).toMatchObject({ role: 'primary', epoch: 2 });
});
