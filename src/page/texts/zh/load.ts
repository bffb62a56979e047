export const LOAD: Readonly<Record<string, string>> = {
  offered: '发出',
  started: '已发起',
  'timed out or unknown': '超时或结果未知',
  median: '中位数',
  normal: '正常',
  notice: '一般',
  warning: '警告',
  error: '错误',
  critical: '严重错误',
  'Requests per second': '每秒请求数',
  'Success rate': '成功率',
  'Response time': '响应时间',
  'Cache hit rate': '缓存命中率',
  'Queue length': '队列长度',
  'adaptive limit': '自适应上限',
  'Requests in progress': '处理中的请求',
  'Stale reads so far': '累计过期读',
  'Database reads so far': '累计数据库读取',
  'Results computed so far': '累计计算次数',
  'Expired entries in memory': '内存中的过期条目',
  'Expired entries found by lookups': '查找时发现的过期条目',
  'Entries examined by sweeps': '定时清理检查过的条目',
  'Load per second': '每秒负载',
  'capacity {rate}': '容量 {rate}',
  'The cache answers {percent}% of the lookups, and {rate} requests per second reach a database.':
    '缓存命中率为 {percent}%，每秒有 {rate} 个请求落到数据库上。',
  '{node} gets {rate} requests per second, and its configured capacity is {capacity}.':
    '{node} 每秒收到 {rate} 个请求，而它配置的容量是 {capacity}。',
  '{count} servers share the work: the busiest, {node}, gets {rate} requests per second and can serve {capacity}.':
    '{count} 台服务器分担负载：最忙的 {node} 每秒收到 {rate} 个请求，能处理 {capacity} 个。',
  'Sweeps have examined {scanned} entries, and {kept} expired ones are in memory.':
    '定时清理已检查 {scanned} 个条目，内存中有 {kept} 个过期条目。',
  'Lookups have found {found} expired entries; {kept} others stay in memory until they are requested.':
    '查找时已发现 {found} 个过期条目，另有 {kept} 个在被请求之前一直留在内存中。',
  'Each query reads {count} pages of its table.': '每次查询要读取表中的 {count} 页。',
  'So far, {count} results were computed, with {reads} database reads.':
    '到目前为止共计算了 {count} 次结果，读取数据库 {reads} 次。',
  'A request for a missing key costs {count} lookups on average, in the cache and the database together.':
    '每个针对不存在的键的请求，平均要在缓存和数据库中共查找 {count} 次。',
  '{node} gets more than the {capacity} requests per second that it can serve, so its queue grows.':
    '{node} 每秒只能处理 {capacity} 个请求，收到的却更多，队列越来越长。',
  '{node} gets more than the {capacity} requests per second that it can serve, so its queue grows to {count}.':
    '{node} 每秒只能处理 {capacity} 个请求，收到的却更多，队列增长到 {count}。',
  'The backlog peaks: {node} holds {count} acknowledged writes for the database.':
    '积压达到峰值：{node} 中有 {count} 个已确认的写入等待写入数据库。',
  'The backlog in {node} is gone.': '{node} 中的积压已清空。',
  'The first request times out, after waiting {time} for {key}.':
    '开始出现超时：对 {key} 的请求等了 {time} 仍没有响应。',
  'A server cannot take any more requests, and starts to reject them.':
    '一台服务器无法再接收请求，开始拒绝。',
  'The limit rejects the first excess request in {time}, before it causes any work.':
    '限流开始生效：超额的请求在 {time} 内就被拒绝，不占用处理能力。',
  'The service sheds its first request for {key}, and keeps serving the core features.':
    '服务开始舍弃对 {key} 的请求，核心功能照常提供。',
  'The open breaker rejects a request for {key} in {time}, so no thread waits for it.':
    '熔断期间，对 {key} 的请求在 {time} 内就被拒绝，不再占用线程。',
  'Of {count} completed requests, {percent}% have succeeded.':
    '已完成的 {count} 个请求中，{percent}% 成功。',
  'The success rate of each feature: {rates}.': '各功能的成功率：{rates}。',
  Tiers: '系统分层',
  Load: '负载',
  'All threads of {node} wait for responses, so it rejects new requests of every kind.':
    '{node} 的线程全都在等待响应，任何新请求都会被拒绝。',
  'The thread pool is full': '线程池已满',
  'The load exceeds its threshold': '负载超过阈值',
  'An operator steps in at a success rate of {percent}%': '成功率为 {percent}% 时运维人员介入',
  'The success rate is {percent}%': '成功率为 {percent}%',
  '{cause}: {node} goes to level "{level}", raises an alarm and {action}.':
    '{cause}：{node} 进入“{level}”级别，发出告警，并{action}。',
  '{cause}: {node} goes to level "{level}" without an alarm, and {action}.':
    '{cause}：{node} 进入“{level}”级别，不发告警，{action}。',
  'sends {rate}/s': '每秒发出 {rate} 个',
  '{percent}% succeed': '{percent}% 成功',
  'stored keys: {count}': '已存的键：{count}',
  'breaker open': '熔断器打开',
  'breaker closed': '熔断器关闭',
  'threads {busy}/{limit}': '线程 {busy}/{limit}',
  '{count} in queue': '{count} 个排队',
  'entries: {count}': '条目：{count}',
  '{count} evicted': '已淘汰 {count} 个',
  '{count} pages per query': '每次查询读 {count} 页',
  'own cache: {rate} hits': '本地缓存命中 {rate}',
  'cache hits {rate}': '缓存命中 {rate}',
  'sheds all requests': '拒绝所有请求',
  'serves only {keys}': '只提供 {keys}',
  'serves all features': '提供全部功能',
  'sheds {keys}': '舍弃 {keys}',
  'circuit breaker': '熔断器',
  'rate limit: {count} per {time}': '限流：每 {time} {count} 个',
  'adaptive concurrency limit': '自适应并发上限',
  'optional: {keys}': '非核心功能：{keys}',
  'essential: {keys}': '核心功能：{keys}',
  'manual degradation': '人工降级',
  'random TTL of {least} to {time}': 'TTL 在 {least} 到 {time} 之间随机',
  'cache with a TTL of {time}': '缓存 TTL 为 {time}',
  'preloads {count} keys': '预热 {count} 个键',
  'caches null for missing keys': '为不存在的键缓存空值',
  'Bloom filter': '布隆过滤器',
  'writes go to the cache first': '写入先进缓存',
  'the cache holds only {count} entries': '缓存只能容纳 {count} 个条目',
  'expiry sweep every {time}': '每 {time} 清理过期条目',
  '{percent}% of the keys do not exist': '{percent}% 的键不存在',
  'read replicas: {count}': '只读副本：{count} 个',
  '{count} rows per table': '每张表 {count} 行',
  'full scan': '全表扫描',
  'index lookup': '索引查找',
  'Before the traffic starts, {count} entries have been loaded into {cache}.':
    '流量到来之前，{count} 个条目已加载到 {cache}。',
  'The requests of {users} go to {cache} first, which starts empty.':
    '{users} 的请求先查 {cache}，而它起初是空的。',
  'Many entries reach their TTL together: within about {time}, {count} lookups find an expired one.':
    '大量条目同时过期：约 {time} 内有 {count} 次查找遇到了过期条目。',
  '{cache} is full and evicts entries, although it holds the only copy of recent writes.':
    '{cache} 已满并开始淘汰条目，而最近的写入只保存在它这里。',
  '{cache} is full and evicts entries.': '{cache} 已满，开始淘汰条目。',
  'The clients send {rate} requests per second; {percent}% succeed, typically in {time}.':
    '客户端每秒发出 {rate} 个请求，{percent}% 成功，通常耗时 {time}。',
  'level: {level}': '级别：{level}',
  fault: '故障',
  'Longest wait for an error or a timeout': '报错或超时前的最长等待',
  'highest of {count} others': '其余 {count} 个中的最大值',
  '{node} opens its circuit breaker for {tier}, and now rejects such calls at once.':
    '{node} 熔断了对 {tier} 的调用，此后这类调用会立即失败。',
  '{node} closes its circuit breaker, and calls {tier} again.':
    '{node} 解除熔断，恢复调用 {tier}。',
  'For {node}, {tier} is down.': '{node} 发现 {tier} 已不可用。',
  'The cache hit rate collapses, and the misses go to the database.':
    '缓存命中率骤降，未命中的请求涌向数据库。',
  '{node}, the busiest server, gets {rate} requests per second and can serve {capacity}. The clients send {offered}, but each call, retry and replicated write between servers counts.':
    '最忙的 {node} 每秒收到 {rate} 个请求，而它能处理 {capacity} 个。客户端每秒只发出 {offered} 个，但服务器之间的调用、重试和复制也都算作请求。',
};
