import type { BREAKER_PRESETS } from './breaker-presets.ts';
import type { CACHE_PRESETS } from './cache.ts';
import type { EJECTION_PRESETS } from './outlier-ejection.ts';
import type { REDELIVERY_PRESETS } from './redelivery.ts';

/** What a preset takes from a real product, where that says so, and what it leaves out. */
export interface PresetNote {
  readonly says: string;
  readonly source: string;
  readonly lacks: string;
}

type NotesOf<Presets> = Readonly<Record<keyof Presets, PresetNote>>;

export const BREAKER_NOTES: NotesOf<typeof BREAKER_PRESETS> = {
  resilience4j: {
    says: 'opens for 60 s when half of the last 100 calls failed, or all took 60 s; ten probes',
    source: 'resilience4j 2, CircuitBreakerConfig.java',
    lacks: 'exceptions that count or do not, states that somebody forces',
  },
  hystrix: {
    says: 'opens for 5 s when half of at least 20 calls in 10 s failed; one probe',
    source: 'Hystrix 1.5, HystrixCommandProperties.java',
    lacks: 'thread pools (`atATime` bounds calls), caches of requests, requests that are collapsed',
  },
  sentinel: {
    says: 'opens for 10 s when more than half of at least 5 calls in a second failed; one probe',
    source: 'Sentinel 1.8, DegradeRule.java; ratio and time as in its demo',
    lacks:
      'breaking by slow calls or by a number of failures; rules for flow, hot parameters, the system',
  },
  opossum: {
    says: 'opens for 30 s when more than half of the calls in 10 s failed, also the first; one probe',
    source: 'opossum 10, lib/circuit.js',
    lacks: 'warm-up, caches, its own limit of 10 s for a call (`timeout`)',
  },
};

export const EJECTION_NOTES: NotesOf<typeof EJECTION_PRESETS> = {
  envoy: {
    says: 'five failures in a row take a server out for 30 s, then for longer; at most a tenth of them',
    source: 'Envoy, outlier_detection.proto',
    lacks: 'ejection by rate of success and by share of failures',
  },
  nginx: {
    says: 'one failure takes a server out for 10 s',
    source: 'nginx, ngx_http_upstream.c',
    lacks: 'weights, slow starts, health checks',
  },
  twemproxy: {
    says: 'two failures in a row take a server out for 30 s',
    source: 'twemproxy, nc_conf.h, with `auto_eject_hosts`',
    lacks: 'all else that the proxy does',
  },
};

export const CACHE_NOTES: NotesOf<typeof CACHE_PRESETS> = {
  spring: {
    says: 'entries stay until a write evicts them, also absent ones; all who miss ask',
    source: 'Spring 6, @Cacheable and @CacheEvict with ConcurrentMapCacheManager',
    lacks: 'conditions, `sync`, other managers',
  },
  caffeine: {
    says: 'entries stay; one caller loads a key for all; what is rarely used goes first',
    source: 'Caffeine 3, `Caffeine.newBuilder().build(loader)`',
    lacks: 'its small window for new entries, refreshing, weights, weak references',
  },
};

export const REDELIVERY_NOTES: NotesOf<typeof REDELIVERY_PRESETS> = {
  kafka: {
    says: 'a message that fails is delivered again without end, and those behind it wait',
    source: 'a Kafka consumer that commits only what is done',
    lacks: 'consumers that come and go, offsets that are committed by time',
  },
  'spring-kafka': {
    says: 'ten attempts without a pause, then it is dropped',
    source: 'Spring Kafka 3, DefaultErrorHandler, SeekUtils.DEFAULT_BACK_OFF',
    lacks: 'topics for retries, a recoverer that publishes what failed',
  },
  rocketmq: {
    says: '17 attempts with growing pauses, then it is put aside; others pass',
    source: 'RocketMQ 5, DefaultMQPushConsumer.maxReconsumeTimes, messageDelayLevel',
    lacks: 'consumers that keep an order',
  },
  rabbitmq: {
    says: '21 attempts, then it is put aside',
    source: 'RabbitMQ 4, quorum queues with an exchange for dead letters',
    lacks: 'classic queues, which deliver without end',
  },
};
