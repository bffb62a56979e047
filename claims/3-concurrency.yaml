title:
  en: High concurrency
  zh: 高并发系统的设计
sections:
  - title:
      en: System splitting
      zh: 系统拆分
    claims:
      - id: 43
        text:
          en: Separate services that communicate by RPC, each with its own database, carry more load than a monolith.
          zh: 拆成通过 RPC 调用、各有独立数据库的服务后，系统比单体应用能承受更大的负载。
        reason:
          en: The single database was the bottleneck, and each service's own database gets only a part of the requests.
          zh: 瓶颈在于唯一的数据库；拆分之后，每个服务的数据库只承担一部分请求。
        scenarios: [monolith, separate-services]
        subject:
          metrics: [throughput, availability]
  - title:
      en: Caching
      zh: 缓存
    claims:
      - id: 44
        text:
          en: Under a read-heavy load, a cache takes most requests away from the database.
          zh: 读请求占多数时，缓存替数据库挡下大部分请求。
        reason:
          en: Most reads ask for keys that were read before, so only misses and writes reach the database.
          zh: 大多数读取访问的都是读过的键，只有未命中和写入才会到达数据库。
        scenarios: [read-heavy-without-cache, read-heavy-with-cache]
        subject:
          metrics: [throughput, db-requests]
      - id: 45
        text:
          en: "Redis's tens of thousands of requests per second are only an input here: the scenario configures that capacity."
          zh: Redis 每秒数万次请求在这里只是输入参数：容量由场景配置，并非实测结果。
        reason:
          en: The simulated server completes as many requests as its configured capacity allows, and rejects the rest.
          zh: 模拟的服务器只按配置的容量处理请求，超出的部分一律拒绝。
        scenarios: [redis-throughput]
        subject:
          metrics: [throughput]
  - title:
      en: Message queues
      zh: 消息队列
    claims:
      - id: 46
        text:
          en: A message queue accepts a write peak and lets the database work through it at its own pace.
          zh: 消息队列先接下写入高峰，再让数据库按自己的速度处理（削峰填谷）。
        reason:
          en: The queue acknowledges a write as soon as it has stored it, so the peak becomes a backlog instead of errors.
          zh: 队列存下写入就立即确认，高峰带来的只是积压，而不是报错。
        scenarios: [peak-without-queue, peak-with-queue]
        subject:
          metrics: [availability, queued-max]
        events:
          - run: peak-with-queue
            kind: picture
            name: backlog-peak
          - run: peak-with-queue
            kind: picture
            name: backlog-drained
      - id: 47
        text:
          en: A cache is no store for writes, because LRU eviction loses acknowledged writes.
          zh: 缓存不适合保存写入：LRU 淘汰会丢失已确认的写入。
        reason:
          en: A full cache evicts entries even if the database does not have them yet.
          zh: 缓存满了就会淘汰条目，不管数据库是否已经保存。
        scenarios: [write-behind, write-behind-evicted]
        subject:
          properties: [promises-kept]
        events:
          - run: write-behind-evicted
            kind: picture
            name: eviction
  - title:
      en: Sharding
      zh: 分库分表
    claims:
      - id: 48
        text:
          en: Sharding over several databases carries more reads and writes than one database.
          zh: 分库之后，多个分片能承受的读写量超过单个数据库。
        reason:
          en: Each key belongs to one shard, so each database gets only a part of the reads and writes.
          zh: 每个键只属于一个分片，每个数据库只承担一部分读写。
        scenarios: [single-database, sharded-database]
        subject:
          metrics: [throughput, availability]
      - id: 49
        text:
          en: In a stated cost model, smaller tables make scans much faster, but indexed queries hardly gain.
          zh: 在给定的代价模型中，分表让全表扫描快得多，对走索引的查询则帮助很小。
        reason:
          en: A scan reads every page of a table, but an index lookup reads only one page for each level of its tree.
          zh: 全表扫描要读每一页，而索引查找在树的每一层只读一页。
        scenarios: [large-table, split-tables, large-table-indexed, split-tables-indexed]
        subject:
          metrics: [pages-per-query]
  - title:
      en: Read/write splitting
      zh: 读写分离
    claims:
      - id: 50
        text:
          en: Read/write splitting relieves the primary and serves more reads, some of which are stale.
          zh: 读写分离减轻主库的负担并提高读吞吐量，代价是部分读请求得到旧值。
        reason:
          en: The replicas take the reads off the primary, but get each write only after it was acknowledged.
          zh: 从库替主库分担了读取，但写入要在确认之后才到达从库。
        scenarios: [primary-only, read-replicas]
        subject:
          metrics: [read-throughput, db-utilization]
      - id: 51
        text:
          en: More replicas serve more reads.
          zh: 增加从库可以承担更多读请求。
        reason:
          en: Any replica can serve any read, so each further replica adds read capacity.
          zh: 任何从库都能处理任何读请求，每多一个从库就多一份读容量。
        scenarios: [read-replicas, more-read-replicas]
        subject:
          metrics: [read-throughput, availability]
