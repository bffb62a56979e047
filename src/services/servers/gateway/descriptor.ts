import { BALANCER_POLICIES, BREAKER_PRESETS, EJECTION_PRESETS } from '../../../resilience/index.ts';
import { PORT_OPTION, type ServerDescriptor } from '../descriptor.ts';

export const GATEWAY: ServerDescriptor = {
  description:
    'an API gateway at http://<name>, with load balancing, rate and concurrency limits, a circuit breaker and retries',
  lacks:
    'TLS, WebSockets, streaming of request bodies, per-replica circuit breakers (all replicas share one)',
  options: {
    to: ['text', 'the upstream service and its port, such as http://api:3000'],
    balancer: [BALANCER_POLICIES, 'how a replica is picked for a request; default round-robin'],
    ejection: [
      ['none', ...Object.keys(EJECTION_PRESETS)],
      'removes failing replicas for a time, as this proxy does; default none',
    ],
    breaker: [
      ['none', ...Object.keys(BREAKER_PRESETS)],
      'a circuit breaker with the defaults of this library; default none',
    ],
    perSecond: ['count', 'requests allowed in any second; the others get 429; default: unlimited'],
    maxConcurrency: [
      'count',
      'concurrent requests allowed; the others get 503; default: unlimited',
    ],
    attempts: ['count', 'maximum attempts for a GET, HEAD or OPTIONS request; default 1'],
    timeoutMs: ['count', 'time to wait for an upstream response; default 10000 ms'],
    port: PORT_OPTION,
  },
  port: 80,
  load: async () => (await import('./index.ts')).gateway,
};
