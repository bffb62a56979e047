import { RandomStreams } from '../../../../src/sim/engine/random.ts';
import { KeyValueReplica } from '../../../../src/protocols/consensus/raft/key-value-replica.ts';
import type { Entry } from '../../../../src/protocols/consensus/raft/entry.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  RequestVote,
  RequestVoteReply,
} from '../../../../src/protocols/consensus/raft/messages.ts';
import { initialMembership } from '../../../../src/protocols/consensus/raft/node.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { ManualServer, createEntries } from './manual-cluster.ts';

/**
 * Creates server 0 of a cluster of `size`. The other servers exist only as messages that the test
 * sends.
 */
export function createSingleServer(
  size: number,
  config: Readonly<Record<string, unknown>> = {},
): ManualServer {
  const parsed = raft.parseConfig(config, size);
  const servers = Array.from({ length: size }, (_, id) => id);
  const streams = new RandomStreams('lonely');
  return new ManualServer(
    0,
    streams,
    (port) => new KeyValueReplica(port, parsed, initialMembership(servers, parsed), null),
  );
}

export function requestVote(parts: Partial<RequestVote>): RequestVote {
  return {
    type: 'RequestVote',
    term: 1,
    candidateId: 1,
    lastLogIndex: 0,
    lastLogTerm: 0,
    leadershipTransfer: false,
    ...parts,
  };
}

export function vote(term: number, voteGranted = true): RequestVoteReply {
  return { type: 'RequestVoteReply', term, voteGranted };
}

export function append(parts: Partial<AppendEntries>): AppendEntries {
  return {
    type: 'AppendEntries',
    term: 1,
    leaderId: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
    round: 0,
    session: 0,
    ...parts,
  };
}

export function accepted(
  message: AppendEntries,
  parts: Partial<AppendEntriesReply> = {},
): AppendEntriesReply {
  return {
    type: 'AppendEntriesReply',
    term: message.term,
    success: true,
    matchIndex: message.prevLogIndex + message.entries.length,
    rejectedIndex: 0,
    conflictTerm: 0,
    conflictIndex: 0,
    round: message.round,
    session: message.session,
    ...parts,
  };
}

/** Gives the server this log, as if sent by a leader of term `leaderTerm`. */
export function fill(
  server: ManualServer,
  terms: readonly number[],
  leaderTerm: number,
  commit = 0,
): void {
  const entries: readonly Entry[] = createEntries(terms);
  server.step(1, append({ term: leaderTerm, entries, leaderCommit: commit }));
  server.take();
}

/** Makes the server leader of its next term with votes from servers 1 to `votes`. */
export function elect(server: ManualServer, votes: number): void {
  server.timeout('election');
  for (let voter = 1; voter <= votes; voter += 1) server.step(voter, vote(server.raft.currentTerm));
}
