# Why no suite takes these branches. README.md explains the kinds of reason.

protocols/consensus/key-value/client.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'
      - 'run: never evaluates null'
      - 'run: never false witnessed !== null'
      - 'run: never false witnessed !== null (2)'
      - 'run: never false witnessed !== null (3)'
  - guard: Every workload and small run gives its operations a key.
    branches:
      - "run: never evaluates ''"

protocols/consensus/key-value/reads.ts:
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'

protocols/consensus/key-value/state-machine.ts:
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'keys: never called'
  - unused: The workloads write only integers and strings. A script can write other values.
    branches:
      - 'valueHash: never evaluates JSON.stringify(value)'

protocols/consensus/raft/durability.ts:
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'
  - unused: Only etcd and the comparison with the Quint specification read it.
    branches:
      - 'syncing: never called'
  - guard: '`syncWrites` always passes this argument.'
    branches:
      - 'beginSync: never evaluates false'
  - guard: The disk completes only an fsync that was started.
    branches:
      - 'endSync: never true sync === undefined'

protocols/consensus/raft/entry.ts:
  - unused: Only the monitor compares entries, and no run of a suite copies one.
    branches:
      - 'sameEntry: never false a === b'
      - 'sameContent: never called'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'describeEntry: never true entry.membership !== null'

protocols/consensus/raft/key-value-replica.ts:
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'
  - unused: 'No node sends these requests: the operator calls the leader directly. The scripted tests of Raft send messages.'
    branches:
      - 'step: never evaluates 0'
      - "step: never evaluates case 'TransferLeadership'"
      - "step: never evaluates case 'ChangeMembership'"
      - "step: never evaluates case 'LeaveJoint'"
      - 'onAdminRequest: never called'
  - guard: The engine gives a reply to its call, or drops it once the call has ended.
    branches:
      - "step: never evaluates case 'ClientReply'"
  - unused: A suite always has a monitor.
    branches:
      - 'serve: never evaluates 0'
      - 'newRead: never evaluates 0'
  - guard: A leader that steps down abandons its waiting clients, so no other entry is applied at their index.
    branches:
      - 'notifyApplied: never false this.isProposedEntry(waiting.entry, entry)'

protocols/consensus/raft/log-replay.ts:
  - open: It needs a restart after a new leader has overwritten the base entry of the oldest segment.
    branches:
      - 'take: never true known !== entry.term && entry.index <= this.#baseIndex'
  - guard: The first segment is removed only after a snapshot is durable.
    branches:
      - 'entries: never evaluates []'

protocols/consensus/raft/log.ts:
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'lineage: never called'
  - guard: A follower truncates only at a conflicting entry, which exists.
    branches:
      - 'truncateFrom: never false remaining < this.#entries.length'

protocols/consensus/raft/membership.ts:
  - unused: Only the monitor calls it, and correct servers share one object for each membership or agree on it.
    branches:
      - 'sameMembership: never evaluates b.outgoing === null'
      - 'sameMembership: never evaluates sameIds(a.outgoing, b.outgoing)'
      - 'sameIds: never true a.length !== b.length'
      - 'sameIds: never true a[at] !== b[at]'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'describeMembership: never called'
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'

protocols/consensus/raft/raft.ts:
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'
  - guard: These throw for a state that correct code never has.
    branches:
      - 'name: never evaluates this.id'
      - 'timeout: never evaluates case default'
      - 'applyCommitted: never true entry === undefined'
  - guard: A change of role or membership cancels this timer.
    branches:
      - "timeout: never false this.role === 'leader'"
      - "electionTimedOut: never true !this.promotable() || this.role === 'leader'"
      - "checkQuorum: never true this.role !== 'leader'"
  - open: The final check of compaction calls it only if a server still has too many applied entries.
    branches:
      - 'requestNoops: never called'
  - guard: A leader has a `Progress` for every member, and a membership has a voter.
    branches:
      - 'checkQuorum: never evaluates false'
      - 'majorityValue: never evaluates 0'
      - 'majorityValue: never evaluates 0 (2)'
  - guard: The leader sends a snapshot instead of entries that follow a compacted index.
    branches:
      - 'appendFrom: never evaluates 0'
  - unused: Only a planted bug in bugs/snapshots.ts calls it.
    branches:
      - 'receiving: never called'
  - guard: The operator asks only a leader, and only for a change that its mode allows.
    branches:
      - "changeMembership: never true this.role !== 'leader'"
      - "leaveJoint: never true this.role !== 'leader'"
      - 'leaveJoint: never true this.membership.outgoing === null'
      - 'validateMembershipChange: never true voters.length === 0'
      - 'validateMembershipChange: never true this.changesTooMany(voters)'

