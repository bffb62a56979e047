import type { RedisRequest } from '../../../../redis/index.ts';
import type { Ballot, QuorumRequest } from './quorum-call.ts';

/** The operations of the lock client that a token source uses. */
export interface TokenPorts {
  readonly callAll: (options: QuorumRequest) => void;
  readonly isWon: (ballot: Ballot) => boolean;
  /** Sends a command with an integer reply to node 0. `then` receives null on a timeout. */
  readonly requestInteger: (request: RedisRequest, then: (value: number | null) => void) => void;
  readonly writesBack: () => boolean;
}

type Then = (token: number | null) => void;

/**
 * Takes the token from a counter on one node, like Redisson's RFencedLock. Tokens increase as long
 * as that node keeps its data, and no lock can be acquired while it is down.
 */
export function singleNodeToken(ports: TokenPorts, key: string, then: Then): void {
  ports.requestInteger({ type: 'Incr', command: ['INCR', fenceKey(key)] }, then);
}

/**
 * Takes the highest counter of a majority plus one, and writes it back to a majority before using
 * it. The next holder's majority overlaps with that one. The counters must survive restarts.
 */
export function quorumToken(ports: TokenPorts, key: string, then: Then): void {
  ports.callAll({
    request: () => ({ type: 'Get', command: ['GET', fenceKey(key)] }),
    isYes: () => true,
    then: (ballot) => {
      const token =
        1 +
        ballot.yes.reduce((max, node) => Math.max(max, Number(ballot.replies[node])), -Infinity);
      if (!ports.isWon(ballot)) then(null);
      else if (!ports.writesBack()) then(token);
      else writeBack(ports, key, token, then);
    },
  });
}

function writeBack(ports: TokenPorts, key: string, token: number, then: Then): void {
  const command = ['EVALSHA', 'fence', '1', fenceKey(key), String(token)];
  ports.callAll({
    request: () => ({ type: 'Fence', command }),
    isYes: (reply) => reply === token,
    then: (written) => {
      then(ports.isWon(written) ? token : null);
    },
  });
}

function fenceKey(key: string): string {
  return `fence:${key}`;
}
