/** The names and statements of properties. */
export const PROPERTIES: Readonly<Record<string, string>> = {
  'abort-validity': '回滚合法性',
  'acknowledged-kept': '已确认的写入不丢失',
  agreement: '共识性',
  'all-or-nothing': '原子性',
  'answered-when-chosen': '选定后才答复',
  'answers-are-committed': '提交后才答复',
  'answers-follow-the-log': '响应符合日志顺序',
  'apply-in-order': '按序应用',
  'balances-explained': '余额与操作相符',
  'belief-within-grant': '只在授权期内认为持锁',
  'bounded-extension': '续期次数有上限',
  'causal-convergence': '因果收敛',
  'checked-in-full': '检查完整',
  'checkers-agree': '检查器结论一致',
  'chosen-survives': '已选定的值不丢失',
  'commit-monotonic': '提交索引不回退',
  'commit-validity': '提交合法性',
  'committed-facts-only': '只通知已提交的变更',
  'committed-never-removed': '已提交的条目不被删除',
  'committed-on-durable-quorum': '多数派持久化后才提交',
  conservation: '总额守恒',
  'consumed-in-the-end': '消息最终被消费',
  converges: '最终收敛',
  'copies-agree': '副本一致',
  coverage: '有请求成功',
  'decision-once': '只决定一次',
  'deterministic-apply': '状态机确定性',
  'downgrade-keeps-the-write': '锁降级保留写入',
  'effect-once': '只生效一次',
  'effectively-once': '效果上恰好一次',
  'election-quorum': '当选须获多数票',
  'election-safety': '选举安全性',
  'ephemerals-end-with-session': '临时节点随会话删除',
  'essentials-served': '核心功能不降级',
  'event-before-state': '事件先于新状态可见',
  'every-row-sent': '消息表全部发出',
  'every-transaction-ends': '事务终将结束',
  'exactly-once': '恰好一次',
  'executed-in-order': '按序执行',
  'expectations-met': '符合场景预期',
  'expires-in-time': '按时过期',
  'failures-have-no-effect': '失败的操作不生效',
  'fair-order': '公平顺序',
  'faults-took-effect': '故障已生效',
  'first-come-first-served': '先到先得',
  'forget-safely': '安全清除事务记录',
  'half-ends-once': '半消息只有一个结局',
  'membership-changes-succeed': '成员变更成功',
  'logs-are-compacted': '日志得到压缩',
  'handovers-succeed': '领导权转移成功',
  'heuristics-reported': '启发式决定已上报',
  idempotence: '幂等性',
  isolation: '隔离性',
  'kept-order': '保持顺序',
  'latest-membership-in-force': '采用最新成员配置',
  'leader-append-only': '领导者只追加',
  'leader-completeness': '领导者完整性',
  'leader-within-bound': '限时选出领导者',
  'learned-is-chosen': '学到的值已被选定',
  'lease-is-exclusive': '租约独占',
  linearizable: '线性一致性',
  sequential: '顺序一致性',
  causal: '因果一致性',
  liveness: '活性',
  'locks-kept': '行锁保持',
  'log-matching': '日志匹配',
  'log-shape': '日志结构合法',
  'logs-converge': '日志收敛',
  'majority-suffices': '多数票即可加锁',
  'membership-change-rules': '成员变更规则',
  'message-once': '消息不重复',
  'message-term': '消息任期合法',
  'monotonic-reads': '单调读',
  'monotonic-writes': '单调写',
  'read-your-writes': '读己之写',
  'writes-follow-reads': '写跟随读',
  'mutual-exclusion-belief': '持锁认知互斥',
  'mutual-exclusion-effect': '资源写入互斥',
  'mutual-exclusion-grant': '锁授予互斥',
  'never-back': '版本不回退',
  'newest-token-accepted': '最新 token 不被拒绝',
  'no-empty-effect': '无预留则不生效',
  'no-exceptions': '无异常',
  'no-forgotten-orphan': '无漏释放的锁',
  'no-herd': '无羊群效应',
  'no-heuristic-damage': '无启发式损害',
  'no-immortal-key': '无永不过期的锁',
  'no-loss': '无丢失',
  'no-lost-reservation': '无遗漏的预留',
  'no-lost-update': '无更新丢失',
  'no-needless-wait': '无多余等待',
  'no-lost-wakeup': '无唤醒丢失',
  'no-missed-news': '不漏收通知',
  'no-more-than-permits': '不超过许可数',
  'no-orphan': '无残留',
  'no-phantom': '无凭空出现的消息',
  'no-suspension': '无悬挂',
  'offset-behind-work': '处理后才提交位点',
  'once-per-request': '每个请求只执行一次',
  'one-outcome': '结果唯一',
  'one-primary': '主节点唯一',
  'one-value-a-ballot': '每个提案编号一个值',
  'one-vote-a-term': '每个任期一票',
  'only-holders-are-asked': '只要求持有者释放',
  'outbox-order': '消息表按序发送',
  'own-term-commit': '只直接提交本任期条目',
  'owner-only-release': '仅持有者可释放',
  'persist-before-send': '先持久化再发送',
  pram: 'PRAM 一致性',
  'presumption-true': '推定结果正确',
  'progress-is-sound': '复制进度记录正确',
  'promise-after-durable': '持久化后才承诺',
  'promise-kept': '信守承诺',
  'promises-kept': '信守承诺',
  'queue-order': '按队列顺序',
  'quiescent-convergence': '静默后收敛',
  'read-write-exclusion': '读写互斥',
  'reads-are-fresh': '读取不过期',
  'recovery-is-faithful': '恢复的状态完整',
  'registered-first': '分支先登记',
  'removed-leader-resigns': '被移除的领导者退位',
  'replication-progresses': '复制持续推进',
  'resources-are-bounded': '资源占用有上限',
  'retry-spacing': '重试间隔',
  'roles-follow-membership': '角色符合成员配置',
  'same-order': '顺序相同',
  'schedule-kept': '遵守重试计划',
  'servers-catch-up': '服务器追上进度',
  'session-ended-in-time': '会话按时结束',
  'session-not-ended-early': '会话不提前结束',
  'single-system-image': '单一系统映像',
  'snapshot-is-prefix': '快照对应日志前缀',
  'snapshot-moves-forward': '快照不回退',
  stability: '决定不可更改',
  'state-machine-safety': '状态机安全性',
  'state-machines-agree': '状态机一致',
  'state-ordering': '各索引大小关系正确',
  'success-is-acknowledged': '确认后才算成功',
  'success-is-final': '成功即终态',
  'term-monotonic': '任期不回退',
  'terms-settle': '任期趋于稳定',
  'token-monotone': 'token 单调递增',
  'two-phase-locking': '两阶段加锁',
  'unique-names': '标识唯一',
  validity: '合法性',
  'validity-at-return': '加锁返回时仍有效',
  'values-were-written': '读到的值确曾写入',
  'watch-chain': '只监听前驱',
  'weak-causal': '弱因果一致性',
  'A change to a queue wakes only the contenders that waited for it: one client, or the readers behind a writer.':
    '队列的变更只唤醒等待它的竞争者：一个客户端，或排在写者之后的读者。',
  "A client believes that it holds a lock only while the service's grant is valid.":
    '客户端只在锁服务的授权有效期间认为自己持有锁。',
  'A command is acknowledged to its client only after it is committed.':
    '命令提交之后才向客户端确认。',
  'A leader commits by counting replicas only for entries from its own term.':
    '领导者只对本任期的条目按副本数提交。',
  'A leader has every entry that was committed in an earlier term.':
    '领导者拥有此前各任期提交的全部条目。',
  'A leader has the votes of a majority, or of both majorities during joint consensus.':
    '领导者获得了多数派的选票；联合共识期间则需同时获得两个多数派的选票。',
  'After the faults are healed, a leader is elected within the liveness bound.':
    '故障修复后，会在活性时限内选出领导者。',
  "A lock is not granted while a majority's grant to another client is valid, in true time and less the drift margin.":
    '多数派给某个客户端的授权仍有效时（按真实时间计，扣除漂移余量），锁不会授予其他客户端。',
  'A read reflects every write acknowledged before it arrived, unless the configuration allows stale reads.':
    '读取能反映它到达前已确认的所有写入，除非配置允许过期读。',
  'A released or abandoned lock key never survives until expiry because its client sent no release to that server.':
    '已释放或已放弃的锁，不会因客户端漏发释放请求而在服务器上残留到过期。',
  'A server votes for at most one candidate per term, even across crashes.':
    '服务器在每个任期最多投票给一个候选人，崩溃后也是如此。',
  'After the faults are healed, all members converge on the same log, commit index and state.':
    '故障修复后，所有成员的日志、提交索引和状态都趋于一致。',
  'After the faults are healed, no reservation remains.': '故障修复后，不会留下任何预留。',
  'After the faults end, B learns every fact or an alert is raised; with reconciliation, B always learns it.':
    '故障结束后，每项变更要么通知到 B，要么触发告警；启用对账时，B 总能得知。',
  'An acquired lock has a positive validity that does not exceed its remaining TTL on a majority.':
    '获得的锁有效期为正，且不超过它在多数派上剩余的 TTL。',
  'An attempt succeeds if a majority of the nodes accept it and validity remains.':
    '只要多数节点接受且有效期尚有剩余，加锁就成功。',
  'Each contender watches exactly the znode that it waits for.':
    '每个竞争者只监听自己所等待的那个 znode。',
  'Each operation appears to take effect atomically, at one point between its invocation and its response.':
    '每个操作看起来都在调用与返回之间的某一刻原子地生效。',
  'Each write that a queue or a cache has acknowledged is eventually applied or dead-lettered, and each committed write reaches every replica.':
    '队列或缓存确认过的写入最终都会被应用或进入死信队列，已提交的写入会到达每个副本。',
  'Every applied write increases the counter by exactly one.': '每次生效的写入都使计数器恰好加一。',
  'Every response matches the log order, unless the configuration allows stale reads.':
    '每个响应都符合日志顺序，除非配置允许过期读。',
  'No later term has a leader while a read is served under a lease.':
    '凭租约响应读请求时，更高的任期中没有领导者。',
  'No server removes a committed entry from its log.': '任何服务器都不会从日志中删除已提交的条目。',
  "The resource applies no other client's write during a holder's critical section.":
    '持有者处于临界区时，资源不会接受其他客户端的写入。',
  'The same entries produce the same state and results on every server.':
    '相同的条目在每台服务器上产生相同的状态和结果。',
  'Two clients never believe that they hold the same lock at once; no lease can guarantee this under process pauses.':
    '两个客户端不会同时认为自己持有同一把锁；存在进程暂停时，任何租约都无法保证这一点。',
  'Two logs that have an entry with the same index and term are identical up to that entry.':
    '两份日志若有索引和任期都相同的条目，则到该条目为止的内容完全相同。',
  'A chosen value is either a client request or a no-op.':
    '被选定的值要么是客户端请求，要么是空操作。',
  'A leader never removes entries from its own log.': '领导者从不删除自己日志中的条目。',
  "A server's term never decreases, even across restarts.":
    '服务器的任期从不减小，重启后也是如此。',
  'After the faults end, every client reads, and with a workload also writes, within the `liveness` bound.':
    '故障结束后，每个客户端都在 `liveness` 时限内完成读取；有工作负载时还须完成写入。',
  'At most one value is chosen for each slot.': '每个槽位最多选定一个值。',
  'Each term has at most one leader, and only that server sends leader messages for it.':
    '每个任期最多有一个领导者，且只有它以该任期领导者的身份发送消息。',
  'No two servers commit or apply different entries at the same index.':
    '任意两台服务器不会在同一索引上提交或应用不同的条目。',
  'The fencing tokens of a lock strictly increase in grant order.':
    '一把锁的 fencing token 按授予顺序严格递增。',
  'The resource never rejects the highest token that was issued.':
    '资源从不拒绝已发放的最大 token。',
  'Log indexes are contiguous, and entry terms never decrease or exceed the current term.':
    '日志索引连续，条目的任期不递减，也不超过当前任期。',
  'A command that a client retries within its session takes effect only once.':
    '客户端在会话内重试的命令只生效一次。',
  'Entries are applied once each, in order and without gaps.': '条目按顺序应用，不重复也不跳过。',
  'On every server, compacted index <= applied index <= commit index <= last index.':
    '每台服务器上都有：压缩索引 ≤ 应用索引 ≤ 提交索引 ≤ 最后索引。',
  'A running server never lowers its commit index.': '运行中的服务器从不降低提交索引。',
  'An entry that a leader commits is durable on a majority.':
    '领导者提交的条目已在多数派上持久化。',
  "A vote, an acknowledgement or a leader's own entry counts only after it is synced to disk.":
    '选票、确认和领导者自己的条目，刷盘之后才算数。',
  'A restarted server recovers everything that was durable.':
    '服务器重启后恢复全部已持久化的内容。',
  "A leader's match index for a member reflects only that member's acknowledgements in the current term.":
    '领导者为某个成员记录的 matchIndex 只反映它在当前任期的确认。',
  'No message carries a term that its sender has not reached.':
    '消息不会携带发送方尚未进入的任期。',
  'A snapshot contains the state, sessions, term and membership as of its last index.':
    '快照包含截至其最后索引的状态、会话、任期和成员配置。',
  'Installing a snapshot never rolls back the state machine or discards matching later entries.':
    '安装快照不会回退状态机，也不会丢弃其后匹配的条目。',
  'A server uses the latest membership in its log.': '服务器采用自己日志中最新的成员配置。',
  'A leader makes one membership change at a time, after committing in its term, by one voter or by joint consensus.':
    '领导者在本任期有过提交之后才变更成员，每次一项：增减一个投票成员，或使用联合共识。',
  'Only voters start elections.': '只有投票成员会发起选举。',
  'A leader steps down once a membership that excludes it is committed.':
    '不含领导者的成员配置一经提交，领导者就退位。',
  'The numbers of uncommitted, unacknowledged and compactable entries stay within their limits.':
    '未提交、未确认和可压缩的条目数都不超过上限。',
  'On a healed network, no log index is rejected and no snapshot chunk is resent indefinitely.':
    '网络恢复后，不会无休止地拒绝同一索引或重发快照分块。',
  'In an idle, fault-free cluster, a leader that reaches every member keeps its term.':
    '集群空闲且无故障时，能联系到所有成员的领导者保持任期不变。',
  'On a healed network, a requested change of the voters is committed.':
    '网络恢复后，所请求的投票成员变更会被提交。',
  'With snapshots enabled, every member discards applied entries.':
    '启用快照后，每个成员都会丢弃已应用的条目。',
  'On a healed network, a leadership transfer eventually succeeds.':
    '网络恢复后，领导权转移最终会成功。',
  "No client removes another client's lock, and each lock value is used only once.":
    '客户端不会删除其他客户端的锁，每个锁值只用一次。',
  'A lock key always has a TTL, and it is never longer than the configured one.':
    '锁的键总是带有 TTL，且不长于配置值。',
  'A running server removes an expired lock within one active expiry cycle.':
    '运行中的服务器在一个主动过期周期内删除过期的锁。',
  'With fair: true, a queued waiter that keeps retrying is never overtaken by a later one.':
    '使用公平锁时，持续重试的排队者不会被后来者超越。',
  'A node stores either all or none of the keys that are locked together.':
    '一起加锁的多个键，节点要么全部保存，要么都不保存。',
  'With wait: notify, a client waits only if a node rejected its attempt after accepting its subscription.':
    '使用通知唤醒时，只有节点先接受订阅、再拒绝加锁，客户端才会等待。',
  'With extend: auto, a holder extends its lock at most maxExtensions times.':
    '自动续期时，持有者最多续期 maxExtensions 次。',
  'A contender acquires the lock only if no conflicting znode was committed before its own.':
    '只有不存在更早提交且与之冲突的 znode 时，竞争者才获得锁。',
  'Queued contenders acquire the lock in the order of their znodes.':
    '排队的竞争者按各自 znode 的顺序获得锁。',
  "A session never deletes another session's znode from a queue.":
    '会话从不删除队列中其他会话的 znode。',
  'A contender is notified when it reaches the head of the queue.': '竞争者到达队首时会收到通知。',
  'No znode stays in a queue after its client has abandoned it while the session is alive.':
    '会话存活期间，被客户端放弃的 znode 不会留在队列中。',
  'A writer holds a read-write lock exclusively.': '写者独占读写锁。',
  "No later holder writes between a downgrading client's write and its release of the read lock.":
    '从降级的客户端写入到它释放读锁，其间没有后来的持有者写入。',
  'Revocation requests go only to holders, never to waiters.':
    '撤销请求只发给持有者，不发给等待者。',
  'A semaphore never has more holders than permits.': '信号量的持有者从不多于许可数。',
  'The leader expires a session only after a full timeout without contact.':
    '失联满一个超时周期后，领导者才让会话过期。',
  'The leader expires a session at most one tick after its timeout.':
    '领导者最迟在超时后的一个时钟周期内让会话过期。',
  'No ephemeral znode outlives the transaction that closes its session, on any server.':
    '在任何服务器上，临时节点都随关闭其会话的事务一起删除。',
  'A client receives a watch event before any response that shows the changed state.':
    '客户端先收到监听事件，再收到反映新状态的响应。',
  'A client never sees an older state than it has already seen, on any server.':
    '无论连接哪台服务器，客户端都不会看到比此前更旧的状态。',
  'No transaction is confirmed at one branch and cancelled at another.':
    '事务不会在一个分支上确认、在另一个分支上取消。',
  "A branch's Try, Confirm and Cancel each take effect at most once.":
    '一个分支的 Try、Confirm 和 Cancel 各自最多生效一次。',
  'No Try reserves after its branch was cancelled, even by an empty rollback.':
    '分支取消之后（包括空回滚），Try 不再预留资源。',
  'Confirm and Cancel change amounts only where a Try has reserved.':
    'Confirm 和 Cancel 只改动 Try 预留过的数额。',
  'Money and goods are conserved, counting reservations and pending confirms, and no account is overdrawn.':
    '计入预留和待确认的部分后，资金与货物总量守恒，且没有账户透支。',
  'A transaction is decided once, and is confirmed only if every branch has reserved.':
    '事务只决定一次，且只有所有分支都已预留才会确认。',
  'No Try is sent before its branch registration is synced to disk.':
    '分支登记刷盘之后才发送 Try。',
  'Decisions and responses are sent only after they are synced to disk.':
    '决定和响应刷盘之后才发送。',
  'After the faults are healed, every transaction is confirmed or cancelled at every branch.':
    '故障修复后，每个事务在所有分支上都得到确认或取消。',
  "All resource managers end a transaction with the same outcome, which matches the coordinator's decision.":
    '所有资源管理器以相同的结果结束事务，且与协调者的决定一致。',
  'A transaction commits only if every resource manager has voted yes or read-only.':
    '只有每个资源管理器都投了赞成票或只读票，事务才提交。',
  'A transaction aborts only after a no vote, a failure, a timeout or a crash.':
    '只有出现反对票、失败、超时或崩溃，事务才回滚。',
  'A durable decision never changes, even across restarts.':
    '已持久化的决定永不改变，重启后也是如此。',
  'Votes, decisions and acknowledgements are sent only after they are synced to disk.':
    '投票、决定和确认刷盘之后才发送。',
  'A participant that voted yes ends its branch only on receiving the decision, apart from heuristics.':
    '除启发式决定外，投了赞成票的参与者收到决定后才结束分支。',
  'A prepared branch holds its locks until the decision, even across restarts.':
    '已准备的分支持有锁直到决定到来，重启后也是如此。',
  'No Prepare is sent for a decided transaction, and no participant votes yes on a branch that has ended.':
    '不会为已决定的事务发送准备请求，参与者也不会为已结束的分支投赞成票。',
  'The outcome that a coordinator presumes for an unknown transaction is the actual outcome.':
    '协调者为未知事务推定的结果就是实际结果。',
  'A coordinator forgets a transaction only when no participant can still inquire about it.':
    '只有不再有参与者可能询问时，协调者才清除事务记录。',
  'A heuristic outcome is reported before it is forgotten.': '启发式结果先上报，再清除。',
  'No heuristic outcome differs from the decision.': '启发式结果不会与决定相悖。',
  'Money and goods are conserved at all times, counting unapplied committed branches, and no account is overdrawn.':
    '计入已提交但未应用的分支后，资金与货物总量始终守恒，且没有账户透支。',
  'An audit sees a consistent state of all accounts, never half of a transfer.':
    '对账看到的是所有账户的一致状态，不会只看到转账的一半。',
  'A branch that votes to commit acquired its locks before the coordinator accepted its work.':
    '投票提交的分支，在协调者接受其执行结果之前就已获得锁。',
  'A request that a client retries is committed at most once.': '客户端重试的请求最多提交一次。',
  'Transaction ids are unique, even across restarts.': '事务标识唯一，重启后也是如此。',
  'After the faults are healed, every resource manager learns and acknowledges every decision.':
    '故障修复后，每个资源管理器都会得知并确认每项决定。',
  "One order of all operations respects each client's order, but not always real time.":
    '所有操作可以排成一个顺序，它符合每个客户端自己的顺序，但未必符合真实时间。',
  'No client sees a write without the writes that led to it.':
    '客户端看到某次写入时，一定也能看到导致它的那些写入。',
  "All operations have one order that respects each client's order. Reads may be stale.":
    '所有操作可以排成一个符合各客户端自身顺序的序列，读取可能返回旧值。',
  'Reads respect causal order. Clients may order concurrent writes differently.':
    '读取遵守因果顺序，各客户端看到的并发写入顺序可以不同。',
  'Reads respect causal order, and all clients see one order of all writes.':
    '读取遵守因果顺序，且所有客户端看到的写入顺序相同。',
  'Reads respect causal order. A client may alternate between concurrent writes.':
    '读取遵守因果顺序，客户端可能交替读到并发写入的值。',
  "Each client's writes are seen in the order in which it made them.":
    '每个客户端的写入都按发出的顺序被看到。',
  "A client that sees a write also sees what the write's client had read.":
    '看到某次写入的客户端，也能看到写入者此前读到的内容。',
  'A client that sees a write also sees the earlier writes of the same client.':
    '看到某次写入的客户端，也能看到同一写入者更早的写入。',
  'A client never sees an older state than before.': '客户端不会看到比此前更旧的状态。',
  'A client sees its own writes.': '客户端能看到自己的写入。',
  'All reads agree once writes stop.': '写入停止后，所有读取的结果一致。',
  'renewal-keeps-lock': '续期保住锁',
  'saved-in-time': '按时持久化',
  'restart-keeps-keys': '重启不丢键',
  'retries-are-paced': '重试有间隔',
  'asked-holder-yields': '持有者应请求让出锁',
  'inner-release-keeps-lock': '内层释放不丢锁',
  'session-kept-alive': '会话保持存活',
  'state-bounded': '状态有界',
  'traffic-bounded': '流量有界',
  'quorum-commits': '多数派持续提交',
  ends: '运行正常结束',
  'bug-acts': '缺陷已触发',
  'chosen-before-announced': '先选定再宣布',
  'timestamps-grow': '时间戳递增',
  'first-committer-wins': '先提交者胜',
  'audits-add-up': '对账平衡',
  'live-lock-kept': '不清除有效的锁',
  'resolved-in-the-end': '锁最终清除',
  'began-first': '先记录再执行',
  'compensation-order': '逆序补偿',
  'no-late-action': '无悬挂操作',
  'no-dirty-write': '无脏写',
  'undo-finds-its-image': '回滚时镜像一致',
  'every-saga-ends': 'Saga 终会结束',
  'no-means-no': '失败即无效果',
  'sent-back-when-failed': '失败才退回',
  'one-receipt': '回执唯一',
  'one-sender-per-attempt': '每次尝试只有一个发送者',
  'none-held-up': '通知不被耽搁',
  'grant-has-key': '持锁必有键',
  'no-abandoned-key': '无遗弃的键',
  'lock-delay': '锁延迟',
  'one-fate': '每个请求只响应一次',
  'one-cause': '回源必有原因',
};