protocols/consensus/raft/service-replica.ts:
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'describe: never called'
  - unused: Only etcd calls it.
    branches:
      - 'touchDisk: never called'

protocols/consensus/raft/storage.ts:
  - unused: Only `explore` reads this state.
    branches:
      - 'INNER_STATE: never called'
  - open: It needs a restart that finds a torn record at the end of a file that is replaced as a whole.
    branches:
      - 'last: never evaluates undefined'

protocols/kit/logged-node.ts:
  - unused: 'These defaults are for other protocols: every node of 2PC and TCC compacts its log.'
    branches:
      - 'countLiveEntries: never called'
      - 'compactIfDue: never true this.compact === undefined'
  - open: It needs a compaction that leaves far more records than the node has live entries.
    branches:
      - 'compactIfDue: never evaluates 2 * length'

protocols/kit/stable-log.ts:
  - guard: '`LoggedNode` always passes this argument.'
    branches:
      - 'recover: never evaluates readUndamaged'
  - unused: Only three-phase commit reads it.
    branches:
      - 'isSyncing: never called'
  - guard: A node uses its log only after recovery has written the first checkpoint.
    branches:
      - 'length: never evaluates 0'
      - 'toCheckpoint: never evaluates { checkpoint: [] }'

protocols/locks/common/resource.ts:
  - open: It needs a write that arrives after a full window of later writes from its client.
    branches:
      - 'onMessage: never true !writes.accept(replyTo)'
  - guard: Each fsync is started for one pending reply.
    branches:
      - 'onSynced: never false pending !== undefined'
  - unused: Only a planted bug that overrides `recover` takes it.
    branches:
      - 'recover: never false token !== null'

protocols/locks/redlock/client/client.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'votesNeeded: never called'
  - guard: Apart from replies, Redis sends a client only published messages.
    branches:
      - "onMessage: never true message.type !== 'Published'"
  - guard: Every workload and small run gives its operations a key.
    branches:
      - "performUsing: never evaluates ''"
  - unused: The routine of the worker never throws. using.test.ts has one that does.
    branches:
      - 'run: never calls undefined'

protocols/locks/redlock/client/quorum-call.ts:
  - unused: Only a planted bug or a changed rule that overrides `releaseTargets` takes it.
    branches:
      - 'start: never true this.#nodes.length === 0'

protocols/locks/redlock/client/redis-caller.ts:
  - unused: Only a planted bug that overrides `retriesNoScript` takes it.
    branches:
      - 'send: never false this.#retriesNoScript()'

protocols/locks/redlock/client/redlock.ts:
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'votesNeeded: never called'
  - guard: The renewer, its only caller, has just checked `keepsAlive`, which requires a held lock.
    branches:
      - 'extend: never true !this.isHeld(lock)'
  - unused: Only a planted bug that overrides `releasesLate` takes it.
    branches:
      - 'tryAcquire: never false this.releasesLate()'
  - unused: Only a planted bug or a changed rule that overrides `releasesOnFailure` takes it.
    branches:
      - 'fail: never false this.releasesOnFailure()'
  - unused: Only a planted bug that overrides `writesTokenBack` takes it.
    branches:
      - 'quorumToken: never true !ports.writesBack()'

