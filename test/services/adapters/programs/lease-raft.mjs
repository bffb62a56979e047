// The example Raft, whose leader serves reads from a lease.
import { Raft } from '../../../../examples/own-raft/raft.mjs';
import { Store } from '../../../../examples/own-raft/store.mjs';

// A follower refuses to vote for 150 ms after it heard from a leader, so only a shorter lease is safe.
const LEASE_MS = process.env.MISTAKE === 'doubles the lease' ? 300 : 135;

class LeaseRaft extends Raft {
  heardAt = performance.now();
  confirmed = new Map();
  constructor(options) {
    super(options);
    const { send } = this;
    this.send = (to, message) =>
      send(to, {
        ...message,
        sentAt: message.type === 'AppendEntries' ? performance.now() : this.echo,
      });
    this.on('leader', () => this.confirmed.clear());
  }
  receive(from, message) {
    const hasLeader = this.hasLease() || performance.now() - this.heardAt < 150;
    if (message.type === 'RequestVote' && hasLeader) return;
    this.echo = message.sentAt;
    if (message.type === 'AppendEntries' && message.term >= this.store.term)
      this.heardAt = performance.now();
    if (message.type === 'Appended' && message.term === this.store.term)
      this.confirmed.set(from, Math.max(message.sentAt, this.confirmed.get(from) ?? 0));
    super.receive(from, message);
  }
  hasLease() {
    const start = [...this.confirmed.values()].sort((a, b) => b - a)[this.quorum - 2];
    return this.role === 'leader' && performance.now() < start + LEASE_MS;
  }
}

export function server({ name, servers, directory, send, apply, lead }) {
  const raft = new LeaseRaft({ id: name, members: servers, store: new Store(directory), send });
  raft.on('commit', (command) => command !== null && apply(command)).on('leader', lead);
  raft.on('leader', (term) => term !== null && raft.propose(null));
  return {
    receive: (from, message) => raft.receive(from, message),
    propose: (command) => raft.propose(command),
    prepareRead: () => raft.hasLease() && raft.mayCommit(raft.commitIndex),
  };
}
