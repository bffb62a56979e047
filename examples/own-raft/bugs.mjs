// An adapter for the same Raft with one classic bug, which the variable BUG selects.
import { Raft } from './raft.mjs';
import { Store } from './store.mjs';

export const BUGS = {
  'figure-8': {
    Raft: class extends Raft {
      mayCommit() {
        return true;
      }
    },
  },
  'unsynced-vote': {
    Store: class extends Store {
      sync(file) {
        if (file !== this.voteFile) super.sync(file);
      }
    },
  },
  'unsynced-entries': {
    Store: class extends Store {
      sync(file) {
        if (file !== this.logFile) super.sync(file);
      }
    },
  },
  'longest-log-wins': {
    Raft: class extends Raft {
      isUpToDate({ lastIndex }) {
        return lastIndex >= this.store.log.length;
      }
    },
  },
  'vote-counted-twice': {
    Raft: class extends Raft {
      countVotes() {
        return this.votes.length;
      }
    },
  },
  'stale-vote-counted': {
    Raft: class extends Raft {
      isStale(message) {
        return message.type !== 'Vote' && super.isStale(message);
      }
    },
  },
  'previous-term-ignored': {
    Raft: class extends Raft {
      hasPrevious({ prevIndex }) {
        return prevIndex <= this.store.log.length;
      }
    },
  },
  'always-truncates': {
    Raft: class extends Raft {
      mergeEntries(prevIndex, entries) {
        if (entries.length > 0) this.store.saveEntries(prevIndex, entries);
      }
    },
  },
  'match-from-own-log': {
    Raft: class extends Raft {
      onAppended(from) {
        super.onAppended(from, { index: this.store.log.length });
      }
    },
  },
  'leader-reads-locally': {
    Raft: class extends Raft {
      prepareRead = () =>
        this.role === 'leader' && this.termAt(this.commitIndex) === this.store.term;
    },
  },
};

export function server({ name, servers, directory, send, apply, lead }) {
  const classes = { Raft, Store, ...BUGS[process.env.BUG] };
  const raft = new classes.Raft({
    id: name,
    members: servers,
    store: new classes.Store(directory),
    send,
  });
  return raft.on('commit', apply).on('leader', lead);
}