protocols/locks/redlock/client/waiting.ts:
  - guard: A polling client never subscribes.
    branches:
      - 'onPublished: never called'
  - guard: An attempt has its ballot before it fails.
    branches:
      - 'pause: never evaluates 0'
  - unused: Only a planted bug that overrides `retriesAfterSubscribing` takes it.
    branches:
      - 'subscribe: never false this.#ports.retriesAfterSubscribing()'
  - unused: Only a planted bug that overrides `maxWaitUs` takes it.
    branches:
      - 'wait: never true maxWaitUs === Infinity'

protocols/locks/zookeeper/client/client.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'

protocols/locks/zookeeper/client/connection-states.ts:
  - guard: The only other state is `connecting`, which a session does not report.
    branches:
      - "sessionBecame: never false state === 'expired'"

protocols/locks/zookeeper/client/lock-recipe.ts:
  - unused: Only a planted bug in bugs/queue.ts checks the queue with `again`.
    branches:
      - 'watchesAgain: never called'
      - 'checkQueue: never evaluates !this.watchesAgain()'
  - unused: Only a planted bug that overrides `leavesWhenLate` or `leavesWhenInterrupted` takes it.
    branches:
      - 'giveUpLate: never false leaves'
  - guard: A lost session ends its waiting contenders at once, so the phase changes before the session id does.
    branches:
      - 'checkQueue: never true this.session.id !== contender.session'
  - open: It needs a list without the znode of a waiter, from a server that still serves its session.
    branches:
      - 'checkQueue: never evaluates []'
      - 'checkQueue: never true position < 0'
  - unused: 'It words a mark for `guid: false` with `watch: predecessor`. The naive small run has `watch: all`.'
    branches:
      - 'markWatch: never evaluates fact`waits for lock ${key} with znode ${sequence} and watches znode ${predecessor}`'

protocols/locks/zookeeper/client/recipe.ts:
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'findHeld: never called'
  - guard: Only a downgrade has a fixed sequence number, so only its create can find an existing znode.
    branches:
      - "findExisting: never evaluates ''"
  - open: It needs a downgrade whose create is repeated, and then a lost connection during the read of its owner.
    branches:
      - 'findExisting: never evaluates null'
  - open: It needs two checks of one contender that overlap, or a deadline during a check of a semaphore.
    branches:
      - "granted: never true contender.phase !== 'waiting'"
      - "giveUp: never true contender.phase !== 'waiting'"

protocols/locks/zookeeper/client/reentrant.ts:
  - guard: The configuration rejects `reenter` for a semaphore, the only recipe without shared locks.
    branches:
      - 'acquireShared: never true this.#service.acquireShared === undefined'
  - guard: The worker releases only the lock that it has entered.
    branches:
      - 'release: never false entry?.lock === lock'

protocols/locks/zookeeper/client/revocable-recipe.ts:
  - open: It needs a session that expires during a round of revocation requests.
    branches:
      - 'requestRevocation: never true this.session.id !== session'

protocols/locks/zookeeper/client/semaphore.ts:
  - unused: Only a planted bug that overrides `releasesMutex` takes it.
    branches:
      - 'retry: never false this.releasesMutex(lease)'
  - guard: A lost session ends its waiting contenders at once, so the phase changes before the session id does.
    branches:
      - 'check: never true lease.session !== this.session.id'
  - open: It needs a list without the lease of a waiter, from a server that still serves its session.
    branches:
      - 'check: never evaluates []'
      - 'check: never true !leases.includes(nameOf(lease.path))'

protocols/locks/zookeeper/client/session.ts:
  - guard: The deadline abandons only a suspended session, which has an id.
    branches:
      - 'abandon: never true this.id === 0'
  - unused: Only a planted bug that overrides `canHeartbeat` takes it.
    branches:
      - 'onClosed: never false this.canHeartbeat()'
      - 'runLoop: never true !this.canHeartbeat()'

protocols/locks/zookeeper/queue-rules.ts:
  - unused: 'It words a mark for `guid: false` with `watch: predecessor`. The naive small run has `watch: all`.'
    branches:
      - 'parseOwner: never evaluates null'
  - unused: The recipes pass their own order. Only tests use the default.
    branches:
      - 'sortQueue: never evaluates precedes'
  - open: It needs two znodes of one queue with the same sequence number.
    branches:
      - 'sortQueue: never evaluates 0'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'aboutZnode: never evaluates message'

