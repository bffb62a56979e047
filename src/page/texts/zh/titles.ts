/** The titles of the bundled scenarios. */
export const TITLES: Readonly<Record<string, string>> = {
  '10 contenders that watch their predecessors cause 9 watch events':
    '10 个竞争者各自监听前驱，产生 9 个监听事件',
  '100 contenders acquire a lock in FIFO order': '100 个竞争者按先来后到的顺序获得锁',
  '150 contenders that watch their predecessors get 17 locks per second':
    '150 个竞争者各自监听前驱，每秒加锁 17 次',
  '2PC blocking: all participants are in doubt and inquire at a crashed coordinator':
    '2PC 阻塞：所有参与者都处于未决状态，向已崩溃的协调者询问',
  '2PC blocking: all participants are in doubt and wait for the recovery scan':
    '2PC 阻塞：所有参与者都处于未决状态，等待恢复扫描',
  '2PC blocking: all participants are in doubt, and cooperative termination does not help':
    '2PC 阻塞：所有参与者都处于未决状态，协作终止也无济于事',
  '2PC blocking: the coordinator crashes after informing one participant, and the others wait':
    '2PC 阻塞：协调者只通知了一个参与者就崩溃，其余参与者只能等待',
  '2PC blocking: the coordinator is down for 2 s after the votes, and reads of locked rows wait':
    '2PC 阻塞：协调者在投票后宕机 2 s，对被锁行的读取只能等待',
  '2PC cooperative termination: the coordinator crashes after informing one participant, and the others ask it':
    '2PC 协作终止：协调者只通知了一个参与者就崩溃，其余参与者向它询问',
  '2PC in a network partition: one side blocks until the partition heals':
    '网络分区中的 2PC：一侧阻塞到分区修复为止',
  '2PC needs only 1 application handler, because the database commits and rolls back':
    '2PC 只需 1 个业务处理函数，因为提交和回滚由数据库完成',
  '2PC provides isolation: every audit balances, unlike with TCC':
    '2PC 提供隔离性：与 TCC 不同，每次对账都能对平',
  '2PC recovery: a prepared participant loses power and restarts in doubt, with its locks restored':
    '2PC 恢复：已准备的参与者断电，重启后处于未决状态并恢复了锁',
  '2PC recovery: the coordinator crashes right after logging the commit, and all participants commit':
    '2PC 恢复：协调者刚记下提交决定就崩溃，所有参与者最终都提交',
  '2PC with presumed abort: all participants vote yes and commit, with 7 forced writes':
    '推定回滚的 2PC：所有参与者投赞成票并提交，共强制刷盘 7 次',
  '2PC with presumed commit: a commit needs only 5 forced writes and no acknowledgements':
    '推定提交的 2PC：一次提交只需强制刷盘 5 次，且无需确认',
  '2PC with presumed nothing: a commit needs 7 forced writes, the same as with presumed abort':
    '不作推定的 2PC：一次提交需强制刷盘 7 次，与推定回滚相同',
  '2PC with presumed nothing: an abort needs 5 forced writes, more than with presumed abort':
    '不作推定的 2PC：一次回滚需强制刷盘 5 次，多于推定回滚',
  '2PC: a Prepare that arrives long after the abort gets a no vote':
    '2PC：回滚很久之后才到达的准备请求得到反对票',
  '2PC: acknowledgements are lost, and the coordinator resends the decision':
    '2PC：确认丢失，协调者重发决定',
  '2PC: one participant votes no, and all abort': '2PC：一个参与者投反对票，全体回滚',
  '3PC is non-blocking: the coordinator crashes after all votes, and the participants abort without it':
    '3PC 不会阻塞：协调者在投票结束后崩溃，参与者自行回滚',
  '3PC recovery: a restarted coordinator learns that the participants have committed':
    '3PC 恢复：重启的协调者得知参与者已经提交',
  '3PC split brain in a network partition: one side commits and the other aborts':
    '网络分区中的 3PC 脑裂：一侧提交，另一侧回滚',
  '3PC termination: the coordinator crashes after one pre-commit, and all participants commit':
    '3PC 终止协议：协调者发出一个预提交后崩溃，所有参与者都提交',
  '40 contenders that watch their predecessors cause 39 watch events':
    '40 个竞争者各自监听前驱，产生 39 个监听事件',
  '500 contenders that watch their predecessors cause 499 watch events':
    '500 个竞争者各自监听前驱，产生 499 个监听事件',
  'A 2-2 split vote makes two clients hang forever': '2 比 2 的平票使两个客户端永远挂起',
  'A Bloom filter stops cache penetration': '布隆过滤器阻止缓存穿透',
  "A GC pause expires the holder's session and causes a lost update":
    'GC 停顿使持有者的会话过期，导致更新丢失',
  "A GC pause makes a holder overwrite the next holder's write":
    'GC 停顿使持有者覆盖了下一个持有者的写入',
  'A GC pause outlasts a RedLock lease and causes a lost update':
    'GC 停顿超过 RedLock 租约，导致更新丢失',
  'A Raft cluster whose leader serves reads from its own state':
    '领导者直接用本地状态响应读请求的 Raft 集群',
  'A Redis that is configured for 50,000 requests per second serves that many':
    '容量配置为每秒 50,000 个请求的 Redis 恰好处理这么多请求',
  'A SET that arrives after the release is released again': '晚于释放到达的 SET 被再次释放',
  'A blind update makes a delivered notification pending again':
    '不加条件的更新使已送达的通知重新变为待发送',
  'A broker crash before the op queue is written duplicates a message':
    '消息队列在写入操作队列之前崩溃，导致消息重复',
  'A broker with asynchronous replication, under random faults': '随机故障下异步复制的消息队列',
  'A broker with synchronous replication, under random faults': '随机故障下同步复制的消息队列',
  'A bulkhead limits a hung dependency to 10 of the 20 threads':
    '舱壁隔离使卡死的依赖最多占用 20 个线程中的 10 个',
  'A cache avalanche takes down the database, then the shop, and neither recovers':
    '缓存雪崩先压垮数据库，再拖垮商城，两者都无法恢复',
  'A cache lets the same database carry a read-heavy load of 400 requests per second':
    '有了缓存，同一个数据库能承受每秒 400 个以读为主的请求',
  'A candidate that steps down keeps its own vote': '退位的候选人记得自己投过的票',
  "A check-then-act race exceeds a semaphore's permits": '“先检查后执行”的竞争使信号量超发许可',
  'A circuit breaker and degradation together protect the cart from both failures':
    '熔断与降级并用，使购物车免受两种故障的影响',
  'A circuit breaker fails fast and stops a cascading failure': '熔断器快速失败，阻止级联故障',
  'A circuit breaker protects the caller from a hung dependency, but not from overload':
    '熔断器能防止调用方被卡死的依赖拖垮，但防不了过载',
  'A clean release skips the lock-delay': '正常释放无需等待锁延迟',
  'A client finds its znode by GUID after a lost create response':
    '创建的响应丢失后，客户端凭 GUID 找回自己的 znode',
  'A client gives up and leaves its key in the queue': '客户端放弃等待，却把自己的键留在了队列里',
  'A client ignores the znode of its abandoned session': '客户端对已弃用会话的 znode 置之不理',
  'A client library hides a session expiry from the holder': '客户端库向持有者隐瞒了会话过期',
  'A client takes a RedLock and increments a counter': '客户端获取 RedLock 并递增计数器',
  'A client takes the lock with a znode from its previous session':
    '客户端凭上一个会话的 znode 获得了锁',
  'A client with a clock that is ahead empties the queue of a fair lock':
    '时钟超前的客户端清空了公平锁的队列',
  'A clock jump on one Redis node lets a second client win a majority':
    '一个 Redis 节点的时钟跳变，使第二个客户端获得多数票',
  'A consumer reads from the replica while the broker is down':
    '消息队列宕机期间，消费者从副本读取',
  'A contender mistakes a watch event for acquiring the lock': '竞争者把监听事件当成了加锁成功',
  'A correct check-back waits for a slow local transaction': '正确的回查会等待缓慢的本地事务',
  "A crashed holder's lease expires after a leader change": '持有者崩溃，其租约在领导者更替后过期',
  "A crashed holder's lock is freed after its lease plus the lock-delay":
    '持有者崩溃，锁在租约和锁延迟都结束后释放',
  "A crashed holder's lock is freed when its TTL expires": '持有者崩溃，锁在 TTL 到期时释放',
  "A crashed holder's lock is freed when its lease expires": '持有者崩溃，锁在租约过期时释放',
  "A crashed holder's lock is freed when its session expires": '持有者崩溃，锁在会话过期时释放',
  "A crashed notifier's claim is released when its lease expires":
    '通知服务崩溃，它认领的任务在租约过期时释放',
  'A crashed waiter blocks a fair lock until its timeout': '崩溃的等待者堵住公平锁，直到它超时',
  'A crashed waiter causes no lock-delay': '等待者崩溃不会触发锁延迟',
  'A delayed release deletes the key of the next lock': '延迟的释放请求删掉了下一次加锁的键',
  'A delayed release with a revision check deletes nothing':
    '延迟的释放请求带有版本号检查，不会误删',
  'A delayed write arrives after the next holder has written':
    '延迟的写入在下一个持有者写入之后才到达',
  'A durable notification table survives a notifier restart':
    '持久化的通知表在通知服务重启后依然保留',
  'A failed local transaction rolls back the half message': '本地事务失败，半消息随之回滚',
  'A fair lock drops waiters if extensions do not move their timeouts':
    '续期时不顺延等待者的超时，公平锁就会丢掉等待者',
  'A fair lock keeps its queue during a long, extended hold':
    '锁被长时间续期持有时，公平锁的队列保持不变',
  'A fair lock notifies only the first waiter': '公平锁只通知排在最前的等待者',
  'A fair lock on one Redis server is granted in FIFO order':
    '单台 Redis 上的公平锁按先来后到的顺序授予',
  'A fair lock recovers after its key is evicted': '公平锁在键被淘汰后恢复正常',
  "A fair lock that uses the server's clock tolerates client clock skew":
    '使用服务器时钟的公平锁能容忍客户端时钟偏差',
  'A fair lock under random faults and client clock skew': '随机故障和客户端时钟偏差下的公平锁',
  'A fair lock waiter sleeps until its timeout after a missed notification':
    '公平锁的等待者错过通知，一直睡到超时',
  'A fair lock with release notifications, under random faults and client clock skew':
    '随机故障和客户端时钟偏差下带释放通知的公平锁',
  'A fast leader clock shortens the lock-delay': '领导者的时钟偏快，缩短了锁延迟',
  'A fencing token rejects a write that the network delayed':
    'fencing token 使被网络延迟的写入遭到拒绝',
  'A fencing token rejects the write of a holder after a GC pause':
    'fencing token 使持有者在 GC 停顿后的写入被拒绝',
  'A fixed rate limit does not protect a database that has become slower':
    '固定限流保护不了变慢的数据库',
  'A fixed-window rate limit admits twice its limit at a boundary':
    '固定窗口限流在窗口边界放过两倍于限额的请求',
  'A frozen clock breaks a lease during a pause': '暂停期间时钟停摆，使租约失去作用',
  'A full Redis with noeviction rejects new locks and keeps existing ones':
    '内存已满且禁止淘汰的 Redis 拒绝新锁，保留已有的锁',
  'A full thread pool raises the error level before any call has failed':
    '线程池耗尽时，尚无调用失败就升至错误级别',
  'A half message is discarded with an alert after the last failed check-back':
    '最后一次回查失败后，半消息被丢弃并触发告警',
  'A herd of 10 contenders multiplies the watch events, but costs little time':
    '10 个竞争者的羊群效应使监听事件成倍增加，但耗时不多',
  'A herd of 40 contenders begins to slow the lock down': '40 个竞争者的羊群效应开始拖慢加锁',
  'A holder extends a stale lock object': '持有者为已失效的锁对象续期',
  'A holder measures the session timeout from the disconnect': '持有者从断连时才开始计算会话超时',
  'A holder stops in time although its wall clock is set back':
    '即使系统时钟被回拨，持有者也能及时停止',
  'A holder that checks its lock only every five minutes keeps working after losing it':
    '每五分钟才检查一次锁的持有者，在失去锁后仍继续操作',
  'A hot key overloads one of four cache servers': '热点键使四台缓存服务器中的一台过载',
  'A lagging follower rejects a client that has seen newer state':
    '落后的跟随者拒绝见过更新状态的客户端',
  'A lagging follower serves a client stale state': '落后的跟随者向客户端返回过时的状态',
  "A late release deletes another client's znode": '迟到的释放删掉了其他客户端的 znode',
  'A late renewal does not recreate an expired lock': '迟到的续期不会重建已过期的锁',
  'A late renewal silently reacquires an expired lock': '迟到的续期悄悄地重新获得了已过期的锁',
  'A late request to join the queue blocks the lock': '迟到的排队请求堵住了锁',
  'A leader that waits only for a majority keeps serving when one server stays down':
    '只等待多数派的领导者在一台服务器持续宕机时照常服务',
  'A learner votes even before it learns of its promotion': '学习者在得知自己晋升之前就参与投票',
  'A lease expires before all nodes are locked': '还没锁住全部节点，租约就已过期',
  'A lease expires while its owner waits for the lock': '租约在其所有者等锁期间过期',
  'A load balancer spreads 320 requests per second evenly over 4 servers':
    '负载均衡器把每秒 320 个请求均匀分给 4 台服务器',
  'A lock downgrade that queues at the end lets the next writer in':
    '锁降级时排到队尾，让下一个写者抢先进入',
  'A lock downgrade that releases first lets the next writer in':
    '锁降级时先行释放，让下一个写者抢先进入',
  'A lock extension ignores the elapsed time': '锁续期时没有扣除已耗去的时间',
  'A lock is returned after its validity has run out': '加锁成功返回时，锁的有效期已经耗尽',
  'A lock on a bare majority does not survive one node restart':
    '刚好获得多数票的锁经不起一个节点重启',
  'A lock on a single Redis server without faults': '无故障时单台 Redis 服务器上的锁',
  'A lock on all five nodes survives one node restart': '五个节点全部授予的锁经得起一个节点重启',
  'A lock survives a graceful Redis restart (systemctl restart redis)':
    'Redis 正常重启（systemctl restart redis）后锁依然存在',
  'A lock survives a network outage below a quarter of the session timeout':
    '网络中断短于会话超时的四分之一时，锁不受影响',
  'A long critical section blocks the session heartbeat': '过长的临界区阻塞了会话心跳',
  'A long session outlasts an isolated follower': '较长的会话撑过了跟随者被隔离的时间',
  'A lost acknowledgement causes a retry that B applies only once':
    '确认丢失引发重试，B 只处理一次',
  'A lost half message prevents the local transaction': '半消息丢失，本地事务不会执行',
  'A message queue absorbs a write peak (load leveling)': '消息队列吸收写入高峰（削峰填谷）',
  'A monolith with one database serves 100 requests per second':
    '只有一个数据库的单体应用每秒处理 100 个请求',
  'A multi-resource lock acquires only its first key': '联锁只锁住了第一个键',
  'A multi-resource lock is acquired atomically, without deadlock': '联锁以原子方式获取，不会死锁',
  'A multi-resource lock under random faults, without clock faults or data loss':
    '随机故障下的联锁，不含时钟故障和数据丢失',
  'A naive check-back rolls back a running transaction and loses money':
    '草率的回查回滚了仍在执行的事务，造成资金丢失',
  'A new leader commits entries from earlier terms with a no-op':
    '新领导者借助空操作提交旧任期的条目',
  'A new leader forgets the lock-delay': '新领导者忘记了锁延迟',
  'A new leader never expires the inherited leases': '新领导者始终不让继承来的租约过期',
  'A new leader sends heartbeats immediately': '新领导者立即发送心跳',
  'A node restart without persistence lets a second client win a majority':
    '未做持久化的节点重启，使第二个客户端获得多数票',
  'A one-day wall clock jump does not affect the retry schedule':
    '系统时钟跳变一天也不影响重试间隔',
  'A page cache saves both the rendering and the queries': '页面缓存同时省去渲染和查询',
  'A partitioned holder fails to extend its lock and stops in time':
    '被分区隔离的持有者续期失败，及时停止操作',
  'A partitioned holder keeps working after its session has expired':
    '被分区隔离的持有者在会话过期后仍继续操作',
  'A partitioned holder stops at a deadline on its own clock':
    '被分区隔离的持有者按自己时钟上的截止时间停止操作',
  'A partitioned holder stops before its lease expires': '被分区隔离的持有者在租约过期前停止操作',
  'A partitioned holder stops before its session expires': '被分区隔离的持有者在会话过期前停止操作',
  'A partitioned holder that measures its lease like clientv3 stops too late':
    '被分区隔离的持有者按 clientv3 的方式计算租约，停得太晚',
  'A pause outlasts both the lease and the lock-delay': '暂停时间超过了租约与锁延迟之和',
  'A paused holder resumes within the lock-delay': '暂停的持有者在锁延迟结束前恢复运行',
  'A paused notifier checks its lease and skips the call': '暂停过的通知服务检查租约后放弃调用',
  'A paused notifier makes a call with an expired lease': '暂停过的通知服务凭已过期的租约发起调用',
  'A poison message blocks its partition': '毒消息堵住了所在的分区',
  'A poison message goes to a dead-letter queue': '毒消息进入死信队列',
  'A poison message is compensated by reversing the transfer': '毒消息通过冲正转账得到补偿',
  'A poison message is logged and dropped': '毒消息记入日志后被丢弃',
  'A poison message is retried, dead-lettered and raises an alert':
    '毒消息经重试后进入死信队列并触发告警',
  'A prefix collision makes one lock wait for another': '前缀冲突使一把锁等待另一把锁',
  'A primary alone accepts 100 writes per second': '单独一个主库每秒接受 100 次写入',
  'A primary that serves all reads and writes handles 100 requests per second':
    '承担全部读写的主库每秒处理 100 个请求',
  'A producer crashes after its commit and responds to the check-back after restarting':
    '生产者提交后崩溃，重启后响应回查',
  'A query that scans a large table reads 20,000 pages': '扫描大表的查询要读取 20,000 页',
  'A rate limit keeps an overloaded system serving 90 requests per second':
    '限流使过载的系统仍能每秒处理 90 个请求',
  'A read-write lock is shared by readers and exclusive for writers':
    '读写锁由读者共享，由写者独占',
  'A read-write lock under random faults of all kinds': '各类随机故障下的读写锁',
  'A receiver that never responds gets ten calls in three hours, then an alert':
    '始终不响应的接收方在三小时内被调用十次，随后触发告警',
  'A reentrant lock cannot be reentered after its session has expired':
    '可重入锁在会话过期后无法再重入',
  'A reentrant lock is reentered after its session has expired': '可重入锁在会话过期后仍被重入',
  'A release is retried after a connection loss': '连接中断后重试释放',
  'A release reaches a node whose response was lost': '释放请求也发给响应丢失的节点',
  "A release with plain DEL deletes another client's lock": '直接用 DEL 释放，删掉了其他客户端的锁',
  'A resource loses its highest fencing token in a restart':
    '资源重启后忘记了见过的最大 fencing token',
  'A restart delay shorter than the TTL lets a second client lock':
    '重启延迟短于 TTL，使第二个客户端加锁成功',
  'A restored watch misses a change during the disconnect': '恢复的监听错过了断连期间的变更',
  'A retry budget lets a server recover from overload': '重试预算使服务器得以从过载中恢复',
  'A revocable lock is released on request': '可撤销锁应请求而释放',
  'A revocable lock under random faults of all kinds': '各类随机故障下的可撤销锁',
  'A revocation request goes to a waiter instead of the holder':
    '撤销请求发给了等待者，而不是持有者',
  'A revoked holder releases its lock but keeps working': '被撤销的持有者释放了锁，却仍继续操作',
  'A semaphore client that times out leaks the internal mutex':
    '信号量的客户端超时后泄漏了内部的互斥锁',
  'A semaphore with two permits under random faults of all kinds':
    '各类随机故障下有两个许可的信号量',
  'A sequence number overflow lets a new client jump the queue': '序号溢出使新客户端得以插队',
  'A sequence number used as a fencing token resets to zero': '用作 fencing token 的序号被重置为零',
  'A server executes a duplicated request twice': '服务器把重复的请求执行了两次',
  'A server mistakes the lock-delay for a grace period': '服务器把锁延迟误当成宽限期',
  'A server that responds before its fsync loses a lock in a power loss':
    '先响应后刷盘的服务器在断电时丢锁',
  'A server votes once per term, even across a power loss':
    '服务器每个任期只投一票，断电后也是如此',
  'A service in front of a database, under random faults': '随机故障下的一个服务及其数据库',
  'A shared session store keeps users logged in when a web server is replaced':
    '共享的会话存储使用户在 Web 服务器被替换后仍保持登录',
  'A short scheduled job runs twice if the second node starts it a second late':
    '第二个节点晚一秒启动，很短的定时任务就会执行两次',
  'A single database serves 100 reads and writes per second': '单个数据库每秒处理 100 次读写',
  'A single server limits the system to 100 requests per second':
    '单台服务器把系统限制在每秒 100 个请求',
  'A sliding-window rate limit holds at a window boundary': '滑动窗口限流在窗口边界依然有效',
  'A stale leader steps down when the partition heals': '分区修复后，过期的领导者退位',
  'A stuck holder loses its lock after the last extension': '卡死的持有者在最后一次续期后失去锁',
  'A swallowed delete error leaves an orphaned znode': '删除错误被吞掉，留下残留的 znode',
  'A term can end without a leader, and terms only increase':
    '任期可能没有领导者就结束，且任期只增不减',
  'A timed sweep frees expired entries, at the cost of scanning the whole cache':
    '定时清理释放过期条目，代价是扫描整个缓存',
  'A transactional outbox closes the dual-write gap': '本地消息表弥补了双写之间的空隙',
  'A vote is sent only after it is on disk, so a power loss cannot elect two leaders':
    '选票落盘后才发出，断电不会导致选出两个领导者',
  'A waiter acquires the lock with an expired lease': '等待者凭已过期的租约获得了锁',
  'A waiter does not restore its watch after reconnecting': '等待者重连后没有恢复监听',
  'A waiter gets the lock even if the release notification is lost':
    '即使释放通知丢失，等待者也能获得锁',
  'A waiter gets the lock if its predecessor is deleted between the list and the watch':
    '前驱在列出节点与设置监听之间被删除，等待者仍能获得锁',
  'A waiter recovers after a Redis restart loses its subscription':
    'Redis 重启丢失订阅后，等待者自行恢复',
  'A waiter treats a watch timeout as acquiring the lock': '等待者把监听超时当成了加锁成功',
  'A waiter watches the holder after the waiter between them crashes':
    '排在中间的等待者崩溃后，后面的等待者改为监听持有者',
  'A waiter without a timeout hangs after Redis loses its subscription':
    'Redis 丢失订阅后，没有超时的等待者一直挂起',
  'A watch is restored after the waiter moves to another server':
    '等待者转到另一台服务器后，监听得到恢复',
  'A watchdog extends a multi-resource lock atomically': '看门狗以原子方式为联锁续期',
  'A watchdog keeps a lock beyond its TTL': '看门狗使锁的持有时间超过 TTL',
  'A watchdog retries after a failed renewal': '看门狗在续期失败后重试',
  'A watchdog stops silently after one failed renewal': '一次续期失败后，看门狗悄悄停止',
  'A watchdog that outlives the release holds the lock forever': '释放后仍在运行的看门狗永远占着锁',
  'A wide-area network needs a longer request timeout': '广域网需要更长的请求超时',
  'A write peak overloads the database': '写入高峰使数据库过载',
  'A write to a stale leader is never acknowledged': '发给过期领导者的写入永远得不到确认',
  'A write-behind cache absorbs more writes than the database can handle':
    '异步回写缓存能接收超出数据库处理能力的写入',
  'A write-behind cache loses writes when it evicts dirty entries':
    '异步回写缓存淘汰脏条目时丢失写入',
  'After a failed fsync, Redis rejects even the lock release':
    '刷盘失败后，Redis 连释放锁的请求也拒绝',
  'After a split into 10 tables, a query scans 2,000 pages':
    '拆成 10 张表后，一次查询扫描 2,000 页',
  'After one failed renewal, the watchdog never renews that lock name again':
    '一次续期失败后，看门狗再也不为同名的锁续期',
  'All Raft safety properties under random faults': '随机故障下 Raft 的全部安全性质',
  'All servers restart from their snapshots': '所有服务器从各自的快照重启',
  'An adaptive limit follows a slower database down to 50 requests per second':
    '数据库变慢时，自适应限流随之降到每秒 50 个请求',
  'An adaptive limit, like TCP congestion control, finds the capacity of 100 requests per second':
    '自适应限流像 TCP 拥塞控制一样，探测出每秒 100 个请求的容量',
  'An attempt fails if the deciding vote arrives too late': '决定性的一票来得太晚，加锁失败',
  'An attempt with exactly a majority of votes neither succeeds nor releases its keys':
    '恰好获得多数票的加锁既不算成功，也不释放已写入的键',
  'An ephemeral znode outlives its session after a snapshot restore':
    '从快照恢复后，临时节点在会话结束后依然存在',
  'An exists watch on a deleted predecessor is left behind':
    '对已删除前驱设置的存在性监听残留了下来',
  'An idempotent consumer ignores a redelivery after its crash, and credits only once':
    '幂等的消费者在崩溃后忽略重复投递，只入账一次',
  'An ignored late SET leaves an orphaned lock key': '迟到的 SET 无人理会，留下残留的锁键',
  'An in-memory queue loses notifications in a restart': '内存队列在重启时丢失通知',
  'An in-process cache absorbs a hot key': '进程内缓存挡住了热点键的流量',
  'An isolated follower keeps its holder connected after the session has expired':
    '会话过期后，被隔离的跟随者仍与持有者保持连接',
  'An object cache saves the queries, but every page is still rendered':
    '对象缓存省去了查询，但每个页面仍需渲染',
  'An operator sets the critical level to stop serving wrong data':
    '运维人员设置严重错误级别，停止提供错误数据',
  'An outbox relay crashes before marking a row as sent, resends it, and B credits only once':
    '投递器在标记已发送之前崩溃并重发，B 只入账一次',
  'An outbox relay that polls by id skips a late commit':
    '本地消息表的投递器按 ID 轮询，漏掉了较晚提交的行',
  'An outbox relay that polls for unsent rows misses none':
    '本地消息表的投递器轮询未发送的行，一条也不会漏',
  'An unordered consumer is not blocked by a poison message': '非顺序消费者不会被毒消息阻塞',
  'Another producer instance responds to the check-back after a crash':
    '生产者崩溃后，由另一个实例响应回查',
  'Asymmetric partition: CheckQuorum replaces a leader that can send but not receive':
    '非对称分区：CheckQuorum 换掉只能发不能收的领导者',
  'Asymmetric partition: without CheckQuorum, a leader that can send but not receive blocks Raft':
    '非对称分区：没有 CheckQuorum，只能发不能收的领导者使 Raft 停滞',
  'Asynchronous flush and replication: a power loss loses the half message':
    '异步刷盘加异步复制：断电导致半消息丢失',
  'Asynchronous flush: a broker power loss loses the half message':
    '异步刷盘：消息队列断电导致半消息丢失',
  'Asynchronous primary-backup replication with the default configuration and default faults':
    '默认配置和默认故障下的异步主从复制',
  'Asynchronous replication stays available while the replica is down':
    '副本宕机时，异步复制仍然可用',
  'Best-effort notification with an outbox and retries, under random faults':
    '随机故障下带本地消息表和重试的最大努力通知',
  'Best-effort notification with the default configuration and default faults':
    '默认配置和默认故障下的最大努力通知',
  'Black hole: least-requests load balancing favors a server that fails fast':
    '流量黑洞：最少请求负载均衡偏向快速失败的服务器',
  'Bug: a promoted learner does not vote, so no leader can be elected':
    '缺陷：晋升后的学习者不投票，导致选不出领导者',
  'Bug: counting learners commits an entry without a majority of voters':
    '缺陷：把学习者计入票数，条目未获投票成员的多数就被提交',
  'Bug: entries are applied before they are committed': '缺陷：条目尚未提交就被应用',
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
  'Cache leases prevent stale fills': '缓存租约防止回填旧值',
  'Cache penetration: each request for a missing key costs 2 useless lookups':
    '缓存穿透：每次请求不存在的键都白查 2 次',
  'Cache stampede: all readers of an expired key hit the database':
    '缓存击穿：键过期后，所有读请求都打到数据库',
  'Cache warming prevents a cold-start overload': '缓存预热避免冷启动过载',
  'Cache-aside: a delayed double delete bounds the staleness to about 500 ms':
    '旁路缓存：延迟双删把旧值的存留时间限制在约 500 ms',
  'Cache-aside: deleting the entry after a write still allows stale reads':
    '旁路缓存：先写库再删缓存，仍可能读到旧值',
  'Cache-aside: deleting the entry before a write causes stale reads':
    '旁路缓存：先删缓存再写库，导致读到旧值',
  'Cache-aside: updating the entry after a write races with other writes':
    '旁路缓存：写库后更新缓存，会与其他写入产生竞争',
  'Cascading failure: one hung dependency exhausts the thread pool':
    '级联故障：一个卡死的依赖耗尽线程池',
  'Causal but not sequential consistency: two clients disagree on the order of concurrent writes':
    '因果一致但非顺序一致：两个客户端看到的并发写入顺序不同',
  'Causal but not sequential consistency: two observers see concurrent writes in different orders':
    '因果一致但非顺序一致：两个观察者看到的并发写入顺序不同',
  'Causal consistency violation: an answer is visible before its question':
    '违反因果一致性：回答先于提问可见',
  'Causal consistency violation: an observer sees an answer but not its question':
    '违反因果一致性：观察者看到了回答，却看不到提问',
  'Causal consistency: an answer stays hidden until its question arrives':
    '因果一致性：提问到达之前，回答不可见',
  'Chained partition with pre-vote: the leader is stable': '链式分区下启用预投票：领导者保持稳定',
  'Chained partition: plain Raft deposes a healthy leader':
    '链式分区：基础版 Raft 会赶走健康的领导者',
  'Check-back recovers a lost commit of a half message': '事务回查补上了半消息丢失的提交',
  'CheckQuorum: a partitioned leader steps down': 'CheckQuorum：被分区隔离的领导者主动退位',
  'Checking the lease right before the write does not prevent a lost update':
    '即使在写入前一刻检查租约，也防不了更新丢失',
  'Client partitions and server crashes, with belief checks':
    '客户端分区和服务器崩溃，并检查持锁认知',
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
  'Consensus validity: only proposed values are decided':
    '共识的合法性：只有被提议过的值才会被选定',
  'Consistency ladder, level 1: independent regions write locally and serve both sides of a partition':
    '一致性阶梯第 1 级：各地域独立写入本地，分区两侧都能服务',
  'Consistency ladder, level 2: asynchronous replication sends writes to one primary':
    '一致性阶梯第 2 级：异步复制，写入都发往同一个主节点',
  'Consistency ladder, level 3: majority writes take about 160 ms and stop on the minority side':
    '一致性阶梯第 3 级：多数派写入约需 160 ms，少数派一侧无法写入',
  'Consistency ladder, level 4: with consensus, reads also take about 160 ms':
    '一致性阶梯第 4 级：使用共识后，读取也约需 160 ms',
  'Consistency matrix: any store under network partitions': '一致性矩阵：网络分区下的任意存储',
  'Consistency matrix: any store under server crashes': '一致性矩阵：服务器崩溃时的任意存储',
  'Consistency matrix: any store without faults': '一致性矩阵：无故障时的任意存储',
  'Constrained election in a star network: Raft cannot elect a leader':
    '星形网络中的受限选举：Raft 选不出领导者',
  'Consumer group rebalancing among three workers, under random faults':
    '随机故障下三个工作进程之间的消费者组再均衡',
  'Cost comparison: Paxos Commit locks rows for about 27 ms, and no audit is torn':
    '开销对比：Paxos 提交锁行约 27 ms，对账不会看到中间状态',
  'Cost comparison: Percolator locks rows for about 37 ms, and no audit is torn':
    '开销对比：Percolator 锁行约 37 ms，对账不会看到中间状态',
  'Cost comparison: TCC reserves for only 12 ms, but calls each service twice, and audits are torn':
    '开销对比：TCC 只预留 12 ms，但每个服务要调用两次，对账会看到中间状态',
  'Cost comparison: a saga holds no locks, and audits are torn':
    '开销对比：Saga 不加锁，对账会看到中间状态',
  'Cost comparison: best-effort notification holds no locks, and audits are torn':
    '开销对比：最大努力通知不加锁，对账会看到中间状态',
  'Cost comparison: reliable messaging holds no locks, and audits are torn':
    '开销对比：可靠消息不加锁，对账会看到中间状态',
  'Cost comparison: three-phase commit (3PC) locks rows for about 33 ms, and no audit is torn':
    '开销对比：三阶段提交（3PC）锁行约 33 ms，对账不会看到中间状态',
  'Cost comparison: two-phase commit (2PC) locks rows for about 22 ms, and no audit is torn':
    '开销对比：两阶段提交（2PC）锁行约 22 ms，对账不会看到中间状态',
  'Data loss bug: followers acknowledge entries before fsync':
    '丢数据的缺陷：跟随者尚未刷盘就确认条目',
  'Data loss: restoring a server from an old backup loses an acknowledged write':
    '数据丢失：用旧备份恢复服务器，丢掉了已确认的写入',
  'Deadlock: a reader waits for a later writer that waits for it':
    '死锁：读者等待排在后面的写者，而写者又在等它',
  'Deadlock: upgrading a read lock to a write lock': '死锁：把读锁升级为写锁',
  'Degradation protects the core from overload, but not from a hung dependency':
    '降级能保护核心业务不被过载压垮，但防不了卡死的依赖',
  'Delayed restarts make RedLock safe without persistence':
    '延迟重启使 RedLock 不做持久化也能保证安全',
  'Disk loss: a server with an empty disk does not participate, so no write is lost':
    '磁盘丢失：磁盘被清空的服务器不参与协议，写入因此不会丢失',
  'Disruptive server: a removed server keeps starting elections':
    '捣乱的服务器：已被移除的服务器不断发起选举',
  'Double vote bug: a candidate that steps down forgets its own vote':
    '重复投票的缺陷：退位的候选人忘了自己投过的票',
  'Downgrading a write lock to a read lock keeps the next writer out':
    '写锁降级为读锁，下一个写者仍被挡在外面',
  'Dual write: the sender crashes between its commit and its message':
    '双写：发送方在提交之后、发消息之前崩溃',
  'Duplicated messages do not cause a message storm': '重复的消息不会引发消息风暴',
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
  'Election safety: neither half of an evenly split cluster elects a leader':
    '选举安全性：集群被对半分开，两侧都选不出领导者',
  'Election safety: one vote per server allows only one leader per term':
    '选举安全性：一人一票使每个任期只有一个领导者',
  'Entries are committed before they are applied': '条目先提交，后应用',
  'Eventual consistency: measuring the staleness of follower reads':
    '最终一致性：测量跟随者读取的滞后程度',
  'Eventual consistency: replicas return the old value at first, and the new one within 250 ms':
    '最终一致性：副本起初返回旧值，250 ms 内返回新值',
  'Every message is duplicated, and every request is executed once':
    '每条消息都被重复投递，每个请求仍只执行一次',
  'Exactly-once ticket sales: retries and leader crashes neither duplicate nor lose a sale':
    '恰好一次的售票：重试和领导者崩溃既不会多计也不会漏计',
  'Failover keeps a write that a majority has acknowledged': '故障转移保留了多数派已确认的写入',
  'Fast log backtracking: nextIndex skips a whole term per rejection':
    '快速的日志回退：每被拒绝一次，nextIndex 跳过一整个任期',
  'Fencing rejects the write of a holder on an isolated follower':
    '持有者连在被隔离的跟随者上，其写入被 fencing token 拦住',
  'Fencing tokens compared as strings reject valid holders':
    '按字符串比较 fencing token，合法的持有者遭到拒绝',
  'Fencing tokens do not help if the resource ignores them':
    '资源不检查 fencing token，它就起不了作用',
  'Figure 7 (a): log repair for a follower that is missing the last entry':
    '图 7（a）：修复缺少最后一个条目的跟随者日志',
  'Figure 7 (b): log repair for a follower that is missing six entries':
    '图 7（b）：修复缺少六个条目的跟随者日志',
  'Figure 7 (c): log repair for a follower that has one extra entry':
    '图 7（c）：修复多出一个条目的跟随者日志',
  'Figure 7 (d): log repair for a follower that has two extra entries from a later term':
    '图 7（d）：修复多出两个较新任期条目的跟随者日志',
  'Figure 7 (e): log repair for a follower that has two conflicting entries from term 4 and is missing five entries':
    '图 7（e）：修复有两个任期 4 的冲突条目、且缺少五个条目的跟随者日志',
  'Figure 7 (f): log repair for a follower that has conflicting entries from terms 2 and 3 and is missing everything from term 4 onward':
    '图 7（f）：修复有任期 2 和 3 的冲突条目、且缺少任期 4 起全部条目的跟随者日志',
  'Figure 7: log repair for all six followers': '图 7：修复全部六个跟随者的日志',
  'Figure 7: log repair with slow backtracking, one entry at a time':
    '图 7：逐条缓慢回退的日志修复',
  'Figure 8 (e): an old-term entry is safe once a current-term entry is on a majority':
    '图 8（e）：本任期的条目复制到多数派后，旧任期的条目就安全了',
  'Figure 8 bug: committing an old-term entry by counting replicas loses it':
    '图 8 的缺陷：按副本数提交旧任期的条目会使它丢失',
  'Figure 8: an uncommitted old-term entry on a majority is safely overwritten':
    '图 8：旧任期的条目已在多数派上但未提交，可以安全地覆盖',
  'Five ZooKeeper servers grant only about 33 locks per second':
    '五台 ZooKeeper 服务器每秒只能加锁约 33 次',
  'Five clients share a semaphore with two permits': '五个客户端共用有两个许可的信号量',
  'Follower catch-up after a crash': '跟随者崩溃后追赶进度',
  'Follower catch-up with InstallSnapshot after log compaction':
    '日志压缩后，跟随者通过 InstallSnapshot 追赶进度',
  'Followers acknowledge entries after fsync, so an acknowledged write survives a power loss':
    '跟随者刷盘后才确认条目，已确认的写入不会因断电而丢失',
  'Four clients share RedLock locks on five nodes without faults':
    '无故障时，四个客户端在五个节点上共用 RedLock 锁',
  'Four clients share ZooKeeper locks without faults': '无故障时，四个客户端共用 ZooKeeper 锁',
  'Four clients share etcd locks without faults': '无故障时，四个客户端共用 etcd 锁',
  'Four degradation levels: notice, warning, error and critical':
    '四个降级级别：一般、警告、错误和严重错误',
  'GC pause: the leader freezes for two seconds and resumes with a stale term':
    'GC 停顿：领导者停顿两秒，恢复时任期已经过时',
  'Head-of-line blocking: a poison message stalls an ordered consumer':
    '队头阻塞：毒消息卡住了顺序消费者',
  'Head-of-line blocking: one hung receiver delays the notifications of the others':
    '队头阻塞：一个卡死的接收方拖延了其他接收方的通知',
  'Heartbeats: an idle leader contacts its followers every 100 ms, so none starts an election':
    '心跳：空闲的领导者每 100 ms 联系一次跟随者，因此无人发起选举',
  'Hedged requests cut the tail latency of a fan-out': '对冲请求降低扇出调用的长尾延迟',
  'Herd effect with 100 contenders that watch the whole queue':
    '100 个竞争者监听整个队列引发的羊群效应',
  'Hourly reconciliation delivers a fact after the retries have failed':
    '重试全部失败后，每小时一次的对账补上了通知',
  "In-process caches serve stale values after another server's write":
    '另一台服务器写入后，进程内缓存仍返回旧值',
  'Keepalives continue after a lost release': '释放请求丢失后，续约仍在继续',
  'Lazy expiry does no background work, but expired entries stay in memory':
    '惰性过期没有后台开销，但过期条目会留在内存中',
  'Leader Append-Only: a leader never changes its existing entries':
    '领导者只追加：领导者从不改动自己已有的条目',
  'Leader crash during a write, stage 1: before the request arrives':
    '领导者在写入的第 1 阶段崩溃：请求尚未到达',
  'Leader crash during a write, stage 1: before the request arrives (no sessions)':
    '领导者在写入的第 1 阶段崩溃：请求尚未到达（无会话）',
  'Leader crash during a write, stage 2: only the leader has the entry':
    '领导者在写入的第 2 阶段崩溃：只有领导者拥有该条目',
  'Leader crash during a write, stage 2: only the leader has the entry (no sessions)':
    '领导者在写入的第 2 阶段崩溃：只有领导者拥有该条目（无会话）',
  'Leader crash during a write, stage 3: replicated to all followers but not acknowledged':
    '领导者在写入的第 3 阶段崩溃：已复制到全部跟随者，但尚未确认',
  'Leader crash during a write, stage 3: replicated to all followers but not acknowledged (no sessions)':
    '领导者在写入的第 3 阶段崩溃：已复制到全部跟随者，但尚未确认（无会话）',
  'Leader crash during a write, stage 4: a follower that has the entry is elected':
    '领导者在写入的第 4 阶段崩溃：拥有该条目的跟随者当选',
  'Leader crash during a write, stage 4: a follower that has the entry is elected (no sessions)':
    '领导者在写入的第 4 阶段崩溃：拥有该条目的跟随者当选（无会话）',
  'Leader crash during a write, stage 4: a follower that lacks the entry is elected':
    '领导者在写入的第 4 阶段崩溃：缺少该条目的跟随者当选',
  'Leader crash during a write, stage 4: a follower that lacks the entry is elected (no sessions)':
    '领导者在写入的第 4 阶段崩溃：缺少该条目的跟随者当选（无会话）',
  'Leader crash during a write, stage 5: committed, but the followers do not know yet':
    '领导者在写入的第 5 阶段崩溃：已提交，但跟随者还不知道',
  'Leader crash during a write, stage 5: committed, but the followers do not know yet (no sessions)':
    '领导者在写入的第 5 阶段崩溃：已提交，但跟随者还不知道（无会话）',
  'Leader crash during a write, stage 6: committed everywhere, but the response is lost':
    '领导者在写入的第 6 阶段崩溃：各处均已提交，但响应丢失',
  'Leader crash during a write, stage 6: committed everywhere, but the response is lost (no sessions)':
    '领导者在写入的第 6 阶段崩溃：各处均已提交，但响应丢失（无会话）',
  'Leader crash during a write, stage 7: a partition with two leaders':
    '领导者在写入的第 7 阶段崩溃：分区中出现两个领导者',
  'Leader crash during a write, stage 7: a partition with two leaders (no sessions)':
    '领导者在写入的第 7 阶段崩溃：分区中出现两个领导者（无会话）',
  'Leader crash during writes: retries take effect exactly once':
    '领导者在写入期间崩溃：重试恰好生效一次',
  'Leader election outcome 1: the candidate wins a majority': '选举结果一：候选人赢得多数票',
  'Leader election outcome 2: another server wins, and the candidate steps down':
    '选举结果二：另一台服务器胜出，候选人退为跟随者',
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
  'Leadership transfer without waiting for an election timeout': '领导权转移无需等待选举超时',
  'Learners replicate the log but do not count toward a quorum': '学习者复制日志，但不计入多数派',
  'Lease read bug: the lease has no margin for clock drift':
    '租约读的缺陷：租约没有为时钟漂移留出余量',
  'Lease reads are stale when clock drift exceeds the configured bound':
    '时钟漂移超过设定上限时，租约读返回旧值',
  'Lease reads stay fresh when the drift bound covers a clock at half speed':
    '漂移上限涵盖半速时钟时，租约读始终返回最新值',
  'Lease reads stay fresh while clock drift is within the configured bound':
    '时钟漂移在设定上限内时，租约读始终返回最新值',
  'Linearizability: a read sees every write that completed before it began':
    '线性一致性：读取能看到在它开始前完成的所有写入',
  'Linearizability: concurrent operations take effect in one global order':
    '线性一致性：并发操作按同一个全局顺序生效',
  'Linearizability: real-time order also applies across keys': '线性一致性：实时顺序跨键同样成立',
  'Livelock: contenders rejoin the queue on every watch event':
    '活锁：每收到一个监听事件，竞争者就重新排队',
  'Livelock: five clients that retry without jitter never acquire the lock':
    '活锁：五个客户端重试时不加随机抖动，始终拿不到锁',
  'Liveness bug: a leader that waits for all replicas stalls when one stays down':
    '活性缺陷：等待全部副本的领导者在一台持续宕机时停滞',
  'Load shedding drops recommendations to protect the cart': '服务降级舍弃推荐功能，保住购物车',
  'Lock benchmark workload: 50 clients, 10 locks, no faults':
    '锁的基准测试负载：50 个客户端、10 把锁、无故障',
  'Lock downgrades under random faults of all kinds': '各类随机故障下的锁降级',
  'Log Matching: logs with the same index and term are identical up to that entry':
    '日志匹配：某个条目的索引和任期相同，则此前的日志完全相同',
  'Log replication: lagging followers converge on the log of the leader':
    '日志复制：落后的跟随者最终与领导者的日志一致',
  'Lost wakeup: a waiter does not recheck after its predecessor is gone':
    '唤醒丢失：前驱消失后，等待者没有重新检查',
  'Lost wakeup: a waiter does not retry after it subscribes': '唤醒丢失：等待者订阅后没有再试一次',
  'Majority failure: three of five servers down for 3 s stop the cluster, but no write is lost':
    '多数派故障：五台服务器中三台宕机 3 s，集群停止服务，但写入不丢失',
  'Membership change: a server joins as a learner and is promoted to voter':
    '成员变更：服务器以学习者身份加入，再升为投票成员',
  'Membership change: the cluster keeps serving after a follower and then the leader are removed':
    '成员变更：先后移除一个跟随者和领导者，集群持续服务',
  'Membership changes with joint consensus under random faults': '随机故障下基于联合共识的成员变更',
  'Messages between A, the broker and B are all duplicated, and B credits only once':
    'A、消息队列和 B 之间的消息全部重复，B 仍只入账一次',
  'Minimal violation of acknowledged-kept: ABD without fsync':
    '违反“已确认的写入不丢失”的最小示例：不刷盘的 ABD',
  'Minimal violation of acknowledged-kept: asynchronous; an isolated primary keeps serving':
    '违反“已确认的写入不丢失”的最小示例：异步复制，被隔离的主库继续服务',
  'Minimal violation of acknowledged-kept: asynchronous; each client reads from one replica':
    '违反“已确认的写入不丢失”的最小示例：异步复制，每个客户端固定读一个副本',
  'Minimal violation of acknowledged-kept: asynchronous; reads carry a session token':
    '违反“已确认的写入不丢失”的最小示例：异步复制，读取携带会话令牌',
  'Minimal violation of acknowledged-kept: asynchronous; reads from any replica':
    '违反“已确认的写入不丢失”的最小示例：异步复制，从任意副本读取',
  'Minimal violation of acknowledged-kept: asynchronous; reads from the primary for 200 ms after a write':
    '违反“已确认的写入不丢失”的最小示例：异步复制，写入后 200 ms 内读主库',
  'Minimal violation of acknowledged-kept: one server without fsync':
    '违反“已确认的写入不丢失”的最小示例：不刷盘的单台服务器',
  'Minimal violation of acknowledged-kept: primary with asynchronous replicas':
    '违反“已确认的写入不丢失”的最小示例：主库加异步从库',
  'Minimal violation of acknowledged-kept: semi-synchronous; falls back to asynchronous after 200 ms':
    '违反“已确认的写入不丢失”的最小示例：半同步复制，200 ms 后退化为异步',
  'Minimal violation of linearizable: N = 3, R = W = 1, hinted handoff and anti-entropy':
    '违反“线性一致性”的最小示例：N = 3，R = W = 1，带提示移交和反熵',
  'Minimal violation of linearizable: Raft, the leader reads locally':
    '违反“线性一致性”的最小示例：Raft，领导者在本地读取',
  'Minimal violation of linearizable: asynchronous; reads carry a session token':
    '违反“线性一致性”的最小示例：异步复制，读取携带会话令牌',
  'Minimal violation of linearizable: majority writes; reads carry a session token (ZooKeeper)':
    '违反“线性一致性”的最小示例：多数派写入，读取携带会话令牌（ZooKeeper）',
  'Minimal violation of linearizable: three regions with causal delivery':
    '违反“线性一致性”的最小示例：三个地域，按因果顺序投递',
  'Minimal violation of linearizable: three regions, last writer wins':
    '违反“线性一致性”的最小示例：三个地域，最后写入者胜',
  'Minimal violation of monotonic-reads: ABD without fsync': '违反“单调读”的最小示例：不刷盘的 ABD',
  'Minimal violation of monotonic-reads: N = 3, R = W = 1, hinted handoff and anti-entropy':
    '违反“单调读”的最小示例：N = 3，R = W = 1，带提示移交和反熵',
  'Minimal violation of monotonic-reads: R + W > N, versions read from a quorum':
    '违反“单调读”的最小示例：R + W > N，版本号从法定数量的副本读取',
  'Minimal violation of monotonic-reads: Raft, the leader reads locally':
    '违反“单调读”的最小示例：Raft，领导者在本地读取',
  'Minimal violation of monotonic-reads: an in-process cache in each of two services':
    '违反“单调读”的最小示例：两个服务各有进程内缓存',
  'Minimal violation of monotonic-reads: asynchronous; an isolated primary keeps serving':
    '违反“单调读”的最小示例：异步复制，被隔离的主库继续服务',
  'Minimal violation of monotonic-reads: asynchronous; each client reads from one replica':
    '违反“单调读”的最小示例：异步复制，每个客户端固定读一个副本',
  'Minimal violation of monotonic-reads: asynchronous; reads from any replica':
    '违反“单调读”的最小示例：异步复制，从任意副本读取',
  'Minimal violation of monotonic-reads: asynchronous; reads from the primary for 200 ms after a write':
    '违反“单调读”的最小示例：异步复制，写入后 200 ms 内读主库',
  'Minimal violation of monotonic-reads: cache updated after each write':
    '违反“单调读”的最小示例：每次写入后更新缓存',
  'Minimal violation of monotonic-reads: cache-aside, invalidated after each write':
    '违反“单调读”的最小示例：旁路缓存，每次写入后删除缓存',
  'Minimal violation of monotonic-reads: one server without fsync':
    '违反“单调读”的最小示例：不刷盘的单台服务器',
  'Minimal violation of monotonic-reads: primary with asynchronous replicas':
    '违反“单调读”的最小示例：主库加异步从库',
  'Minimal violation of monotonic-reads: semi-synchronous; falls back to asynchronous after 200 ms':
    '违反“单调读”的最小示例：半同步复制，200 ms 后退化为异步',
  'Minimal violation of monotonic-reads: semi-synchronous; visible before a replica acknowledges':
    '违反“单调读”的最小示例：半同步复制，副本确认前即可见',
  'Minimal violation of monotonic-reads: sloppy quorum': '违反“单调读”的最小示例：宽松的法定人数',
  'Minimal violation of monotonic-reads: three regions with full-state gossip':
    '违反“单调读”的最小示例：三个地域，互相传播全量状态',
  'Minimal violation of monotonic-reads: three regions, last writer wins':
    '违反“单调读”的最小示例：三个地域，最后写入者胜',
  'Minimal violation of monotonic-reads: write-behind cache':
    '违反“单调读”的最小示例：异步回写缓存',
  'Minimal violation of monotonic-reads: writes to all replicas; reads from any':
    '违反“单调读”的最小示例：写入全部副本，从任意副本读取',
  'Minimal violation of pram: R + W > N, versions from skewed clocks':
    '违反“PRAM 一致性”的最小示例：R + W > N，版本号来自有偏差的时钟',
  'Minimal violation of pram: cache-aside with leases':
    '违反“PRAM 一致性”的最小示例：带租约的旁路缓存',
  'Minimal violation of pram: semi-synchronous; visible before a replica acknowledges':
    '违反“PRAM 一致性”的最小示例：半同步复制，副本确认前即可见',
  'Minimal violation of pram: three regions with causal delivery':
    '违反“PRAM 一致性”的最小示例：三个地域，按因果顺序投递',
  'Minimal violation of promises-kept: write-behind cache':
    '违反“信守承诺”的最小示例：异步回写缓存',
  'Minimal violation of read-your-writes: ABD without fsync':
    '违反“读己之写”的最小示例：不刷盘的 ABD',
  'Minimal violation of read-your-writes: N = 3, R = W = 1, hinted handoff and anti-entropy':
    '违反“读己之写”的最小示例：N = 3，R = W = 1，带提示移交和反熵',
  'Minimal violation of read-your-writes: Raft, the leader reads locally':
    '违反“读己之写”的最小示例：Raft，领导者在本地读取',
  'Minimal violation of read-your-writes: an in-process cache in each of two services':
    '违反“读己之写”的最小示例：两个服务各有进程内缓存',
  'Minimal violation of read-your-writes: asynchronous; an isolated primary keeps serving':
    '违反“读己之写”的最小示例：异步复制，被隔离的主库继续服务',
  'Minimal violation of read-your-writes: asynchronous; each client reads from one replica':
    '违反“读己之写”的最小示例：异步复制，每个客户端固定读一个副本',
  'Minimal violation of read-your-writes: asynchronous; reads from any replica':
    '违反“读己之写”的最小示例：异步复制，从任意副本读取',
  'Minimal violation of read-your-writes: asynchronous; reads from the primary for 200 ms after a write':
    '违反“读己之写”的最小示例：异步复制，写入后 200 ms 内读主库',
  'Minimal violation of read-your-writes: cache updated after each write':
    '违反“读己之写”的最小示例：每次写入后更新缓存',
  'Minimal violation of read-your-writes: cache-aside, invalidated after each write':
    '违反“读己之写”的最小示例：旁路缓存，每次写入后删除缓存',
  'Minimal violation of read-your-writes: one server without fsync':
    '违反“读己之写”的最小示例：不刷盘的单台服务器',
  'Minimal violation of read-your-writes: primary with asynchronous replicas':
    '违反“读己之写”的最小示例：主库加异步从库',
  'Minimal violation of read-your-writes: semi-synchronous; falls back to asynchronous after 200 ms':
    '违反“读己之写”的最小示例：半同步复制，200 ms 后退化为异步',
  'Minimal violation of read-your-writes: sloppy quorum':
    '违反“读己之写”的最小示例：宽松的法定人数',
  'Minimal violation of read-your-writes: three regions with full-state gossip':
    '违反“读己之写”的最小示例：三个地域，互相传播全量状态',
  'Minimal violation of read-your-writes: three regions, last writer wins':
    '违反“读己之写”的最小示例：三个地域，最后写入者胜',
  'Minimal violation of read-your-writes: write-behind cache':
    '违反“读己之写”的最小示例：异步回写缓存',
  'Minimal violation of read-your-writes: writes through a queue; reads from the database':
    '违反“读己之写”的最小示例：经队列写入，从数据库读取',
  'Minimal violation of sequential: asynchronous; reads carry a session token':
    '违反“顺序一致性”的最小示例：异步复制，读取携带会话令牌',
  'Minimal violation of sequential: three regions with causal delivery':
    '违反“顺序一致性”的最小示例：三个地域，按因果顺序投递',
  'Minimal violation of sequential: three regions with full-state gossip':
    '违反“顺序一致性”的最小示例：三个地域，互相传播全量状态',
  'Minimal violation of sequential: three regions, last writer wins':
    '违反“顺序一致性”的最小示例：三个地域，最后写入者胜',
  'Minimal violation of weak-causal: R + W > N, versions from skewed clocks':
    '违反“弱因果一致性”的最小示例：R + W > N，版本号来自有偏差的时钟',
  'Minimal violation of weak-causal: R + W > N, versions read from a quorum':
    '违反“弱因果一致性”的最小示例：R + W > N，版本号从法定数量的副本读取',
  'Minimal violation of weak-causal: asynchronous; reads from the primary for 200 ms after a write':
    '违反“弱因果一致性”的最小示例：异步复制，写入后 200 ms 内读主库',
  'Minimal violation of weak-causal: cache-aside with leases':
    '违反“弱因果一致性”的最小示例：带租约的旁路缓存',
  'Minimal violation of weak-causal: semi-synchronous; visible before a replica acknowledges':
    '违反“弱因果一致性”的最小示例：半同步复制，副本确认前即可见',
  'Minimal violation of weak-causal: writes to all replicas; reads from any':
    '违反“弱因果一致性”的最小示例：写入全部副本，从任意副本读取',
  'Minority failure: the cluster stays available with two of five servers down':
    '少数派故障：五台服务器中两台宕机，集群仍然可用',
  'Multi-Paxos agreement: at most one value is chosen per slot':
    'Multi-Paxos 的共识性：每个槽位最多选定一个值',
  'Multi-Paxos bug: an unfilled gap in the log blocks the state machine':
    'Multi-Paxos 的缺陷：未填补的日志空洞阻塞了状态机',
  'Multi-Paxos livelock: dueling proposers without backoff preempt each other forever':
    'Multi-Paxos 活锁：不退避的提议者无休止地互相抢占',
  'Multi-Paxos liveness: a healthy majority makes progress during faults':
    'Multi-Paxos 的活性：故障期间，健康的多数派仍能推进',
  'Multi-Paxos liveness: only a majority is healed, and it must serve all clients':
    'Multi-Paxos 的活性：只修复多数派，它也必须服务所有客户端',
  'Multi-Paxos stale read: a deposed leader serves reads from local state':
    'Multi-Paxos 过期读：已被取代的领导者用本地状态响应读请求',
  'Multi-Paxos termination: every client is served after the faults are healed':
    'Multi-Paxos 的可终止性：故障修复后，每个客户端都得到服务',
  'Multi-Paxos validity: only client commands and no-ops are chosen':
    'Multi-Paxos 的合法性：只有客户端命令和空操作会被选定',
  'Multi-Paxos with five servers and five clients under random faults':
    '随机故障下五台服务器、五个客户端的 Multi-Paxos',
  'Multi-Paxos write cost: 4 messages and 21 ms': 'Multi-Paxos 的写入开销：4 条消息，21 ms',
  'Multi-Paxos: a deposed leader does not serve stale reads':
    'Multi-Paxos：已被取代的领导者不会返回旧值',
  'Multi-Paxos: a new leader completes a partially accepted value':
    'Multi-Paxos：新领导者把只被部分接受的值推进到选定',
  'Multi-Paxos: a new leader fills a gap in the log with a no-op':
    'Multi-Paxos：新领导者用空操作填补日志空洞',
  'Multi-Paxos: a value accepted by only a minority may be discarded':
    'Multi-Paxos：只被少数派接受的值可能被丢弃',
  'Multi-Paxos: randomized timeouts resolve dueling proposers':
    'Multi-Paxos：随机化的超时化解提议者之间的争抢',
  'Multi-region CRDT counter: all 100 concurrent increments are kept':
    '多地域 CRDT 计数器：100 次并发递增全部保留',
  'Multi-region CRDT counters under random faults': '随机故障下的多地域 CRDT 计数器',
  'Multi-region failover: clients switch to another region during an outage':
    '异地故障转移：一个地域故障时，客户端切换到其他地域',
  'Multi-region last-writer-wins loses concurrent updates':
    '多地域采用“最后写入者胜”会丢失并发更新',
  'Multi-region with home regions: each key is written in only one region':
    '按归属地划分的异地多活：每个键只在一个地域写入',
  'Negative caching stops cache penetration': '空值缓存阻止缓存穿透',
  'Network partition: the leader is isolated, and the majority elects a new one':
    '网络分区：领导者被隔离，多数派选出新领导者',
  'Nondeterminism bug: the state machine reads the local clock': '非确定性缺陷：状态机读取本地时钟',
  'One Raft election with a write and a read': '一次 Raft 选举，外加一写一读',
  'One contended ZooKeeper lock changes hands about 100 times per second':
    '一把被争抢的 ZooKeeper 锁每秒约易手 100 次',
  'One handover of a RedLock': 'RedLock 锁的一次交接',
  'One handover of a ZooKeeper lock': 'ZooKeeper 锁的一次交接',
  'One hung receiver does not delay the other two': '一个卡死的接收方不会拖累另外两个',
  'One transaction of two-phase commit': '两阶段提交的一个事务',
  'One transfer with Try-Confirm-Cancel': 'Try-Confirm-Cancel 的一笔转账',
  'One-way partition: the leader can receive but not send': '单向分区：领导者只能收不能发',
  'Online resharding under random faults loses no keys': '随机故障下的在线重新分片不丢失任何键',
  'Out-of-order notifications: paid arrives after refunded, and B ignores it':
    '通知乱序：“已支付”晚于“已退款”到达，B 将其忽略',
  'Outlier ejection removes a failing server from the load balancer':
    '异常实例摘除把故障服务器移出负载均衡',
  'Overselling: two regions each sell the last ticket from their own replica':
    '超卖：两个地域各自从本地副本卖出了最后一张票',
  'PACELC: without a partition, consistency costs latency':
    'PACELC：没有分区时，一致性以延迟为代价',
  'PACELC: without a partition, low latency costs consistency':
    'PACELC：没有分区时，低延迟以一致性为代价',
  'Partial partition bug: a leader without a quorum suppresses elections':
    '部分分区的缺陷：失去多数派的领导者压制了选举',
  'Partial partition: CheckQuorum replaces a leader that has lost its quorum':
    '部分分区：CheckQuorum 换掉失去多数派的领导者',
  'Paxos Commit in a network partition: the majority side decides, and all agree':
    '网络分区中的 Paxos 提交：多数派一侧作出决定，各方结果一致',
  'Paxos Commit with F = 0 blocks like two-phase commit':
    'F = 0 的 Paxos 提交会像两阶段提交一样阻塞',
  'Paxos Commit with F = 2: two of five members crash, and the transaction still completes':
    'F = 2 的 Paxos 提交：五个成员中两个崩溃，事务仍能完成',
  'Paxos Commit with the default configuration and default faults':
    '默认配置和默认故障下的 Paxos 提交',
  'Paxos Commit with three acceptors under random faults': '随机故障下有三个接受者的 Paxos 提交',
  'Paxos Commit: the leader crashes after all votes, and another member commits':
    'Paxos 提交：领导者在投票结束后崩溃，由另一个成员完成提交',
  'Peak load above 100 requests per second raises the error level':
    '峰值负载超过每秒 100 个请求时升至错误级别',
  'Percolator bug: a delayed prewrite locks the primary of a rolled-back transaction':
    'Percolator 的缺陷：延迟的预写锁住了已回滚事务的主行',
  'Percolator lock cleanup: a client crashes between prewrite and commit':
    'Percolator 清理锁：客户端在预写与提交之间崩溃',
  'Percolator roll-forward: a client crashes after committing only its primary row':
    'Percolator 前滚：客户端只提交了主行就崩溃',
  'Percolator snapshot isolation: every audit balances, unlike with TCC':
    'Percolator 的快照隔离：与 TCC 不同，每次对账都能对平',
  'Percolator timestamp oracle: repeated power losses never cause a duplicate timestamp':
    'Percolator 授时服务：反复断电也不会产生重复的时间戳',
  'Percolator transactions under random faults': '随机故障下的 Percolator 事务',
  'Percolator with the default configuration and default faults':
    '默认配置和默认故障下的 Percolator',
  'Percolator: a rollback record rejects a delayed prewrite':
    'Percolator：回滚记录拒绝了延迟的预写',
  'Power loss of a majority: every acknowledged write survives': '多数派断电：已确认的写入全部保留',
  'Pre-vote deadlock bug: two servers reject each other forever':
    '预投票死锁缺陷：两台服务器永远互相拒绝',
  'Pre-vote keeps a removed server from disrupting the cluster':
    '预投票防止已被移除的服务器干扰集群',
  'Pre-vote: a rejection carries the higher term, which avoids an election deadlock':
    '预投票：拒绝消息带上更高的任期，避免选举死锁',
  'Pre-vote: a rejoining server does not disrupt the leader':
    '预投票：重新加入的服务器不会干扰领导者',
  'Primary-backup replication with majority writes under random faults':
    '随机故障下多数派写入的主从复制',
  'Queue, persistence, retry and idempotence: B credits 30 once despite three crashes':
    '队列、持久化、重试与幂等：历经三次崩溃，B 只入账一次 30',
  'Quorum loss: with three of five servers down, neither a write nor a read succeeds':
    '失去多数派：五台服务器中三台宕机，读写都无法成功',
  'Raft liveness: a healthy majority makes progress during faults':
    'Raft 的活性：故障期间，健康的多数派仍能推进',
  'Raft liveness: only a majority is healed, and it must serve all clients':
    'Raft 的活性：只修复多数派，它也必须服务所有客户端',
  'Raft with five servers and five clients under random faults':
    '随机故障下五台服务器、五个客户端的 Raft',
  'Raft with the default configuration and default faults': '默认配置和默认故障下的 Raft',
  'Raft write cost: 4 messages and 21 ms, the same as Multi-Paxos':
    'Raft 的写入开销：4 条消息，21 ms，与 Multi-Paxos 相同',
  'Random faults between the clients and the cluster, with fencing':
    '客户端与集群之间的随机故障，使用 fencing token',
  'Random faults between the clients and the ensemble, with fencing':
    '客户端与 ZooKeeper 集群之间的随机故障，使用 fencing token',
  'Random faults of all kinds on links that reorder and duplicate messages':
    '链路会乱序和重复投递时的各类随机故障',
  'Random faults of all kinds, with a lock-delay': '各类随机故障，启用锁延迟',
  'Random faults of all kinds, with fencing': '各类随机故障，使用 fencing token',
  'Random faults without pauses or clock jumps, with prompt lease expiry':
    '不含暂停和时钟跳变的随机故障，租约按时过期',
  'Randomized election timeouts avoid repeated split votes, so a crashed leader is replaced':
    '随机化的选举超时避免反复平票，崩溃的领导者得以被取代',
  'Read/write splitting violates read-your-writes': '读写分离违反读己之写',
  'Read/write splitting with 2 replicas serves about 170 reads per second':
    '带 2 个从库的读写分离每秒处理约 170 次读取',
  'Read/write splitting with session tokens: read-your-writes and monotonic reads':
    '带会话令牌的读写分离：保证读己之写和单调读',
  'Read/write splitting: reading from the primary after a write violates monotonic reads':
    '读写分离：写入后改读主库会违反单调读',
  'ReadIndex prevents stale reads from a deposed leader':
    'ReadIndex 防止从已被取代的领导者读到旧值',
  'Readers needlessly wait for each other': '读者之间无谓地互相等待',
  'Rebalancing reassigns the queues of a paused consumer': '再均衡重新分配了暂停的消费者的队列',
  'Reconciliation repairs a failed notification': '对账补救了失败的通知',
  'Recovery after faults: one leader, identical logs and a stable term':
    '故障后恢复：一个领导者、相同的日志和稳定的任期',
  'Recreating the parent znode resets the sequence numbers, but not the czxid':
    '重建父节点会重置序号，但不会重置 czxid',
  'RedLock asks five nodes in parallel and has a majority after 10 ms':
    'RedLock 并行请求五个节点，10 ms 后获得多数票',
  'RedLock asks five nodes one after another and has a majority after 30 ms':
    'RedLock 逐个请求五个节点，30 ms 后获得多数票',
  'RedLock contenders wait for a Pub/Sub notification instead of polling':
    'RedLock 的竞争者等待发布订阅通知，不再轮询',
  'RedLock is unavailable but safe with three of five nodes down':
    '五个节点中三个宕机时，RedLock 不可用但仍然安全',
  'RedLock on three saturated servers grants about 370 locks per second':
    '三台满载服务器上的 RedLock 每秒约加锁 370 次',
  'RedLock stays available with two of five nodes down': '五个节点中两个宕机时，RedLock 仍然可用',
  'RedLock under random faults without client pauses or clock jumps, with belief checks':
    '随机故障下的 RedLock，不含客户端暂停和时钟跳变，并检查持锁认知',
  'RedLock with Pub/Sub notifications under random faults, without clock faults or data loss':
    '随机故障下带发布订阅通知的 RedLock，不含时钟故障和数据丢失',
  'RedLock with fencing under random faults, without clock faults or data loss':
    '随机故障下带 fencing token 的 RedLock，不含时钟故障和数据丢失',
  'RedLock with lock extension under random faults, without clock faults or data loss':
    '随机故障下带续期的 RedLock，不含时钟故障和数据丢失',
  'RedLock with sequential requests under random faults': '随机故障下逐个请求节点的 RedLock',
  'RedLock with the default configuration and default faults': '默认配置和默认故障下的 RedLock',
  'Redis Sentinel failover loses an acknowledged write': 'Redis 哨兵的故障转移丢失了已确认的写入',
  'Redis evicts a held lock under memory pressure': '内存紧张时，Redis 淘汰了仍被持有的锁',
  'Redis failover with asynchronous replication grants a lock twice':
    '异步复制的 Redis 主从切换把同一把锁授予两次',
  'Redis with default persistence loses a lock in a crash':
    '采用默认持久化配置的 Redis 在崩溃时丢锁',
  'Region failover overloads the remaining regions': '异地故障转移使剩余的地域过载',
  'Region failover succeeds with enough spare capacity': '备用容量充足时，异地故障转移成功',
  'Region loss with asynchronous replication loses acknowledged writes':
    '异步复制时，失去一个地域会丢失已确认的写入',
  'Region loss with synchronous replication loses no data': '同步复制时，失去一个地域不会丢数据',
  'Releasing an expired lock does not affect the new holder': '释放已过期的锁不影响新的持有者',
  'Releasing only on nodes that responded leaves an orphaned key':
    '只在有响应的节点上释放，会留下残留的键',
  'Reliable messaging with the default configuration and default faults':
    '默认配置和默认故障下的可靠消息',
  'Replicas do not scale writes: the primary still accepts 100 per second':
    '从库无法扩展写入：主库仍然每秒只接受 100 次',
  'Replicated state machine: all replicas have the same state at every index':
    '复制状态机：所有副本在每个索引上的状态都相同',
  'Replicated state machine: the same log gives the same state if no command reads a clock':
    '复制状态机：只要命令不读时钟，相同的日志就得到相同的状态',
  'Replication lag: an asynchronous replica returns a stale read': '复制延迟：异步从库返回旧值',
  'Replication lag: measuring the inconsistency window': '复制延迟：测量不一致窗口',
  'Request coalescing (single-flight) prevents a cache stampede': '合并并发请求可防止缓存击穿',
  'Requiring more than a majority rejects 2 votes with one of three nodes down':
    '门槛高于多数派：三个节点中一个宕机时，2 票也无法加锁',
  'Resharding by modulo moves three quarters of the keys': '按取模重新分片要迁移四分之三的键',
  'Resharding with consistent hashing moves a quarter of the keys':
    '按一致性哈希重新分片只迁移四分之一的键',
  'Retries reach a receiver after a short outage': '接收方短暂停机后，重试送达了通知',
  'Retry jitter resolves a five-way split vote': '重试的随机抖动化解了五方平票',
  'Retry storm: a metastable failure outlasts the overload that caused it':
    '重试风暴：过载已经结束，它引发的亚稳态故障仍在持续',
  'Retry without idempotence: B credits a redelivered message twice':
    '只重试而不幂等：B 对重复投递的消息入账两次',
  'Retrying a create after a lost response leaves an orphaned znode':
    '响应丢失后重试创建，留下残留的 znode',
  'Revocation and downgrades on links that reorder and duplicate messages':
    '链路会乱序和重复投递时的锁撤销与降级',
  'Role transitions: every change between follower, candidate and leader, with its cause':
    '角色转换：跟随者、候选人和领导者之间的每种转换及其原因',
  'Saga compensation: an out-of-stock order is refunded after a dirty read':
    'Saga 补偿：缺货的订单在一次脏读之后得到退款',
  'Saga recovery: the coordinator crashes between two steps and resumes':
    'Saga 恢复：协调者在两步之间崩溃，随后继续执行',
  'Saga retries: a long service outage raises an alert, and the saga then completes':
    'Saga 重试：服务长时间停机触发告警，Saga 随后完成',
  'Saga timeout: a branch commits after its rollback, and the money is lost':
    'Saga 超时：分支在回滚之后提交，造成资金丢失',
  'Saga timeout: a fence row rejects the branch that arrives after its rollback':
    'Saga 超时：防悬挂记录拒绝了晚于回滚到达的分支',
  'Saga with the default configuration and default faults': '默认配置和默认故障下的 Saga',
  'Saga without isolation: each step of an order is visible immediately':
    'Saga 没有隔离性：订单的每一步都立即可见',
  'Saga: a delayed action is retried, not compensated': 'Saga：延迟的操作会被重试，而不是补偿',
  'Sagas under random faults': '随机故障下的 Saga',
  'Seata AT mode (undo logs and global locks) under random faults':
    '随机故障下的 Seata AT 模式（回滚日志和全局锁）',
  'Seata AT mode with global locks: every rollback finds its row unchanged':
    '带全局锁的 Seata AT 模式：每次回滚时，数据行都未被改动',
  'Seata AT mode without global locks: a dirty write makes rollback impossible':
    '不带全局锁的 Seata AT 模式：脏写导致无法回滚',
  'Separate services with a database each serve 210 requests per second':
    '各有独立数据库的多个服务每秒处理 210 个请求',
  'Sequential consistency without linearizability: one order, but reads may lag':
    '顺序一致但非线性一致：顺序唯一，但读取可能滞后',
  'Sequential consistency: a lagging observer sees stale values, but in order':
    '顺序一致性：滞后的观察者看到的是旧值，但顺序不乱',
  'Servers with a monotonic clock survive a clock jump': '使用单调时钟的服务器不受时钟跳变影响',
  'Sharding over 4 databases serves 280 reads and writes per second':
    '分成 4 个库后，每秒处理 280 次读写',
  'Short acquire timeouts under random faults of all kinds': '各类随机故障下很短的加锁超时',
  'Slow log backtracking: nextIndex decreases by one per rejection':
    '缓慢的日志回退：每被拒绝一次，nextIndex 减一',
  'Split brain bug: a vote lost in a power failure elects two leaders':
    '脑裂缺陷：断电丢失投票记录，选出两个领导者',
  'Split brain: a double vote elects two leaders in one term, and a write is lost':
    '脑裂：重复投票在同一任期选出两个领导者，一次写入丢失',
  'Split brain: a quorum of half the servers elects two leaders in one term':
    '脑裂：只需半数即可当选，同一任期选出两个领导者',
  'Split brain: both sides of a partition grant the lock': '脑裂：分区两侧都授予了锁',
  'Split vote in a four-node cluster, resolved in a later term':
    '四节点集群出现平票，在之后的任期选出领导者',
  'Split vote livelock: with identical election timeouts, a crashed leader is never replaced':
    '平票活锁：选举超时相同时，崩溃的领导者始终无人接替',
  'Splitting an indexed table saves one page, so a query reads 3':
    '拆分带索引的表只省下一页，一次查询读取 3 页',
  'Stale read from a partitioned follower': '从被分区隔离的跟随者读到旧值',
  'Stale read: a deposed Raft leader returns an overwritten value':
    '过期读：已被取代的 Raft 领导者返回被覆盖的值',
  'Stale read: a deposed leader serves reads from local state':
    '过期读：已被取代的领导者用本地状态响应读请求',
  'Star network: a hub with an up-to-date log becomes leader':
    '星形网络：日志最新的中心节点成为领导者',
  'Sticky sessions: replacing a web server logs out 1 of 3 users':
    '粘性会话：替换一台 Web 服务器使 3 个用户中的 1 个掉线',
  'Strong consistency: every read after a write returns the new value':
    '强一致性：写入之后的每次读取都返回新值',
  'Synchronous flush: a half message survives a broker power loss and reaches B':
    '同步刷盘：消息队列断电后半消息仍在，并送达 B',
  'Synchronous replication recovers an unflushed message after a power loss':
    '同步复制在断电后找回了尚未刷盘的消息',
  'Synchronous replication to a majority: one failed replica causes no outage':
    '同步复制到多数派：一个副本故障不会中断服务',
  'Synchronous replication to all replicas: one failed replica blocks all writes':
    '同步复制到全部副本：一个副本故障就阻塞所有写入',
  'Synchronous replication: the broker rejects new transfers while its replica is down':
    '同步复制：副本宕机期间，消息队列拒绝新的转账',
  'TCC (Try-Confirm-Cancel) under random faults': '随机故障下的 TCC（Try-Confirm-Cancel）',
  'TCC (Try-Confirm-Cancel): Try reserves 30, and Confirm completes the transfer':
    'TCC：Try 预留 30，Confirm 完成转账',
  'TCC bug: a Try that arrives after its Cancel leaks a reservation':
    'TCC 缺陷：晚于 Cancel 到达的 Try 造成预留悬挂',
  'TCC bug: cancelling only successful branches leaks a reservation':
    'TCC 的缺陷：只取消成功的分支会漏掉一笔预留',
  'TCC empty rollback: the Try is lost, and its Cancel succeeds without effect':
    'TCC 空回滚：Try 丢失，对应的 Cancel 成功返回但不做任何改动',
  'TCC idempotence: duplicate Confirm calls move the money only once':
    'TCC 幂等：重复调用 Confirm，资金只转移一次',
  'TCC is atomic but not isolated: about 85 audits in 5 s see a wrong total':
    'TCC 有原子性但没有隔离性：5 s 内约 85 次对账总额错误',
  'TCC needs 3 application handlers, Try, Confirm and Cancel, for a commit and a rollback':
    'TCC 需要 Try、Confirm 和 Cancel 共 3 个业务处理函数来完成提交和回滚',
  'TCC race between the last Try response and the timeout: only one of them decides':
    'TCC 中最后一个 Try 的响应与超时竞争：只有一方能决定结果',
  'TCC recovery: the coordinator crashes after logging its decision':
    'TCC 恢复：协调者记下决定后崩溃',
  'TCC recovery: the coordinator crashes during the Try phase and then cancels':
    'TCC 恢复：协调者在 Try 阶段崩溃，随后取消事务',
  'TCC retries: a long service outage raises an alert, and Confirm is retried':
    'TCC 重试：服务长时间停机触发告警，Confirm 被不断重试',
  'TCC suspension: a Try that arrives after its Cancel is rejected':
    'TCC 悬挂：晚于 Cancel 到达的 Try 被拒绝',
  'TCC with database errors in 20% of local transactions': '20% 的本地事务遇到数据库错误时的 TCC',
  'TCC with the default configuration and default faults': '默认配置和默认故障下的 TCC',
  'TCC: a Try fails for insufficient funds, and all branches are cancelled':
    'TCC：一个 Try 因余额不足而失败，所有分支都被取消',
  'TCC: cancelling every registered branch releases a reservation whose response was lost':
    'TCC：取消所有已登记的分支，响应丢失的那笔预留也得以释放',
  'TTL jitter prevents a cache avalanche': 'TTL 随机抖动避免缓存雪崩',
  'TTL jitter prevents the avalanche that takes the system down':
    'TTL 随机抖动避免了会拖垮系统的雪崩',
  'Tail latency: a fan-out to ten servers waits for the slowest':
    '长尾延迟：向十台服务器扇出的请求要等最慢的一台',
  'The AppendEntries consistency check finds a conflict and repairs the log':
    'AppendEntries 一致性检查发现冲突并修复日志',
  'The correct majority rule: 2 votes acquire the lock with one of three nodes down':
    '正确的多数派规则：三个节点中一个宕机时，2 票即可加锁',
  'The create revision as a fencing token stops a paused holder':
    '以创建版本号作为 fencing token，拦住了暂停过的持有者',
  'The czxid as a fencing token stops a paused holder':
    '以 czxid 作为 fencing token，拦住了暂停过的持有者',
  'The database rejects a stale result from a notifier whose lease expired':
    '数据库拒绝租约已过期的通知服务写入的过时结果',
  'The drift margin covers clocks that run 1% fast': '漂移余量足以应对偏快 1% 的时钟',
  'The herd effect cuts the throughput of 150 contenders to 9 locks per second':
    '羊群效应使 150 个竞争者的吞吐量降到每秒加锁 9 次',
  'The leader commits a delayed create after the session has moved':
    '会话迁移后，领导者提交了延迟的创建请求',
  'The leader commits a duplicated write twice': '领导者把重复的写入提交了两次',
  'The leader crashes during the lock-delay': '领导者在锁延迟期间崩溃',
  'The leader expires a session without a transaction': '领导者不经事务就让会话过期',
  'The leader rejects a delayed create after the session has moved':
    '会话迁移后，领导者拒绝了延迟的创建请求',
  'The lock-delay protects against a holder with a slow clock': '锁延迟能防范时钟偏慢的持有者',
  'The notifier gives up and raises an alert after its last retry':
    '最后一次重试后，通知服务放弃并触发告警',
  'The path of a write: append, parallel AppendEntries, majority commit, apply, respond':
    '一次写入的过程：追加、并行发送 AppendEntries、多数派提交、应用、答复',
  'The queue keeps its order when the sequence counter overflows':
    '序号计数器溢出时，队列顺序保持不变',
  'The queue of a lock survives a leader crash': '领导者崩溃后，锁的队列保持不变',
  'The standard suite for Raft': 'Raft 的标准测试套件',
  'The standard suite for RedLock': 'RedLock 的标准测试套件',
  'The standard suite for TCC': 'TCC 的标准测试套件',
  'The standard suite for ZooKeeper locks': 'ZooKeeper 锁的标准测试套件',
  'The standard suite for a causally consistent store': '因果一致存储的标准测试套件',
  'The standard suite for a leaderless store': '无主存储的标准测试套件',
  'The standard suite for a sequentially consistent store': '顺序一致存储的标准测试套件',
  'The standard suite for two-phase commit (2PC)': '两阶段提交（2PC）的标准测试套件',
  'The transactional outbox pattern under random faults': '随机故障下的本地消息表模式',
  'The watchdog renews a new lock after the previous one was lost':
    '上一把锁丢失后，看门狗仍为新锁续期',
  'Three-phase commit (3PC) under random crashes, without partitions':
    '随机崩溃、没有分区时的三阶段提交（3PC）',
  'Three-phase commit (3PC) with the default configuration and default faults':
    '默认配置和默认故障下的三阶段提交（3PC）',
  'Thundering herd: one release wakes all 19 waiters': '羊群效应：一次释放唤醒全部 19 个等待者',
  'Ticket sales with deduplication: a retried sale is counted once':
    '带去重的售票：重试的一笔交易只计一次',
  'Ticket sales without deduplication: a retried sale is counted twice':
    '不带去重的售票：重试的一笔交易被计了两次',
  'TinyLFU eviction keeps the most frequently used keys': 'TinyLFU 淘汰策略保留最常用的键',
  'Transactional message: A commits, the broker releases the half message, and B credits 30':
    '事务消息：A 提交，消息队列放行半消息，B 入账 30',
  'Transactional messages (half messages) under random faults': '随机故障下的事务消息（半消息）',
  'Two clients recover from a 2-2 split vote': '两个客户端从 2 比 2 的平票中恢复',
  'Two leaders at the same time, in different terms': '同时存在两个领导者，但任期不同',
  'Two locks whose names share a prefix are independent': '名称前缀相同的两把锁互不影响',
  'Two notifiers claim a row before they call, so B is called only once':
    '两个通知服务先认领再调用，B 只被调用一次',
  'Two notifiers with a shared database and two receivers, under random faults':
    '随机故障下共用数据库的两个通知服务和两个接收方',
  'Two notifiers without row claims send duplicate calls': '两个通知服务不先认领，造成重复调用',
  'Two ordered consumers under random faults': '随机故障下的两个顺序消费者',
  'Two outbox relays and delivery receipts, under random faults':
    '随机故障下的两个投递器和送达回执',
  'Two outbox relays preserve order by claiming whole accounts':
    '两个投递器按整个账户认领消息，保持了顺序',
  'Two outbox relays with SKIP LOCKED reorder messages':
    '两个使用 SKIP LOCKED 的投递器打乱了消息顺序',
  'Two producer instances with a shared database, under random faults':
    '随机故障下共用数据库的两个生产者实例',
  'Two producers and two consumer groups, under random faults':
    '随机故障下的两个生产者和两个消费者组',
  'Two-phase commit (2PC) with presumed abort under random faults':
    '随机故障下推定回滚的两阶段提交（2PC）',
  'Two-phase commit (2PC) with presumed commit under random faults':
    '随机故障下推定提交的两阶段提交（2PC）',
  'Two-phase commit (2PC) with presumed nothing under random faults':
    '随机故障下不作推定的两阶段提交（2PC）',
  'Two-phase commit (2PC) with the default configuration and default faults':
    '默认配置和默认故障下的两阶段提交（2PC）',
  'Two-phase commit places two orders on three participants':
    '两阶段提交在三个参与者上处理两笔订单',
  'Unbounded extensions let a stuck holder keep its lock for as long as it hangs':
    '不限次数的续期使卡死的持有者一直占着锁',
  'Votes are first come, first served': '选票先到先得',
  'Waiters miss the release notification after a Redis failover':
    'Redis 主从切换后，等待者错过释放通知',
  'Waiters that resubscribe every two seconds survive a failover':
    '每两秒重新订阅的等待者不受主从切换影响',
  "WeChat Pay's retry schedule recovers from a one-minute outage within five minutes":
    '按微信支付的重试间隔，一分钟的停机可在五分钟内恢复',
  'Weak consistency: reads from any replica can be stale and go back in time':
    '弱一致性：从任意副本读取，可能读到旧值，甚至越读越旧',
  'With 4 read replicas, the database serves about 280 reads per second':
    '有 4 个从库时，数据库每秒处理约 280 次读取',
  'With LRU eviction, about half of the lookups of a Zipf workload are hits':
    '采用 LRU 淘汰时，齐普夫分布的负载约有一半查询命中',
  'With a shared cache, 4 workers compute each of 20 intermediate results once':
    '共用缓存时，4 个工作进程对 20 个中间结果各只计算一次',
  'With an index, a query on the large table reads 4 pages': '有索引时，对大表的一次查询读取 4 页',
  'With appendfsync always, a lock survives a power loss':
    '配置 appendfsync always 后，断电不会丢锁',
  'With appendfsync everysec, a crash during a slow fsync loses a lock':
    '配置 appendfsync everysec 时，在缓慢的刷盘期间崩溃会丢锁',
  'With appendfsync everysec, a failed fsync loses more than one second of writes':
    '配置 appendfsync everysec 时，刷盘失败会丢失超过一秒的写入',
  'With appendfsync everysec, a lock survives a process crash':
    '配置 appendfsync everysec 时，进程崩溃不会丢锁',
  'With appendfsync everysec, a power loss loses a lock':
    '配置 appendfsync everysec 时，断电会丢锁',
  'With consistent hashing, losing one cache server moves only its keys':
    '采用一致性哈希时，失去一台缓存服务器只需迁移它自己的键',
  'With modulo sharding, losing one cache server remaps most keys':
    '采用取模分片时，失去一台缓存服务器会使大多数键重新映射',
  'With private caches, 4 workers compute 20 intermediate results 80 times':
    '各用私有缓存时，4 个工作进程为 20 个中间结果计算了 80 次',
  'With slower fsyncs, a contended ZooKeeper lock changes hands about 44 times per second':
    '刷盘较慢时，一把被争抢的 ZooKeeper 锁每秒约易手 44 次',
  'Without CheckQuorum, a stale leader stays leader for the whole partition':
    '没有 CheckQuorum，过期的领导者在整个分区期间都不退位',
  'Without a cache, every page costs 5 queries and 20 ms of rendering':
    '没有缓存时，每个页面需要 5 次查询和 20 ms 的渲染',
  'Without a cache, the database limits a read-heavy load to 100 requests per second':
    '没有缓存时，数据库把以读为主的负载限制在每秒 100 个请求',
  'Without a clock drift margin, the holder outlives its lock':
    '不为时钟漂移留余量，锁已过期，持有者却仍在操作',
  'Without degradation levels, a traffic peak hurts the cart as much as search':
    '没有分级降级时，流量高峰对购物车和搜索的影响一样大',
  'Without flow control, an overloaded database is fully busy and almost no request succeeds':
    '没有流量控制时，过载的数据库满负荷运转，却几乎没有请求成功',
  'Without load shedding, a flash sale hurts the cart as much as recommendations':
    '没有降级时，秒杀对购物车和推荐的影响一样大',
  'Without pre-vote, a rejoining server deposes the leader with its higher term':
    '没有预投票时，重新加入的服务器凭更高的任期赶走领导者',
  'Without protection, a hung dependency and then a traffic peak both hurt the cart':
    '没有保护时，卡死的依赖和随后的流量高峰都会影响购物车',
  'Wrong data triggers no automatic degradation, because every request succeeds':
    '错误数据不会触发自动降级，因为每个请求都成功了',
  'XA heuristic decision: an in-doubt participant rolls back while the others commit':
    'XA 启发式决定：一个未决的参与者自行回滚，其余参与者却提交了',
  'XA last resource commit: the coordinator crashes after delegating the decision':
    'XA 最后资源提交：协调者交出决定权后崩溃',
  'XA recovery scan: prepared branches of an active transaction are not orphans':
    'XA 恢复扫描：活跃事务中已准备的分支不是残留分支',
  'XA under lock contention: six clients on two accounts commit only about 230 transfers in 5 s':
    '有锁争用的 XA：六个客户端操作两个账户，5 s 内只提交约 230 笔转账',
  'XA without lock contention: six clients on forty accounts commit about 780 transfers in 5 s':
    '无锁争用的 XA：六个客户端操作四十个账户，5 s 内提交约 780 笔转账',
  'XA: two transaction managers share resource managers, and each recovers only its own branches':
    'XA：两个事务管理器共用资源管理器，各自只恢复自己的分支',
  'ZooKeeper lock with the default configuration and default faults':
    '默认配置和默认故障下的 ZooKeeper 锁',
  'ZooKeeper on the same three servers grants about 60 locks per second':
    '同样三台服务器上的 ZooKeeper 每秒约加锁 60 次',
  'etcd lock with fencing, retries and default faults':
    '默认故障下带 fencing token 和重试的 etcd 锁',
  'etcd on the same three servers grants about 75 locks per second':
    '同样三台服务器上的 etcd 每秒约加锁 75 次',
  'fsync failure: the leader exits instead of acknowledging writes':
    '刷盘失败：领导者直接退出，不确认写入',
  'lockAtLeastFor stops a scheduled job from running twice': 'lockAtLeastFor 防止定时任务执行两次',
};
