import type { BREAKER_PRESETS } from './breaker-presets.ts';
import type { CACHE_PRESETS } from './cache.ts';
import type { EJECTION_PRESETS } from './outlier-ejection.ts';
import type { REDELIVERY_PRESETS } from './redelivery.ts';

/** Documents a preset: the behavior that it models, the source, and the features that it omits. */
export interface PresetNote {
  readonly description: string;
  readonly source: string;
  readonly lacks: string;
}

type NotesOf<Presets> = Readonly<Record<keyof Presets, PresetNote>>;

export const BREAKER_NOTES: NotesOf<typeof BREAKER_PRESETS> = {
  resilience4j: {
    description:
      'opens for 60 s when half of the last 100 calls failed, or all took over 60 s; ten probes',
    source: 'resilience4j 2, CircuitBreakerConfig.java',
    lacks: 'exception filters, forced states',
  },
  hystrix: {
    description: 'opens for 5 s when half of at least 20 calls in 10 s failed; one probe',
    source: 'Hystrix 1.5, HystrixCommandProperties.java',
    lacks: 'thread pools (`maxConcurrency` limits calls), request caching, request collapsing',
  },
  sentinel: {
    description:
      'opens for 10 s when more than half of at least 5 calls in one second failed; one probe',
    source: 'Sentinel 1.8, DegradeRule.java; ratio and time as in its demo',
    lacks: 'breaking on slow calls or on a failure count; flow, hot parameter and system rules',
  },
  opossum: {
    description:
      'opens for 30 s when more than half of the calls in 10 s failed, with no minimum; one probe',
    source: 'opossum 10, lib/circuit.js',
    lacks: 'warm-up, caching, its own 10 s call timeout (`timeout`)',
  },
};

export const EJECTION_NOTES: NotesOf<typeof EJECTION_PRESETS> = {
  envoy: {
    description:
      'five consecutive failures eject a server for n times 30 s, until the next 10 s check; n grows with each ejection, and falls with each healthy check; at most 10% of the servers',
    source: 'Envoy, outlier_detection.proto and outlier_detection_impl.cc',
    lacks: 'ejection by success rate or failure percentage',
  },
  nginx: {
    description:
      'one connection error or timeout, but no error response, ejects a server for 10 s; one probe; requests fail while all of two or more servers are ejected',
    source: 'nginx, ngx_http_upstream_round_robin.c',
    lacks:
      'weights, slow start, health checks, passing a failed request to the next server (`attempts` retries it)',
  },
  twemproxy: {
    description: 'two consecutive failures eject a server for 30 s',
    source: 'twemproxy, nc_conf.h, with `auto_eject_hosts`',
    lacks: 'all other proxy features',
  },
};

export const CACHE_NOTES: NotesOf<typeof CACHE_PRESETS> = {
  spring: {
    description:
      'entries, including null values, stay until a write evicts them; concurrent misses each load the key',
    source: 'Spring 6, @Cacheable and @CacheEvict with ConcurrentMapCacheManager',
    lacks: 'conditions, `sync`, other cache managers',
  },
  caffeine: {
    description:
      'entries never expire; concurrent misses share one load; rarely used entries are evicted first',
    source: 'Caffeine 3, `Caffeine.newBuilder().build(loader)`',
    lacks: 'the admission window for new entries, refresh, weights, weak references',
  },
};

export const REDELIVERY_NOTES: NotesOf<typeof REDELIVERY_PRESETS> = {
  kafka: {
    description: 'a failing message is redelivered forever and blocks the later ones',
    source: 'a Kafka consumer that commits offsets only after processing',
    lacks: 'consumer rebalancing, periodic auto-commit',
  },
  'spring-kafka': {
    description: 'ten attempts without a delay, then the message is dropped',
    source: 'Spring Kafka 3, DefaultErrorHandler, SeekUtils.DEFAULT_BACK_OFF',
    lacks: 'retry topics, a recoverer that publishes failed messages',
  },
  rocketmq: {
    description:
      '17 attempts with increasing delays, then the message is dead-lettered; later messages are not blocked',
    source: 'RocketMQ 5, DefaultMQPushConsumer.maxReconsumeTimes, messageDelayLevel',
    lacks: 'ordered consumers',
  },
  rabbitmq: {
    description: '21 attempts, then the message is dead-lettered',
    source: 'RabbitMQ 4, quorum queues with a dead-letter exchange',
    lacks: 'classic queues, which redeliver forever',
  },
};