protocols/locks/zookeeper/server/leader-sessions.ts:
  - unused: Only a planted bug that overrides `refreshesSessions` takes it.
    branches:
      - 'lead: never true !this.#refreshes()'
  - unused: A suite always has a monitor.
    branches:
      - 'takeExpired: never false this.#monitor !== null'

protocols/locks/zookeeper/server/server.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'expire: never calls fact`expires session ${session}`'
  - guard: '`connect` has just checked that this server has a leader.'
    branches:
      - 'resume: never false leaderId !== null'
  - unused: The clients of the protocol always name their socket.
    branches:
      - 'serve: never evaluates request.txn'

protocols/locks/zookeeper/server/watches.ts:
  - open: It needs a watch on the children of an empty folder, which `cleanParent` then deletes.
    branches:
      - 'fire: never true !notifications.some((notification) => notification.session === session)'
      - 'fire: never false !notifications.some((notification) => notification.session === session)'
      - 'fire: never calls notification.session === session'
  - open: It needs a znode that a waiter found missing, and that a downgrade then creates during a reconnection.
    branches:
      - "missedSince: never evaluates 'NodeCreated'"

protocols/locks/zookeeper/server/znode-tree.ts:
  - unused: Only tests use the default.
    branches:
      - 'constructor: never evaluates 0'
  - unused: The recipes never send this request. The simulated ZooKeeper server of services can.
    branches:
      - "applyAt: never evaluates case 'multi'"
      - "multi: never true result.status === 'ok'"
      - "multi: never false result.status === 'ok'"
      - "perform: never true path === '/' && operation.op === 'delete'"
      - "perform: never evaluates operation.op === 'delete'"
      - 'perform: never true version !== -1 && version !== node.version'
      - 'perform: never evaluates version !== node.version'
      - "perform: never evaluates case 'check'"
      - "create: never true operation.path === '/'"
      - 'create: never true parent.ephemeralOwner !== 0'
      - 'create: never calls { this.#detach(node); }'
      - 'remove: never calls { this.#attach(node); }'
      - 'change: never calls { this.#change(node, before, null); }'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'describe: never called'
  - open: It needs two leaders that each log the expiry of one session.
    branches:
      - 'closeSession: never true !this.sessions.delete(session)'

protocols/transactions/common/request-deduplicator.ts:
  - open: It needs a log with two transactions for one request.
    branches:
      - 'reopen: never false !this.#requests.has(request)'

protocols/transactions/tcc/coordinator.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'
  - guard: A decision follows the registration of its transaction, and compaction keeps both or neither.
    branches:
      - 'replay: never false global !== undefined'
  - guard: A service rejects only the opposite of the decision, and a coordinator sends one decision.
    branches:
      - 'receive: never false this.isBranchDone(message)'
  - open: It needs a timer that was set before a failed fsync, for a transaction that recovery has lost or not yet settled.
    branches:
      - 'timeout: never true global === undefined'
      - "timeout: never false purpose === 'second' && global.settled"
  - guard: Its callers act only while the transaction is trying, and the decision cancels the timer.
    branches:
      - "decide: never true global.status !== 'trying'"
  - unused: Only a planted bug that overrides `toCancel` takes it.
    branches:
      - 'runSecondPhase: never true pending.length === 0'
  - unused: Only a planted bug or a changed rule that overrides `shouldRetry` takes it.
    branches:
      - 'runSecondPhase: never false this.shouldRetry(global)'

protocols/transactions/tcc/reservation-store.ts:
  - unused: Only tests use the default.
    branches:
      - 'constructor: never evaluates () => undefined'
  - guard: A coordinator never cancels a transaction that it has confirmed.
    branches:
      - "cancel: never true state === 'confirmed'"
  - guard: A branch in the state `tried` has a reservation.
    branches:
      - 'releasable: never evaluates []'

protocols/transactions/tcc/service.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'

