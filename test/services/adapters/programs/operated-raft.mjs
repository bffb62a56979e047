// The example Raft with single-server membership changes, transfers and a shutdown (chapters 3 and 4
// of Ongaro's thesis). MISTAKE selects one way to break them.
import { Raft } from '../../../../examples/own-raft/raft.mjs';
import { Store } from '../../../../examples/own-raft/store.mjs';

const mistake = process.env.MISTAKE;
const LEASE_MS = 150;

/** A command is a client's string, a list of members, or null. */
class OperatedRaft extends Raft {
  heardMs = -Infinity;
  waiting = new Map();

  constructor(options) {
    super(options);
    this.initial = options.members;
    this.on('leader', (term) => (term === null ? this.waiting.clear() : this.propose(null)));
    this.on('commit', (command) => {
      this.waiting.get(this.commitIndex)?.();
      if (Array.isArray(command) && !this.isChanging && !this.members.includes(this.id))
        process.nextTick(() => this.stepDown(0));
    });
    const { send } = this;
    this.send = (to, message) => send(to, { ...message, isTransfer: this.isTransfer });
  }

  get members() {
    const latest = this.store.log.findLast(({ command }) => Array.isArray(command));
    return latest?.command ?? this.initial;
  }

  get isChanging() {
    return this.store.log.slice(this.commitIndex).some(({ command }) => Array.isArray(command));
  }

  get majority() {
    const counted = mistake === 'removed member counted' ? this.initial : this.members;
    return Math.floor(counted.length / 2) + 1;
  }

  change(members) {
    const mustWait = this.isChanging && mistake !== 'changes overlap';
    if (this.role !== 'leader' || mustWait || !this.mayCommit(this.commitIndex)) return false;
    return new Promise((resolve) => {
      this.waiting.set(this.store.log.length + 1, resolve);
      this.propose(members);
    });
  }

  receive(from, message) {
    const hasLeader = this.role === 'leader' || performance.now() - this.heardMs < LEASE_MS;
    if (message.type === 'RequestVote' && hasLeader && !message.isTransfer) return;
    super.receive(from, message);
  }

  onAppendEntries(from, request) {
    this.heardMs = performance.now();
    super.onAppendEntries(from, request);
  }

  onTimeoutNow() {
    this.isTransfer = true;
    this.campaign();
    this.isTransfer = undefined;
  }

  campaign() {
    if (this.members.includes(this.id) || this.isChanging) super.campaign();
    else this.resetElectionTimer();
  }

  countVotes() {
    this.quorum = this.majority;
    return this.members.filter((member) => this.votes.includes(member)).length;
  }

  replicate(peers = this.peers) {
    super.replicate(peers.filter((peer) => this.members.includes(peer)));
  }

  advanceCommit() {
    const matches = this.members.map(
      (member) => this.progress.get(member)?.match ?? this.store.log.length,
    );
    const index = matches.sort((a, b) => b - a)[this.majority - 1];
    if (this.mayCommit(index)) this.commitUpTo(index);
  }
}

export function server({ name, servers, directory, send, apply, lead }) {
  const raft = new OperatedRaft({ id: name, members: servers, store: new Store(directory), send });
  raft.on('commit', (command) => typeof command === 'string' && apply(command));
  if (mistake !== 'no leader reported') raft.on('leader', lead);
  const without = (member) => raft.members.filter((other) => other !== member);
  const never = () => new Promise(() => {});
  return {
    receive: (from, message) => raft.receive(from, message),
    propose: (command) => raft.propose(command),
    addMember: (member) => raft.change([...without(member), member]),
    removeMember: (member) => raft.change(without(member)),
    transferLeadership: (to) => raft.send(to, { type: 'TimeoutNow' }),
    shutdown() {},
    ...{
      'addition refused': { addMember: () => Promise.reject(new Error('the cluster is full')) },
      'addition ignored': { addMember: () => Promise.resolve() },
      'changes ignored': { addMember: async () => {}, removeMember: async () => {} },
      'removal hangs': { removeMember: never },
      'removal never confirmed': {
        removeMember: (member) => raft.change(without(member)) && never(),
      },
      'no promise': { removeMember: (member) => void raft.change(without(member)) },
      'no transfer': { transferLeadership() {} },
      'misspelled transfer': { transferLeadership: undefined, transferLeader() {} },
      'shutdown hangs': { shutdown: never },
      'shutdown hangs in an election': { shutdown: () => raft.role === 'candidate' && never() },
      'shutdown throws': { shutdown: () => Promise.reject(new Error('already closed')) },
    }[mistake],
  };
}
