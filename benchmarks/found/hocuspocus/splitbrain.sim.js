import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

export default simulation({
  name: 'hocuspocus',
  services: {
    redis: redis(),
    editor: { entry: 'server.js', replicas: 2, env: { REDIS_HOST: 'redis' } },
  },
  clients: { entry: 'client.js' },
  // editor2 is without Redis for 2 s, during which the edit is made.
  faults: [
    { kind: 'reset-connection', from: 'editor2', to: 'redis', which: 'all', at: '5s' },
    { kind: 'dns-failure', target: 'editor2', at: '5s', for: '2s' },
  ],
  duration: '80s',
});