protocols/transactions/two-phase/branches.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'
  - unused: Only three-phase commit writes this record.
    branches:
      - "redo: never true kind === 'precommit'"
      - 'redoPrecommit: never called'
  - guard: The end of a wait cancels this timer.
    branches:
      - 'onLockTimeout: never true wait === null'
  - unused: No workload names an account twice in one transaction. A script can.
    branches:
      - 'insertInOrder: never true i > 0 && rows[i - 1] === row'

protocols/transactions/two-phase/client.ts:
  - guard: Every workload and small run gives its operations a key.
    branches:
      - "perform: never evaluates 'x'"
  - unused: Only a script with an invalid value takes it.
    branches:
      - 'transact: never true changes === null'

protocols/transactions/two-phase/coordinator.ts:
  - guard: Only a participant of a transaction sends a message about it.
    branches:
      - 'onRestarted: never evaluates Infinity'
      - 'voted: never true !transaction.participants.includes(from)'
  - open: It needs a reply to work that arrives after its sender has restarted and rejected a copy of that work.
    branches:
      - 'onWorkReply: never true generation < transaction.generations.get(from)!'

protocols/transactions/two-phase/decisions.ts:
  - unused: A suite always has a monitor.
    branches:
      - 'constructor: never evaluates null'
  - unused: Only Paxos Commit writes these records.
    branches:
      - "replay: never true record.kind === 'promised' || record.kind === 'accepted'"
      - 'replayAcceptor: never called'
  - open: It needs a failed fsync, whose recovery empties the group before its timer fires.
    branches:
      - 'forceGroup: never true group.length === 0'
  - unused: Only a planted bug in bugs/coordinator-bugs.ts calls it.
    branches:
      - 'giveUp: never called'

protocols/transactions/two-phase/participant.ts:
  - unused: 'Only planted bugs prepare a branch whose work has failed: correct code has rolled it back.'
    branches:
      - 'prepare: never true code > 0 && !this.vetoes(code)'
      - 'prepare: never evaluates !this.vetoes(code)'
      - 'vetoes: never called'
  - guard: Prepare and OnePhase follow the reply to the work, and a restart rejects its copies, so the branch is not active.
    branches:
      - 'prepare: never true branch !== undefined && code === XA.PROTO'
      - 'prepare: never evaluates code === XA.PROTO'
      - 'onePhase: never true branch !== undefined'
  - guard: An in-doubt branch is prepared, and so has its peers.
    branches:
      - 'whenUncertain: never evaluates []'
  - open: It needs a decision that arrives during the fsync of a heuristic outcome or a one-phase commit.
    branches:
      - 'onDecision: never true this.decidesAlone(gid) || this.unsyncedOutcomes.has(gid)'
  - open: It needs the reply of a peer to arrive after a heuristic decision.
    branches:
      - 'onDecision: never false this.#coordinators.includes(from)'
  - guard: A commit follows the yes vote of this branch.
    branches:
      - "onDecision: never true outcome === 'commit' && !prepared"

protocols/transactions/two-phase/records.ts:
  - unused: Only the monitor calls it, for the records of Paxos Commit.
    branches:
      - 'ballotKey: never called'

protocols/transactions/two-phase/resource-manager.ts:
  - guard: The XA specification defines this code for a call in the wrong state, which the participant never makes. resource-manager.test.ts and test/conformance/xa call the manager directly.
    branches:
      - 'start: never true gid.length === 0 || gid.length > MAX_GTRID_BYTES'
      - 'execute: never true branch === undefined'
      - "execute: never true branch.state === 'rollbackOnly'"
      - "execute: never true branch.state !== 'active'"
      - 'end: never true branch === undefined'
      - "end: never true branch.state === 'rollbackOnly'"
      - "end: never true branch.state !== 'active'"
      - "prepare: never true branch.state === 'rollbackOnly'"
      - "prepare: never true branch.state !== 'ended'"
      - 'commit: never true branch === undefined'
      - 'commit: never true heuristic !== null'
      - "commit: never true branch.state === 'rollbackOnly' && onePhase"
      - 'commit: never evaluates onePhase'
      - "commit: never true branch.state !== (onePhase ? 'ended' : 'prepared')"
      - "commit: never evaluates 'ended'"
      - 'rollback: never true heuristic !== null'
      - "rollback: never true branch.state === 'active'"
      - 'decideHeuristically: never true branch === undefined'
      - "decideHeuristically: never true branch.state !== 'prepared'"
      - 'forget: never true heuristicCode(branch) === null'

