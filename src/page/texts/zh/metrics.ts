/** The names and meanings of the metrics that lessons show. */
export const METRICS: Readonly<Record<string, string>> = {
  alarms: '告警次数',
  availability: '可用性',
  'blocked-max': '最长阻塞时间',
  'cache-hits': '缓存命中率',
  'cache-tenants': '共用缓存的应用数',
  calls: '调用次数',
  checks: '回查次数',
  'committed-entries': '已提交条目数',
  computations: '计算次数',
  'concurrency-limit-decreases': '并发上限下调次数',
  'data-reads': '数据库读取次数',
  'expired entries that the caches still hold at the end of the run':
    '运行结束时仍留在缓存中的过期条目数',
  'expired-in-memory': '内存中的过期条目',
  'expired-on-lookup': '查找时发现的过期条目',
  'failure-latency-p90': '失败延迟 P90',
  'failures-survived': '容忍的故障数',
  'forced-writes': '强制刷盘次数',
  grants: '加锁次数',
  'grants-per-second': '每秒加锁次数',
  'handler-calls': '处理函数调用次数',
  'handlers-called': '处理函数个数',
  'holders-max': '最多同时持有者',
  'larger-side-requests': '较大分区的请求数',
  'leaders-elected': '当选次数',
  'lookups-per-absent-key': '每个不存在的键的查找次数',
  'messages-per-write': '每次写入的消息数',
  'never-notified': '漏发的通知',
  'orphan-life-max': '锁的最长残留时间',
  'outage-max': '最长中断时间',
  'pages-per-query': '每次查询的页数',
  'queued-max': '最大积压',
  'read-latency-median': '读延迟中位数',
  'read-throughput': '读吞吐量',
  redeliveries: '重新投递次数',
  'rejected-by-server': '被服务器拒绝',
  'rejected-no-thread': '因线程耗尽被拒绝',
  'smaller-side-availability': '较小分区的可用性',
  'stale-reads': '过期读次数',
  'staleness-max': '最长滞后时间',
  'sweep-scanned': '清理扫描的条目数',
  throughput: '吞吐量',
  'timed-out': '超时次数',
  'torn-audits': '总额错误的对账',
  'wait-max': '最长等待时间',
  'wakeups-max': '最多唤醒数',
  'window-max': '最大不一致窗口',
  'window-median': '不一致窗口中位数',
  'write-latency-median': '写延迟中位数',
  'write-latency-median-fault-free': '无故障时的写延迟中位数',
  '90th percentile latency of the client requests that failed': '失败请求延迟的第 90 百分位数',
  'alerts raised for an operator': '向运维人员发出的告警数',
  'average number of pages that a query read in a database with a `table`':
    '每次查询平均读取的数据页数',
  'cache lookups that found an expired entry': '发现条目已过期的缓存查找次数',
  'calls that the coordinator sent to application handlers, including retries':
    '协调者调用业务处理函数的次数（含重试）',
  'calls to the receiver': '调用接收方的次数',
  'changes that the receiver is missing at the end, without an alert':
    '结束时接收方仍未收到、也没有告警的变更数',
  'check-back requests for unresolved half messages': '对未决半消息的回查次数',
  "client requests that failed because a server's queue was full or it was restarting":
    '因服务器队列已满或正在重启而失败的请求数',
  'client requests that failed because a service had no free thread':
    '因服务没有空闲线程而失败的请求数',
  'client requests that failed with a timeout': '因超时而失败的请求数',
  'committed transactions': '已提交的事务数',
  'distinct application handlers that the coordinator called': '协调者调用过的业务处理函数个数',
  'elections that a server won': '选出了领导者的选举次数',
  'entries that expiry sweeps examined': '定时清理检查过的条目数',
  'highest log index that a server applied, including no-ops':
    '服务器应用过的最大日志索引（含空操作）',
  'locks granted by the service, without those of the final reads':
    '锁服务授予锁的次数（不含收尾读取）',
  'locks granted per second, from the first request to the end of the last operation':
    '从第一个请求到最后一个操作结束，平均每秒授予锁的次数',
  'longest lock wait that was blocked by an in-doubt branch': '被未决分支阻塞的最长锁等待时间',
  "longest time from A's commit to the effect at B": '从 A 提交到在 B 生效的最长时间',
  'longest time from an overwrite to a read of the old value': '值被覆盖后仍能读到旧值的最长时间',
  'longest time from a request to the next success at any client':
    '从发出请求到任一客户端再次成功的最长时间',
  'longest time that an operation waited for its lock, even if it never got it':
    '操作等待锁的最长时间（含最终未获得锁的操作）',
  'longest time that a lock key stayed on a server after its client had released it, given up or crashed':
    '客户端释放、放弃或崩溃后，锁的键在服务器上残留的最长时间',
  'longest time until an acknowledged write was visible on all replicas':
    '已确认的写入在所有副本上可见所需的最长时间',
  'maximum number of applications that had hits in the same cache tier':
    '在同一缓存层命中的应用数的最大值',
  'maximum number of writes waiting in a queue': '队列中等待的写入数的最大值',
  'mean number of cache and database lookups per read of a key without a row':
    '每读取一次不存在的键，平均查找缓存和数据库的次数',
  'median latency of successful reads': '成功读取的延迟中位数',
  'median latency of successful writes': '成功写入的延迟中位数',
  'median time from the acknowledgement of a write until it is visible on all replicas':
    '从写入被确认到所有副本可见的时间中位数',
  'median write latency before the first fault': '首次故障前的写入延迟中位数',
  'messages sent to perform the operations': '为执行操作而发送的消息数',
  'messages that carry, acknowledge or reject log entries, per committed entry (rounded; heartbeats and elections are excluded)':
    '每提交一个条目，用于传送、确认或拒绝条目的消息数（取整，不含心跳和选举）',
  'most clients that believed at the same time that they held one lock':
    '同时认为自己持有同一把锁的客户端数的最大值',
  'most contenders that one change to a queue woke': '队列的一次变更最多唤醒的竞争者数',
  'most servers that were down while a command was proposed and committed':
    '命令仍能提出并提交时，宕机服务器数的最大值',
  'percentage of reads whose first cache lookup was a hit': '首次查找就命中缓存的读取比例',
  'percentage of requests that succeeded': '请求的成功率',
  'percentage of requests to the smaller sides that succeeded': '发往较小分区的请求的成功率',
  'reads of all accounts that saw a partial transaction and had the wrong total':
    '只看到部分事务、总额因而出错的对账次数',
  'reads that missed a write acknowledged before they started': '未能读到此前已确认写入的读取次数',
  'reads that reached a database': '到达数据库的读取次数',
  'redeliveries of messages that a consumer failed to process':
    '消费者处理失败后重新投递消息的次数',
  'requests to the side with the most servers during a partition':
    '分区期间发往服务器最多一侧的请求数',
  'results that services computed from their rows, such as rendered pages':
    '服务根据数据行计算结果（如渲染页面）的次数',
  'successful reads per second': '每秒成功的读取数',
  'successful requests per second': '每秒成功的请求数',
  'times that congestion lowered an adaptive concurrency limit': '自适应并发上限因拥塞而下调的次数',
  'watch events or Pub/Sub messages that clients received during their operations':
    '客户端在操作期间收到的监听事件或订阅消息数',
  'writes that had to be fsynced before an operation could continue':
    '操作继续之前必须刷盘的写入次数',
  'mean duration of a reservation': '预留的平均持续时间',
  'longest duration of a reservation': '预留的最长持续时间',
  'median time that an operation waited for its lock': '操作等待锁的时间中位数',
  notifications: '通知数',
  messages: '消息',
  commits: '提交数',
  '{0}-availability': '{0} 可用性',
  '{0}-requests': '{0} 请求数',
  '{0}-utilization': '{0} 利用率',
  'average percentage of the slots of {0} that were in use': '{0} 处理能力的平均占用率',
  'percentage of the requests for {0} that succeeded': '{0} 请求的成功率',
  'requests that reached {0}, including those that it rejected':
    '到达 {0} 的请求数（含被拒绝的请求）',
};
