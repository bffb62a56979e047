import { once } from 'node:events';
import zoologist from 'zoologist';

export function client({ timeoutMs }) {
  const zk = zoologist.Zoologist.newClient('zk:2181', 5, 500, 1000, timeoutMs);
  zk.start();
  return {
    async withLock(key, work) {
      if (!zk.getStarted()) await once(zk, 'connected');
      const election = new zoologist.LeaderElection(zk, '/locks', key);
      await new Promise((resolve, reject) => {
        election.on('groupLeader', resolve).on('error', reject);
        election.start((error) => error && reject(error));
      });
      await work({ isHeld: () => election.hasLeadership() });
      election.withdraw(() => {});
    },
  };
}