protocols/transactions/two-phase/row-locks.ts:
  - unused: Only the monitor calls it, and a result is a violation.
    branches:
      - 'findWaiterOfFreeRow: never evaluates { owner: waiter.owner, row: waiter.lock.row }'

redis/node.ts:
  - guard: The lock client sends no other command with a long name, and subscribes to one channel at a time.
    branches:
      - "execute: never evaluates ''"
      - "execute: never true name !== 'subscribe' && name !== 'unsubscribe'"
      - 'execute: never true channel === undefined'
      - 'execute: never true more.length > 0'
  - guard: Only a server with replication receives this message.
    branches:
      - 'applyReplication: never evaluates []'
  - open: It needs a failed fsync during the snapshot of a shutdown.
    branches:
      - 'onSynced: never true this.#snapshots.onSynced(token, failure)'
  - unused: Only reports and the messages of violations call it.
    branches:
      - 'onChange: never calls fact`expires key ${effect.key}`'

redis/persistence/append-only-file.ts:
  - unused: Only the simulated Redis server of services loads a file that is turned off.
    branches:
      - "load: never true this.#mode === 'off'"
  - open: It needs a shutdown during an fsync that covers every write.
    branches:
      - 'close: never false this.#dirty'

redis/persistence/replication.ts:
  - open: 'It needs a graceful shutdown with `replication: async`, whose small run gives up the properties that would show a lost lock.'
    branches:
      - 'handOver: never called'
  - guard: The server has handled every other timer.
    branches:
      - 'onTimer: never false name === SILENCE_TIMER'

redis/persistence/snapshots.ts:
  - unused: Only the simulated Redis server of services calls it.
    branches:
      - 'saveAfterFlush: never called'
      - 'whenSafe: never called'
  - unused: RedLock uses one database, with strings, lists and sorted sets. Services use the others.
    branches:
      - 'load: never evaluates { database }'
      - "countDifferences: never true after.kind === 'stream'"
      - "toElementMap: never false value.kind === 'sorted-set'"
  - open: It needs a shutdown during the fsync of a background save, or a failed fsync during a shutdown.
    branches:
      - 'onSynced: never true save?.token !== token'
      - 'onSynced: never false this.#waiting === null && save.thenEnd === null'
  - guard: A save outlives its timer.
    branches:
      - 'write: never true this.#save === null'
  - guard: A lock key never changes from a string to a list.
    branches:
      - 'countDifferences: never evaluates 0 (2)'
  - open: It needs a shutdown of a server without save points.
    branches:
      - 'close: never true this.#options.points.length === 0'

redis/scripts/fair-scripts.ts:
  - guard: The client always sends a number.
    branches:
      - 'openWaitQueue: never evaluates NaN'

redis/scripts/scripts.ts:
  - unused: The lock client never runs this script. Only tests and the comparison with real Redis do.
    branches:
      - "module: never calls call('SET', key!, value!, 'NX', 'PX', ttlMs!) === null ? null : call('INCR', counter!)"
  - unused: Only planted bugs in bugs/extension.ts and bugs/fencing.ts run these scripts.
    branches:
      - "module: never calls { const holder = call('GET', key!); if (holder !== null && holder !== value) return 0; call('SET'..."
      - "module: never calls { const key = keys[0]!; const current = luaNumber((call('GET', key) as string | null) ?? '0'); co..."
  - guard: The client always sends every key and argument.
    branches:
      - 'runScript: never true (command as readonly unknown[]).includes(undefined)'
      - 'runScript: never evaluates ARITY'

sim/storage/recovery.ts:
  - unused: Only the planted bugs `ignores-damage` call it.
    branches:
      - 'readDamageAsTorn: never called'
