/** How libraries use a cache when nobody says anything, in the words of `protocol: tiers`. */
export const CACHE_PRESETS = {
  /**
   * Spring 6, @Cacheable and @CacheEvict with ConcurrentMapCacheManager: entries stay until they are evicted, after the write
   * (`beforeInvocation` false); null is one (`allowNullValues` true); callers who miss together all ask (`sync` false).
   */
  spring: { ttl: '0s', absent: '60m', coalesce: false, onWrite: 'delete-after', evicts: 'lru' },
  /** Caffeine 3, `Caffeine.newBuilder().build(loader)`: entries stay; null is none; one caller loads a key for all. */
  caffeine: {
    ttl: '0s',
    absent: '0s',
    coalesce: true,
    onWrite: 'delete-after',
    evicts: 'tiny-lfu',
  },
} as const;
