// Translates a run of the built-in Raft to the actions and observations of raft.qnt. It watches
// each server's inputs, outputs and public fields. It only proposes actions: the specification
// decides whether they are enabled, and whether they explain the server's state and messages.

import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { variant, type Step } from './quint.ts';
import { intercept, runRecorded, type Run } from './recording.ts';

const NOOP = 0;
const ROLES = { follower: 'Follower', candidate: 'Candidate', leader: 'Leader' };

export function recordRaft(run: Run): Step[][] {
  const trace: Step[] = [];
  const commands = new Map<string, number>();
  const identify = ({ session, sequence, f, key, value }): number => {
    const text = JSON.stringify([session, sequence, f, key, value]);
    if (!commands.has(text)) commands.set(text, commands.size + 1);
    return commands.get(text)!;
  };
  const toEntry = ({ term, command }) => ({
    term,
    command: command === null ? NOOP : identify(command),
  });

  function toBody(message) {
    const { type, entries, round } = message;
    if (type === 'RequestVote')
      return variant('RequestVote', {
        lastIndex: message.lastLogIndex,
        lastTerm: message.lastLogTerm,
      });
    if (type === 'RequestVoteReply') return variant('VoteReply', message.voteGranted);
    if (type === 'AppendEntriesReply')
      return variant('AppendReply', {
        success: message.success,
        matchIndex: message.matchIndex,
        round,
      });
    if (type !== 'AppendEntries') throw new Error(`raft.qnt has no message ${type}`);
    const { prevLogIndex: prevIndex, prevLogTerm: prevTerm, leaderCommit: commit } = message;
    return variant('Append', { prevIndex, prevTerm, entries: entries.map(toEntry), commit, round });
  }
  const toMessage = (src: number, dst: number, message) => ({
    src,
    dst,
    term: message.term,
    body: toBody(message),
  });

  function createServer(context) {
    const { id } = context.env;
    if (trace.length === 0) trace.push(['initWith', context.servers.length]);
    /** The requests that wait for a reply, by caller. A duplicated request is there twice. */
    const requests = new Map<string, { request; read: number }[]>();
    let seen;

    const readMemory = () => ({
      term: raft.currentTerm,
      votedFor: raft.votedFor ?? -1,
      log: raft.log.slice(1, raft.log.lastIndex).map(toEntry),
    });
    const look = () => ({
      role: raft.role,
      term: raft.currentTerm,
      lastIndex: raft.log.lastIndex,
      commit: raft.commitIndex,
      round: raft.round,
    });

    /** Adds the actions that a leader has taken on its own since the last call. */
    function catchUp(): void {
      const [before, now] = [seen, look()];
      seen = now;
      if (now.role !== 'leader') return;
      const isNew = before.role !== 'leader';
      if (isNew) trace.push(['becomeLeader', id]);
      for (let round = isNew ? 0 : before.round; round < now.round; round += 1)
        trace.push(['startRound', id]);
      for (let index = before.lastIndex + 1; index <= now.lastIndex; index += 1)
        trace.push(['propose', id, toEntry(raft.log.at(index)).command]);
      if (now.commit !== before.commit) trace.push(['commitUpTo', id, now.commit]);
    }

    /** Only an election timeout is an input that does not say which action it causes. */
    let mayCampaign = false;
    function observe(): void {
      if (mayCampaign && raft.currentTerm !== seen.term) trace.push(['campaign', id]);
      catchUp();
    }
    const compare = (): void => {
      observe();
      mayCampaign = false;
      trace.push(['hasState', id, readMemory(), variant(ROLES[raft.role]), raft.commitIndex]);
    };

    let isStarted = false;
    const start = (): void => {
      if (isStarted) return;
      isStarted = true;
      seen = { ...look(), role: 'follower' };
      trace.push(['restart', id, readMemory()]);
    };

    const disk = intercept(context.env.disk, {
      sync() {
        start();
        observe();
        trace.push(['beginSync', id]);
      },
    });
    const env = intercept(
      context.env,
      {
        send(to, message) {
          start();
          observe();
          if (message.type === 'AppendEntries')
            trace.push(['replicate', id, to, message.prevLogIndex, message.entries.length]);
          trace.push(['wasSent', toMessage(id, to, message)]);
        },
        reply(to, replyTo, { status }) {
          const { request, read } = requests.get(`${to}/${replyTo}`)!.shift()!;
          if (status !== 'ok') return;
          observe();
          trace.push(
            request.f === 'read'
              ? ['serveRead', id, read]
              : ['hasCommitted', id, identify(request)],
          );
        },
      },
      { disk },
    );

    const node = PROTOCOLS.raft!.createServer({ ...context, env });
    const { raft } = node;
    const inner = Object.getPrototypeOf(node);
    return Object.assign(node, {
      onStart() {
        inner.onStart.call(node);
        start();
        compare();
      },
      onMessage(from, message, replyTo) {
        if (message.type === 'ClientRequest') {
          const caller = `${from}/${replyTo}`;
          const read = trace.length;
          requests.set(caller, [...(requests.get(caller) ?? []), { request: message, read }]);
          if (message.f === 'read' && raft.role === 'leader') trace.push(['beginRead', id, read]);
        } else trace.push(['receive', toMessage(from, id, message)]);
        inner.onMessage.call(node, from, message, replyTo);
        compare();
      },
      onTimer(name) {
        mayCampaign = name === 'election';
        inner.onTimer.call(node, name);
        compare();
      },
      onSynced(token, error) {
        if (error === null) trace.push(['endSync', id]);
        inner.onSynced.call(node, token, error);
        compare();
      },
    });
  }

  runRecorded('raft', run, { createServer });
  return [trace];
}
