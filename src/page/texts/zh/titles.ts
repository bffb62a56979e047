/** The titles of the scenarios that the index and the starters use. */
export const TITLES: Readonly<Record<string, string>> = {
  '150 contenders that watch their predecessors get 17 locks per second':
    '150 个竞争者各自监听前驱，每秒加锁 17 次',
  '2PC blocking: the coordinator is down for 2 s after the votes, and reads of locked rows wait':
    '2PC 阻塞：协调者在投票后宕机 2 s，对被锁行的读取只能等待',
  '2PC needs only 1 application handler, because the database commits and rolls back':
    '2PC 只需 1 个业务处理函数，因为提交和回滚由数据库完成',
  '2PC provides isolation: every audit balances, unlike with TCC':
    '2PC 提供隔离性：与 TCC 不同，每次对账都能对平',
  '2PC with presumed abort: all participants vote yes and commit, with 7 forced writes':
    '推定回滚的 2PC：所有参与者投赞成票并提交，共强制刷盘 7 次',
  '2PC: one participant votes no, and all abort': '2PC：一个参与者投反对票，全体回滚',
  'A Bloom filter stops cache penetration': '布隆过滤器阻止缓存穿透',
  'A GC pause outlasts a RedLock lease and causes a lost update':
    'GC 停顿超过 RedLock 租约，导致更新丢失',
  'A Raft cluster whose leader serves reads from its own state':
    '领导者直接用本地状态响应读请求的 Raft 集群',
  'A Redis that is configured for 50,000 requests per second serves that many':
    '容量配置为每秒 50,000 个请求的 Redis 恰好处理这么多请求',
  'A cache avalanche takes down the database, then the shop, and neither recovers':
    '缓存雪崩先压垮数据库，再拖垮商城，两者都无法恢复',
  'A cache lets the same database carry a read-heavy load of 400 requests per second':
    '有了缓存，同一个数据库能承受每秒 400 个以读为主的请求',
  'A circuit breaker fails fast and stops a cascading failure': '熔断器快速失败，阻止级联故障',
  'A circuit breaker protects the caller from a hung dependency, but not from overload':
    '熔断器能防止调用方被卡死的依赖拖垮，但防不了过载',
  'A client takes a RedLock and increments a counter': '客户端获取 RedLock 并递增计数器',
  'A durable notification table survives a notifier restart':
    '持久化的通知表在通知服务重启后依然保留',
  'A failed local transaction rolls back the half message': '本地事务失败，半消息随之回滚',
  'A fencing token rejects the write of a holder after a GC pause':
    'fencing token 使持有者在 GC 停顿后的写入被拒绝',
  'A full thread pool raises the error level before any call has failed':
    '线程池耗尽时，尚无调用失败就升至错误级别',
  'A leader that waits only for a majority keeps serving when one server stays down':
    '只等待多数派的领导者在一台服务器持续宕机时照常服务',
  'A load balancer spreads 320 requests per second evenly over 4 servers':
    '负载均衡器把每秒 320 个请求均匀分给 4 台服务器',
  'A lock is returned after its validity has run out': '加锁成功返回时，锁的有效期已经耗尽',
  'A lock survives a network outage below a quarter of the session timeout':
    '网络中断短于会话超时的四分之一时，锁不受影响',
  'A lost half message prevents the local transaction': '半消息丢失，本地事务不会执行',
  'A message queue absorbs a write peak (load leveling)': '消息队列吸收写入高峰（削峰填谷）',
  'A monolith with one database serves 100 requests per second':
    '只有一个数据库的单体应用每秒处理 100 个请求',
  'A new leader commits entries from earlier terms with a no-op':
    '新领导者借助空操作提交旧任期的条目',
  'A new leader sends heartbeats immediately': '新领导者立即发送心跳',
  'A page cache saves both the rendering and the queries': '页面缓存同时省去渲染和查询',
  'A partitioned holder stops before its session expires': '被分区隔离的持有者在会话过期前停止操作',
  'A poison message is compensated by reversing the transfer': '毒消息通过冲正转账得到补偿',
  'A poison message is retried, dead-lettered and raises an alert':
    '毒消息经重试后进入死信队列并触发告警',
  'A primary that serves all reads and writes handles 100 requests per second':
    '承担全部读写的主库每秒处理 100 个请求',
  'A query that scans a large table reads 20,000 pages': '扫描大表的查询要读取 20,000 页',
  'A rate limit keeps an overloaded system serving 90 requests per second':
    '限流使过载的系统仍能每秒处理 90 个请求',
  'A receiver that never responds gets ten calls in three hours, then an alert':
    '始终不响应的接收方在三小时内被调用十次，随后触发告警',
  'A release reaches a node whose response was lost': '释放请求也发给响应丢失的节点',
  'A server votes once per term, even across a power loss':
    '服务器每个任期只投一票，断电后也是如此',
  'A shared session store keeps users logged in when a web server is replaced':
    '共享的会话存储使用户在 Web 服务器被替换后仍保持登录',
  'A single database serves 100 reads and writes per second': '单个数据库每秒处理 100 次读写',
  'A single server limits the system to 100 requests per second':
    '单台服务器把系统限制在每秒 100 个请求',
  'A term can end without a leader, and terms only increase':
    '任期可能没有领导者就结束，且任期只增不减',
  'A timed sweep frees expired entries, at the cost of scanning the whole cache':
    '定时清理释放过期条目，代价是扫描整个缓存',
  'A transactional outbox closes the dual-write gap': '本地消息表弥补了双写之间的空隙',
  'A write peak overloads the database': '写入高峰使数据库过载',
  'A write to a stale leader is never acknowledged': '发给过期领导者的写入永远得不到确认',
  'A write-behind cache absorbs more writes than the database can handle':
    '异步回写缓存能接收超出数据库处理能力的写入',
  'A write-behind cache loses writes when it evicts dirty entries':
    '异步回写缓存淘汰脏条目时丢失写入',
  'After a split into 10 tables, a query scans 2,000 pages':
    '拆成 10 张表后，一次查询扫描 2,000 页',
  'All Raft safety properties under random faults': '随机故障下 Raft 的全部安全性质',
  'An adaptive limit, like TCP congestion control, finds the capacity of 100 requests per second':
    '自适应限流像 TCP 拥塞控制一样，探测出每秒 100 个请求的容量',
  'An attempt fails if the deciding vote arrives too late': '决定性的一票来得太晚，加锁失败',
  'An in-memory queue loses notifications in a restart': '内存队列在重启时丢失通知',
  'An object cache saves the queries, but every page is still rendered':
    '对象缓存省去了查询，但每个页面仍需渲染',
  'An operator sets the critical level to stop serving wrong data':
    '运维人员设置严重错误级别，停止提供错误数据',
  'Bug: logs diverge without the AppendEntries consistency check':
    '缺陷：没有 AppendEntries 一致性检查，日志出现分歧',
  'Bug: without a no-op, entries from earlier terms stay uncommitted':
    '缺陷：没有空操作，旧任期的条目一直无法提交',
  'CAP theorem (AP): available on both sides of a partition, but not consistent':
    'CAP 定理（AP）：分区两侧都可用，但不一致',
  'CAP theorem (CP): consistent in a partition, but unavailable on the minority side':
    'CAP 定理（CP）：分区时保持一致，但少数派一侧不可用',
  'CAP theorem: a link that delays messages by 2 s, beyond the 100 ms timeout, acts as a partition':
    'CAP 定理：链路延迟 2 s，超过 100 ms 的超时，等同于分区',
  'CAP theorem: a link that delays messages by 5 ms, within the 100 ms timeout, is no partition':
    'CAP 定理：链路延迟 5 ms，未超过 100 ms 的超时，不构成分区',
  'Cache as a service: 3 applications share one cache tier': '缓存即服务：3 个应用共用一个缓存层',
  'Cache avalanche: 300 entries expire at the same time': '缓存雪崩：300 个条目同时过期',
  'Cache penetration: each request for a missing key costs 2 useless lookups':
    '缓存穿透：每次请求不存在的键都白查 2 次',
  'Cache warming prevents a cold-start overload': '缓存预热避免冷启动过载',
  'Cascading failure: one hung dependency exhausts the thread pool':
    '级联故障：一个卡死的依赖耗尽线程池',
  'Causal consistency violation: an answer is visible before its question':
    '违反因果一致性：回答先于提问可见',
  'Causal consistency: an answer stays hidden until its question arrives':
    '因果一致性：提问到达之前，回答不可见',
  'Check-back recovers a lost commit of a half message': '事务回查补上了半消息丢失的提交',
  'CheckQuorum: a partitioned leader steps down': 'CheckQuorum：被分区隔离的领导者主动退位',
  'Cluster size: 3 servers survive 1 crash, at 4 messages per write':
    '集群规模：3 台服务器容忍 1 台崩溃，每次写入 4 条消息',
  'Cluster size: 4 servers also survive only 1 crash, at 6 messages per write':
    '集群规模：4 台服务器也只容忍 1 台崩溃，每次写入 6 条消息',
  'Cluster size: 5 servers survive 2 crashes, at 8 messages per write':
    '集群规模：5 台服务器容忍 2 台崩溃，每次写入 8 条消息',
  'Cold start: an empty cache overloads the database': '冷启动：空缓存使数据库过载',
  'Compare-and-set race: two clients compete for the last ticket, and exactly one wins':
    'CAS 竞争：两个客户端争抢最后一张票，恰有一个成功',
  'Concurrent counter updates: two cinemas each sell 1,000 of 10,000 tickets':
    '并发更新计数器：两家影院从 10,000 张票中各售出 1,000 张',
  'Consensus agreement: all servers apply the same entry at each index':
    '共识性：所有服务器在每个索引上应用相同的条目',
  'Consensus termination: every client is served after the faults are healed':
    '可终止性：故障修复后，每个客户端都得到服务',
  'Consistency ladder, level 1: independent regions write locally and serve both sides of a partition':
    '一致性阶梯第 1 级：各地域独立写入本地，分区两侧都能服务',
  'Consistency ladder, level 2: asynchronous replication sends writes to one primary':
    '一致性阶梯第 2 级：异步复制，写入都发往同一个主节点',
  'Consistency ladder, level 3: majority writes take about 160 ms and stop on the minority side':
    '一致性阶梯第 3 级：多数派写入约需 160 ms，少数派一侧无法写入',
  'Consistency ladder, level 4: with consensus, reads also take about 160 ms':
    '一致性阶梯第 4 级：使用共识后，读取也约需 160 ms',
  'Degradation protects the core from overload, but not from a hung dependency':
    '降级能保护核心业务不被过载压垮，但防不了卡死的依赖',
  'Dual write: the sender crashes between its commit and its message':
    '双写：发送方在提交之后、发消息之前崩溃',
  'Durability: an acknowledged write is never lost': '持久性：已确认的写入永不丢失',
  'Each release wakes exactly one of twenty contenders': '每次释放只唤醒二十个竞争者中的一个',
  'Election restriction bug: comparing log lengths first loses a committed entry':
    '选举限制的缺陷：先比较日志长度会丢失已提交的条目',
  'Election restriction bug: voting without comparing logs loses a committed write':
    '选举限制的缺陷：投票时不比较日志会丢失已提交的写入',
  'Election restriction: a candidate with a stale log gets no votes':
    '选举限制：日志落后的候选人得不到选票',
  'Election restriction: a later last term beats a longer log':
    '选举限制：最后任期较新的日志胜过较长的日志',
  'Election safety: one vote per server allows only one leader per term':
    '选举安全性：一人一票使每个任期只有一个领导者',
  'Entries are committed before they are applied': '条目先提交，后应用',
  'Eventual consistency: replicas return the old value at first, and the new one within 250 ms':
    '最终一致性：副本起初返回旧值，250 ms 内返回新值',
  'Figure 7: log repair for all six followers': '图 7：修复全部六个跟随者的日志',
  'Figure 8 (e): an old-term entry is safe once a current-term entry is on a majority':
    '图 8（e）：本任期的条目复制到多数派后，旧任期的条目就安全了',
  'Figure 8 bug: committing an old-term entry by counting replicas loses it':
    '图 8 的缺陷：按副本数提交旧任期的条目会使它丢失',
  'Figure 8: an uncommitted old-term entry on a majority is safely overwritten':
    '图 8：旧任期的条目已在多数派上但未提交，可以安全地覆盖',
  'Follower catch-up after a crash': '跟随者崩溃后追赶进度',
  'Four clients share RedLock locks on five nodes without faults':
    '无故障时，四个客户端在五个节点上共用 RedLock 锁',
  'Four clients share ZooKeeper locks without faults': '无故障时，四个客户端共用 ZooKeeper 锁',
  'Four degradation levels: notice, warning, error and critical':
    '四个降级级别：一般、警告、错误和严重错误',
  'Heartbeats: an idle leader contacts its followers every 100 ms, so none starts an election':
    '心跳：空闲的领导者每 100 ms 联系一次跟随者，因此无人发起选举',
  'Lazy expiry does no background work, but expired entries stay in memory':
    '惰性过期没有后台开销，但过期条目会留在内存中',
  'Leader Append-Only: a leader never changes its existing entries':
    '领导者只追加：领导者从不改动自己已有的条目',
  'Leader crash during a write, stage 4: a follower that has the entry is elected':
    '领导者在写入的第 4 阶段崩溃：拥有该条目的跟随者当选',
  'Leader crash during a write, stage 4: a follower that lacks the entry is elected':
    '领导者在写入的第 4 阶段崩溃：缺少该条目的跟随者当选',
  'Leader election outcome 1: the candidate wins a majority': '选举结果一：候选人赢得多数票',
  'Leader election outcome 3: the election times out, and the candidate retries in a new term':
    '选举结果三：选举超时，候选人在新任期重试',
  'Leader election step by step: increment the term, vote for self, send RequestVote':
    '领导者选举的步骤：递增任期、给自己投票、发送 RequestVote',
  'Leader election with two candidates: A gets the deciding vote, and B steps down':
    '两个候选人的选举：A 得到决定性的一票，B 转为跟随者',
  'Leader failover: followers miss heartbeats and elect a new leader':
    '领导者故障转移：跟随者收不到心跳，选出新领导者',
  'Leader-based consensus: a leader crash causes an outage until the next election':
    '有领导者的共识：领导者崩溃后，服务中断到下一次选举完成',
  'Leaderless consensus (CASPaxos): a server crash causes no election outage':
    '无领导者的共识（CASPaxos）：服务器崩溃不会因选举而中断服务',
  'Lease reads are stale when clock drift exceeds the configured bound':
    '时钟漂移超过设定上限时，租约读返回旧值',
  'Lease reads stay fresh while clock drift is within the configured bound':
    '时钟漂移在设定上限内时，租约读始终返回最新值',
  'Linearizability: a read sees every write that completed before it began':
    '线性一致性：读取能看到在它开始前完成的所有写入',
  'Linearizability: concurrent operations take effect in one global order':
    '线性一致性：并发操作按同一个全局顺序生效',
  'Linearizability: real-time order also applies across keys': '线性一致性：实时顺序跨键同样成立',
  'Liveness bug: a leader that waits for all replicas stalls when one stays down':
    '活性缺陷：等待全部副本的领导者在一台持续宕机时停滞',
  'Load shedding drops recommendations to protect the cart': '服务降级舍弃推荐功能，保住购物车',
  'Log replication: lagging followers converge on the log of the leader':
    '日志复制：落后的跟随者最终与领导者的日志一致',
  'Membership change: a server joins as a learner and is promoted to voter':
    '成员变更：服务器以学习者身份加入，再升为投票成员',
  'Minority failure: the cluster stays available with two of five servers down':
    '少数派故障：五台服务器中两台宕机，集群仍然可用',
  'Multi-Paxos agreement: at most one value is chosen per slot':
    'Multi-Paxos 的共识性：每个槽位最多选定一个值',
  'Multi-Paxos validity: only client commands and no-ops are chosen':
    'Multi-Paxos 的合法性：只有客户端命令和空操作会被选定',
  'Multi-Paxos write cost: 4 messages and 21 ms': 'Multi-Paxos 的写入开销：4 条消息，21 ms',
  'Multi-region failover: clients switch to another region during an outage':
    '异地故障转移：一个地域故障时，客户端切换到其他地域',
  'Negative caching stops cache penetration': '空值缓存阻止缓存穿透',
  'Nondeterminism bug: the state machine reads the local clock': '非确定性缺陷：状态机读取本地时钟',
  'PACELC: without a partition, consistency costs latency':
    'PACELC：没有分区时，一致性以延迟为代价',
  'PACELC: without a partition, low latency costs consistency':
    'PACELC：没有分区时，低延迟以一致性为代价',
  'Peak load above 100 requests per second raises the error level':
    '峰值负载超过每秒 100 个请求时升至错误级别',
  'Queue, persistence, retry and idempotence: B credits 30 once despite three crashes':
    '队列、持久化、重试与幂等：历经三次崩溃，B 只入账一次 30',
  'Quorum loss: with three of five servers down, neither a write nor a read succeeds':
    '失去多数派：五台服务器中三台宕机，读写都无法成功',
  'Raft write cost: 4 messages and 21 ms, the same as Multi-Paxos':
    'Raft 的写入开销：4 条消息，21 ms，与 Multi-Paxos 相同',
  'Randomized election timeouts avoid repeated split votes, so a crashed leader is replaced':
    '随机化的选举超时避免反复平票，崩溃的领导者得以被取代',
  'Read/write splitting with 2 replicas serves about 170 reads per second':
    '带 2 个从库的读写分离每秒处理约 170 次读取',
  'ReadIndex prevents stale reads from a deposed leader':
    'ReadIndex 防止从已被取代的领导者读到旧值',
  'Recovery after faults: one leader, identical logs and a stable term':
    '故障后恢复：一个领导者、相同的日志和稳定的任期',
  'RedLock asks five nodes in parallel and has a majority after 10 ms':
    'RedLock 并行请求五个节点，10 ms 后获得多数票',
  'RedLock asks five nodes one after another and has a majority after 30 ms':
    'RedLock 逐个请求五个节点，30 ms 后获得多数票',
  'RedLock is unavailable but safe with three of five nodes down':
    '五个节点中三个宕机时，RedLock 不可用但仍然安全',
  'RedLock on three saturated servers grants about 370 locks per second':
    '三台满载服务器上的 RedLock 每秒约加锁 370 次',
  'RedLock stays available with two of five nodes down': '五个节点中两个宕机时，RedLock 仍然可用',
  'Redis failover with asynchronous replication grants a lock twice':
    '异步复制的 Redis 主从切换把同一把锁授予两次',
  'Releasing only on nodes that responded leaves an orphaned key':
    '只在有响应的节点上释放，会留下残留的键',
  'Replicated state machine: all replicas have the same state at every index':
    '复制状态机：所有副本在每个索引上的状态都相同',
  'Replicated state machine: the same log gives the same state if no command reads a clock':
    '复制状态机：只要命令不读时钟，相同的日志就得到相同的状态',
  'Replication lag: an asynchronous replica returns a stale read': '复制延迟：异步从库返回旧值',
  'Replication lag: measuring the inconsistency window': '复制延迟：测量不一致窗口',
  'Requiring more than a majority rejects 2 votes with one of three nodes down':
    '门槛高于多数派：三个节点中一个宕机时，2 票也无法加锁',
  'Role transitions: every change between follower, candidate and leader, with its cause':
    '角色转换：跟随者、候选人和领导者之间的每种转换及其原因',
  'Separate services with a database each serve 210 requests per second':
    '各有独立数据库的多个服务每秒处理 210 个请求',
  'Sequential consistency without linearizability: one order, but reads may lag':
    '顺序一致但非线性一致：顺序唯一，但读取可能滞后',
  'Sharding over 4 databases serves 280 reads and writes per second':
    '分成 4 个库后，每秒处理 280 次读写',
  'Slow log backtracking: nextIndex decreases by one per rejection':
    '缓慢的日志回退：每被拒绝一次，nextIndex 减一',
  'Split brain: a double vote elects two leaders in one term, and a write is lost':
    '脑裂：重复投票在同一任期选出两个领导者，一次写入丢失',
  'Split vote in a four-node cluster, resolved in a later term':
    '四节点集群出现平票，在之后的任期选出领导者',
  'Split vote livelock: with identical election timeouts, a crashed leader is never replaced':
    '平票活锁：选举超时相同时，崩溃的领导者始终无人接替',
  'Splitting an indexed table saves one page, so a query reads 3':
    '拆分带索引的表只省下一页，一次查询读取 3 页',
  'Stale read: a deposed Raft leader returns an overwritten value':
    '过期读：已被取代的 Raft 领导者返回被覆盖的值',
  'Stale read: a deposed leader serves reads from local state':
    '过期读：已被取代的领导者用本地状态响应读请求',
  'Sticky sessions: replacing a web server logs out 1 of 3 users':
    '粘性会话：替换一台 Web 服务器使 3 个用户中的 1 个掉线',
  'Synchronous replication to a majority: one failed replica causes no outage':
    '同步复制到多数派：一个副本故障不会中断服务',
  'Synchronous replication to all replicas: one failed replica blocks all writes':
    '同步复制到全部副本：一个副本故障就阻塞所有写入',
  'TCC (Try-Confirm-Cancel): Try reserves 30, and Confirm completes the transfer':
    'TCC：Try 预留 30，Confirm 完成转账',
  'TCC bug: cancelling only successful branches leaks a reservation':
    'TCC 的缺陷：只取消成功的分支会漏掉一笔预留',
  'TCC is atomic but not isolated: about 85 audits in 5 s see a wrong total':
    'TCC 有原子性但没有隔离性：5 s 内约 85 次对账总额错误',
  'TCC needs 3 application handlers, Try, Confirm and Cancel, for a commit and a rollback':
    'TCC 需要 Try、Confirm 和 Cancel 共 3 个业务处理函数来完成提交和回滚',
  'TCC bug: a Try that arrives after its Cancel leaks a reservation':
    'TCC 缺陷：晚于 Cancel 到达的 Try 造成预留悬挂',
  'TCC suspension: a Try that arrives after its Cancel is rejected':
    'TCC 悬挂：晚于 Cancel 到达的 Try 被拒绝',
  'TCC: a Try fails for insufficient funds, and all branches are cancelled':
    'TCC：一个 Try 因余额不足而失败，所有分支都被取消',
  'TCC: cancelling every registered branch releases a reservation whose response was lost':
    'TCC：取消所有已登记的分支，响应丢失的那笔预留也得以释放',
  'TTL jitter prevents a cache avalanche': 'TTL 随机抖动避免缓存雪崩',
  'TTL jitter prevents the avalanche that takes the system down':
    'TTL 随机抖动避免了会拖垮系统的雪崩',
  'The AppendEntries consistency check finds a conflict and repairs the log':
    'AppendEntries 一致性检查发现冲突并修复日志',
  'The correct majority rule: 2 votes acquire the lock with one of three nodes down':
    '正确的多数派规则：三个节点中一个宕机时，2 票即可加锁',
  'The herd effect cuts the throughput of 150 contenders to 9 locks per second':
    '羊群效应使 150 个竞争者的吞吐量降到每秒加锁 9 次',
  'The path of a write: append, parallel AppendEntries, majority commit, apply, respond':
    '一次写入的过程：追加、并行发送 AppendEntries、多数派提交、应用、答复',
  'Thundering herd: one release wakes all 19 waiters': '羊群效应：一次释放唤醒全部 19 个等待者',
  'Transactional message: A commits, the broker releases the half message, and B credits 30':
    '事务消息：A 提交，消息队列放行半消息，B 入账 30',
  'Two leaders at the same time, in different terms': '同时存在两个领导者，但任期不同',
  'Two-phase commit places two orders on three participants':
    '两阶段提交在三个参与者上处理两笔订单',
  'Votes are first come, first served': '选票先到先得',
  'With 4 read replicas, the database serves about 280 reads per second':
    '有 4 个从库时，数据库每秒处理约 280 次读取',
  'With a shared cache, 4 workers compute each of 20 intermediate results once':
    '共用缓存时，4 个工作进程对 20 个中间结果各只计算一次',
  'With an index, a query on the large table reads 4 pages': '有索引时，对大表的一次查询读取 4 页',
  'With private caches, 4 workers compute 20 intermediate results 80 times':
    '各用私有缓存时，4 个工作进程为 20 个中间结果计算了 80 次',
  'Without CheckQuorum, a stale leader stays leader for the whole partition':
    '没有 CheckQuorum，过期的领导者在整个分区期间都不退位',
  'Without a cache, every page costs 5 queries and 20 ms of rendering':
    '没有缓存时，每个页面需要 5 次查询和 20 ms 的渲染',
  'Without a cache, the database limits a read-heavy load to 100 requests per second':
    '没有缓存时，数据库把以读为主的负载限制在每秒 100 个请求',
  'Without degradation levels, a traffic peak hurts the cart as much as search':
    '没有分级降级时，流量高峰对购物车和搜索的影响一样大',
  'Without flow control, an overloaded database is fully busy and almost no request succeeds':
    '没有流量控制时，过载的数据库满负荷运转，却几乎没有请求成功',
  'Without load shedding, a flash sale hurts the cart as much as recommendations':
    '没有降级时，秒杀对购物车和推荐的影响一样大',
  'Without protection, a hung dependency and then a traffic peak both hurt the cart':
    '没有保护时，卡死的依赖和随后的流量高峰都会影响购物车',
  'Wrong data triggers no automatic degradation, because every request succeeds':
    '错误数据不会触发自动降级，因为每个请求都成功了',
  'XA under lock contention: six clients on two accounts commit only about 230 transfers in 5 s':
    '有锁争用的 XA：六个客户端操作两个账户，5 s 内只提交约 230 笔转账',
  'XA without lock contention: six clients on forty accounts commit about 780 transfers in 5 s':
    '无锁争用的 XA：六个客户端操作四十个账户，5 s 内提交约 780 笔转账',
  'ZooKeeper on the same three servers grants about 60 locks per second':
    '同样三台服务器上的 ZooKeeper 每秒约加锁 60 次',
};
