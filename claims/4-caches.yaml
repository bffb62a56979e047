title:
  en: Distributed caches
  zh: 分布式缓存
sections:
  - title:
      en: Use cases
      zh: 应用场景
    terms: [应用对象缓存, 并行处理]
    claims:
      - id: 52
        text:
          en: A page cache saves both the rendering and the queries behind each page.
          zh: 页面缓存同时省去了页面渲染和相应的数据库查询。
        reason:
          en: The cache stores the finished page, so a hit needs neither queries nor rendering.
          zh: 缓存里存的是渲染好的页面，命中时既不用查询，也不用渲染。
        scenarios: [page-uncached, page-cache]
        subject:
          metrics: [computations, data-reads]
      - id: 53
        text:
          en: An object cache relieves the database, and a shared session store keeps users logged in across a restart.
          zh: 对象缓存减少数据库读取；共享的会话存储使用户在服务器重启后仍保持登录。
        reason:
          en: Cached rows need no query (B), and a session that is stored outside the web server outlives that server (D).
          zh: 缓存过的行不必再查询（B）；会话存放在 Web 服务器之外，就不会随它一起丢失（D）。
        scenarios: [page-uncached, object-cache, sessions-in-process, sessions-shared]
        subject:
          metrics: [data-reads]
        events:
          - run: sessions-shared
            kind: completed
            name: read
            node: bob
            where: { output: logged-in }
      - id: 54
        text:
          en: Parallel workers that share a cache compute each intermediate result once.
          zh: 并行任务共用一个缓存后，每个中间结果只需计算一次。
        reason:
          en: A result that one worker has stored in the shared cache is a hit for all the others.
          zh: 一个工作进程存入共享缓存的结果，其他进程都能直接命中。
        scenarios: [results-per-worker, results-shared]
        subject:
          metrics: [computations]
      - id: 55
        text:
          en: Several applications can share one cache service; the cloud hosting itself cannot be simulated.
          zh: 多个应用可以共用一个缓存服务；云端托管本身无法模拟。
        reason:
          en: The cache is a network service of its own, so any application can store its keys there.
          zh: 缓存是独立的网络服务，任何应用都可以把自己的键存进去。
        scenarios: [cache-service]
        subject:
          metrics: [cache-tenants, cache-hits]
  - title:
      en: Cache avalanche
      zh: 缓存雪崩
    claims:
      - id: 56
        text:
          en: Entries with the same TTL expire together and flood the database; jitter spreads them out.
          zh: TTL 相同的缓存项同时失效，请求涌向数据库；随机抖动可将失效时间错开。
        reason:
          en: Entries that are loaded together with one TTL all miss together, while random TTLs spread the misses over time.
          zh: 同时加载且 TTL 相同的条目会同时失效，随机的 TTL 则把未命中分散开来。
        scenarios: [avalanche-equal-expiry, avalanche-jitter]
        subject:
          metrics: [rejected-by-server]
        events:
          - run: avalanche-equal-expiry
            kind: picture
            name: expiry-wave
      - id: 57
        text:
          en: An avalanche can take down the database and then the whole system, which does not recover.
          zh: 缓存雪崩可能先压垮数据库，再拖垮整个系统，且无法自行恢复。
        reason:
          en: The overloaded database responds only after the callers have timed out, so the cache is not refilled and the overload continues.
          zh: 过载的数据库总在调用方超时之后才响应，缓存得不到回填，过载便一直持续。
        scenarios: [avalanche-collapse, avalanche-collapse-jitter]
        subject:
          metrics: [availability]
        events:
          - run: avalanche-collapse
            kind: picture
            name: expiry-wave
          - run: avalanche-collapse
            kind: mark
            name: tier-down
            node: shop
  - title:
      en: Cache penetration
      zh: 缓存穿透
    claims:
      - id: 58
        text:
          en: Requests for keys that do not exist always reach the database, unless null entries or a filter stop them.
          zh: 若无空值缓存或布隆过滤器，对不存在的键的请求每次都会落到数据库。
        reason:
          en: A missing row leaves nothing to cache, unless the absence itself is cached (B) or a filter knows which keys exist (C).
          zh: 不存在的行没有内容可缓存，除非把“不存在”也缓存起来（B），或用过滤器记住哪些键存在（C）。
        scenarios: [penetration, penetration-null-entries, penetration-filter]
        subject:
          metrics: [data-reads]
      - id: 59
        text:
          en: 'Each request for a missing key wastes two lookups: one in the cache and one in the database.'
          zh: 每个针对不存在的键的请求都白查两次：缓存一次，数据库一次。
        reason:
          en: The database returns no row that could be cached, so the next request for the key misses again.
          zh: 数据库查不到可缓存的行，下一次请求同一个键仍然不会命中。
        scenarios: [penetration]
        subject:
          metrics: [lookups-per-absent-key]
  - title:
      en: Cache warming
      zh: 缓存预热
    claims:
      - id: 60
        text:
          en: Warming the cache before traffic arrives spares the database the first wave of misses.
          zh: 在流量到来前预热缓存，数据库就不必承受最初的大量未命中。
        reason:
          en: An empty cache passes the first request for every key to the database, while a warmed cache already has the entries.
          zh: 空缓存会把每个键的首次请求都交给数据库，预热过的缓存则已经备好了数据。
        scenarios: [cold-cache, warmed-cache]
        subject:
          metrics: [cache-hits, rejected-by-server]
        events:
          - kind: picture
            name: cache-start
  - title:
      en: Cache updates
      zh: 缓存更新
    claims:
      - id: 61
        text:
          en: A timed sweep removes expired entries, but must examine every key to find them.
          zh: 定时清理能移除过期项，代价是必须遍历所有键。
        reason:
          en: The sweep does not know which entries have expired, so it pays for the free memory by checking all of them.
          zh: 定时清理事先不知道哪些条目已过期，只能逐个检查，以此换取内存。
        scenarios: [expiry-lazy, expiry-sweep]
        subject:
          metrics: [expired-in-memory, sweep-scanned]
      - id: 62
        text:
          en: Lazy expiry checks each entry when it is requested, and leaves the other expired entries in memory.
          zh: 惰性过期在访问时才检查并重新加载，未被访问的过期项会一直占用内存。
        reason:
          en: Only a lookup checks the TTL, so an entry that is never requested again is never removed.
          zh: 只有查询才会检查 TTL，不再被访问的条目也就永远不会被清除。
        scenarios: [expiry-lazy]
        subject:
          metrics: [expired-on-lookup, expired-in-memory]
  - title:
      en: Cache degradation
      zh: 缓存降级
    terms: [严重错误, 人工降级]
    claims:
      - id: 63
        text:
          en: Degradation keeps the core service available at the expense of other features.
          zh: 降级以牺牲其他功能为代价，保住核心服务。
        reason:
          en: Requests that are shed never reach the database, which leaves its capacity to the cart.
          zh: 被降级的请求不会到达数据库，容量就留给了购物车。
        scenarios: [degradation-none, degradation-levels]
        subject:
          metrics: [cart-availability, search-availability]
        events:
          - run: degradation-levels
            kind: mark
            name: level
            node: shop
            where: { to: error }
      - id: 64
        text:
          en: Some features, such as the cart, are never shed; which ones is an input.
          zh: 购物车等功能在任何级别都不会被降级；具体是哪些功能由配置指定。
        reason:
          en: The configuration lists the features that each level sheds, and the cart is in none of those lists.
          zh: 每个级别舍弃哪些功能由配置决定，而购物车不在其中。
        scenarios: [degradation-peak-load]
        subject:
          metrics: [cart-availability]
        events:
          - kind: mark
            name: level
            node: shop
            where: { to: error }
      - id: 65
        text:
          en: 'Level 1: an occasional timeout degrades the service automatically, without an alarm.'
          zh: 第一级（一般）：偶发超时触发自动降级，不告警。
        reason:
          en: A single timeout is too little for an alarm, so the service only sheds its least important feature.
          zh: 偶尔一次超时还不值得告警，服务只舍弃最不重要的功能。
        scenarios: [degradation-levels]
        subject:
          metrics: [cart-availability]
        isExcerpt: true
        events:
          - kind: fault
            name: blip
          - kind: mark
            name: level
            node: shop
            where: { to: notice }
            text:
              en: One call times out. shop goes to level "notice" and sheds recommendations, but raises no alarm.
              zh: 一次调用超时。shop 进入“一般”级别，舍弃推荐功能，但不告警。
      - id: 66
        text:
          en: 'Level 2: a success rate between 95% and 100% degrades the service and raises an alarm.'
          zh: 第二级（警告）：成功率落到 95% 至 100% 之间时，降级并告警。
        reason:
          en: Repeated failures push the success rate below the warning threshold, and that level also alerts the operator.
          zh: 持续的失败使成功率跌破警告阈值，这一级别会同时通知运维人员。
        scenarios: [degradation-levels]
        subject:
          metrics: [cart-availability]
        isExcerpt: true
        events:
          - kind: fault
            name: lossy
          - kind: mark
            name: level
            node: shop
            where: { to: warning }
          - kind: mark
            name: alarm
            node: shop
            where: { level: warning }
      - id: 67
        text:
          en: 'Level 3: a success rate below 90%, a full pool or peak load leaves only the essential features.'
          zh: 第三级（错误）：成功率不足 90%、线程池耗尽或流量达到峰值时，只保留核心功能。
        reason:
          en: Each of the three signals means that the service cannot serve everything, so it keeps only the cart.
          zh: 三种信号都说明服务已无力处理全部请求，于是只保留购物车。
        scenarios: [degradation-levels, degradation-pool-full, degradation-peak-load]
        subject:
          metrics: [cart-availability]
        isExcerpt: true
        events:
          - kind: mark
            name: level
            node: shop
            where: { to: error }
      - id: 68
        text:
          en: 'Level 4: wrong data does not lower the success rate, so an operator must degrade the service.'
          zh: 第四级（严重错误）：错误数据不会拉低成功率，只能由运维人员手动降级。
        reason:
          en: A wrong response still counts as a success, so no automatic threshold is crossed.
          zh: 内容错误的响应仍然算作成功，不会触发任何自动阈值。
        scenarios: [degradation-wrong-data, degradation-manual]
        subject:
          metrics: [stale-reads]
        events:
          - run: degradation-manual
            kind: mark
            name: level
            node: shop
            where: { to: critical }
