// Mistakes for the adapter templates. Each replaces one piece of text in one file.
const changeIn = (template, file) => (before, after) => ({ template, file, before, after });
const raft = changeIn('log', 'raft.mjs');
const raftStore = changeIn('log', 'store.mjs');
const store = changeIn('store', 'store.mjs');
const storeClient = changeIn('store', 'adapter.mjs');
const lease = changeIn('lock', 'lease.mjs');
const coordinator = changeIn('transactions', 'coordinator.mjs');
const node = changeIn('maelstrom', 'node.mjs');

export const MISTAKES = {
  'figure-8': raft('if (this.mayCommit(index)) this.commitUpTo', 'this.commitUpTo'),
  'vote-not-saved': raft(
    'this.store.saveVote(this.store.term, from)',
    'this.store.votedFor = from',
  ),
  'own-vote-not-saved': raft(
    'this.store.saveVote(this.store.term + 1, this.id)',
    'this.store.saveVote(this.store.term + 1, null); this.store.votedFor = this.id',
  ),
  'commits-unmatched-entries': raft(
    'Math.min(commit, index)',
    'Math.min(commit, this.store.log.length)',
  ),
  'stale-acknowledgement-counted': raft(
    'if (!this.isStale(message))',
    "if (message.type === 'Appended' || !this.isStale(message))",
  ),
  'progress-of-earlier-term-kept': raft('this.progress = new Map', 'this.progress ??= new Map'),
  'heartbeat-clears-vote': raft('if (term > this.store.term)', 'if (term >= this.store.term)'),
  'votes-of-earlier-term-kept': raft('this.votes = []', 'this.votes ??= []'),
  'log-length-ignored': raft(
    'lastTerm === this.termAt(length) ? lastIndex >= length : lastTerm > this.termAt(length)',
    'lastTerm >= this.termAt(length)',
  ),
  'truncation-not-replayed': raftStore(
    '/log`))\n      this.log.splice(length, Infinity, ...entries)',
    '/log`))\n      this.log.push(...entries)',
  ),
  'directory-not-synced': raftStore('fs.fsyncSync(directory);', ''),
  'failed-fsync-ignored': raftStore('process.exit(1);', ''),
  'renamed-before-sync': store('sync(`${file}.new`);', ''),
  'no-sync-at-start': store('durable yet.\n  sync(directory);', 'durable yet.'),
  'error-taken-as-refusal': storeClient(
    '{ key, ...command })',
    '{ key, ...command }).catch(() => ({ wrongServer: true }))',
  ),
  'lease-counts-from-response': lease(
    'if (token === 0) return null;\n  return {\n    token,\n    isValid: () => performance.now() < expiry',
    'if (token === 0) return null;\n  const end = performance.now() + 0.99 * ttlMs;\n  return {\n    token,\n    isValid: () => performance.now() < end',
  ),
  'releases-any-lease': lease("if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end", ''),
  'recovers-running-transaction': coordinator('if (!this.running.has(branch.id)) ', ''),
  'decision-not-synced': coordinator(".commit`, '');\n    this.sync();", ".commit`, '');"),
  'acknowledgement-clears-all': node(
    'for (const message of body.messages) unacknowledged.get(src).delete(message);',
    'unacknowledged.get(src).clear();',
  ),
};
