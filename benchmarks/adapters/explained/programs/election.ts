// An election among peers. The leader holds a lease that a majority has granted.
import type { ReplicaContext } from 'splitbrain';

interface Round {
  readonly id: number;
  readonly end: number;
  readonly voters: Set<string>;
}

export function server({ name, servers, send, timeoutMs }: ReplicaContext): object {
  const now = (): number => Math.round(performance.now());
  // A restarted server has forgotten its promise, so it waits for that to expire.
  let promise = { to: '', until: now() + timeoutMs };
  let round: Round | undefined;
  let leaseEnd = 0;
  const isLeader = (): boolean => now() < leaseEnd;

  function grant(candidate: string): boolean {
    if (promise.to !== candidate && now() < promise.until) return false;
    promise = { to: candidate, until: now() + timeoutMs };
    return true;
  }

  function campaign(): void {
    if (!isLeader() && (now() < promise.until || Math.random() < 0.7)) return;
    if (!grant(name)) return;
    const id = Math.floor(Math.random() * 1e6);
    round = { id, end: now() + 0.9 * timeoutMs, voters: new Set([name]) };
    for (const to of servers) if (to !== name) send(to, { type: 'Ask', id });
  }

  function receive(from: string, { type, id }: { type: string; id: number }): void {
    if (type === 'Ask' && grant(from)) send(from, { type: 'Vote', id });
    if (type === 'Vote' && id === round?.id && round.voters.add(from).size > servers.length / 2)
      leaseEnd = round.end;
  }

  setInterval(campaign, timeoutMs / (3 + Math.random()));
  return { isLeader, receive };
}
