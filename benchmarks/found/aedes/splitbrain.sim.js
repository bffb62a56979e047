import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

export default simulation({
  name: 'aedes',
  services: { redis: redis(), broker: { entry: 'server.js', env: { REDIS_HOST: 'redis' } } },
  clients: { entry: 'client.js' },
  faults: [
    {
      kind: 'kill',
      target: 'broker',
      when: { request: '* packet:*', to: 'redis', on: 'sent' },
      inFlight: 'lost',
      for: '500ms',
    },
  ],
  duration: '20s',
});
