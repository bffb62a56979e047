import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

export default simulation({
  name: 'my-lock',
  // Or zookeeper(), etcd() or postgres(). For RedLock, write [redis({ ... }), 3].
  services: { cache: redis({ persistence: 'always' }) },
  adapter: {
    contract: 'lock',
    entry: new URL('./adapter.mjs', import.meta.url),
    // The lease or the session timeout.
    timeout: '1s',
    // Redis expires keys by its wall clock. Remove this line to see two holders.
    assumes: ['clocks are accurate'],
  },
});
