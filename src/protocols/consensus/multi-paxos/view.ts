import type { NodeProgram } from '../../../sim/index.ts';
import { COMMIT_FIELD, LOG_FIELD, LOG_FIRST_FIELD, type LaneTone } from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { addValueFields } from '../key-value/index.ts';
import { KeyValueServer } from './key-value-server.ts';
import type { PaxosView } from './observer.ts';
import { formatValue } from './value.ts';

const TONES: Readonly<Record<KeyValueServer['role'], LaneTone>> = {
  leader: 'lead',
  candidate: 'bid',
  follower: 'rest',
};

export function asServer(program: NodeProgram): KeyValueServer {
  if (program instanceof KeyValueServer) return program;
  throw new TypeError('the program is not a Multi-Paxos server');
}

/** Returns the self-declared leader with the highest ballot, or null if there is none. */
export function findLeader<Server extends PaxosView>(servers: readonly Server[]): Server | null {
  let leader: Server | null = null;
  for (const server of servers)
    if (server.role === 'leader' && server.ballot > (leader?.ballot ?? 0)) leader = server;
  return leader;
}

/** Displays a server's role, ballot and slots in timelines and reports. */
export const { view, lane } = combineViews([
  defineView(KeyValueServer, {
    role: formatRole,
    rank: ({ currentBallot }) => currentBallot,
    line: (server) => {
      const { acceptor, chosenUpTo } = server;
      const last = Math.max(chosenUpTo, acceptor.accepted.length - 1);
      return `${formatRole(server)} b${server.currentBallot} log 1..${last} chosen ${chosenUpTo}`;
    },
    lane: (server, nameOf) => {
      const { acceptor, learner, leaderId, chosenUpTo } = server;
      const { chosen } = learner;
      return {
        tone: server.inert ? 'off' : TONES[server.role],
        role: formatRole(server),
        label: `b${server.currentBallot}`,
        fields: addValueFields(
          {
            role: formatRole(server),
            ballot: server.currentBallot,
            promised: acceptor.promised,
            leader: leaderId === null ? null : nameOf(leaderId),
            [COMMIT_FIELD]: chosenUpTo,
            openSlots: server.openSlots,
            [LOG_FIRST_FIELD]: 1,
          },
          learner.machine,
        ),
        lists: {
          [LOG_FIELD]: {
            length: Math.max(chosen.length, acceptor.accepted.length, 1) - 1,
            lineage: acceptor.lineage,
            at: (index) => {
              const value = chosen[index + 1] ?? acceptor.accepted[index + 1]?.value;
              return value === undefined ? '0 nothing' : `${value.madeIn} ${formatValue(value)}`;
            },
          },
        },
      };
    },
  }),
]);

function formatRole({ inert, role }: KeyValueServer): string {
  return inert ? 'inert' : role;
}
