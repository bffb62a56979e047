import { simulation } from 'splitbrain';
import { etcd } from 'splitbrain/services';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'etcd3',
  services: { etcd: etcd({ members: 3 }) },
  adapter: { contract: 'lock', entry, timeout: '3s', assumes: ['processes do not pause'] },
});
