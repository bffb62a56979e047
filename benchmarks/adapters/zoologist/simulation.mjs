import { simulation } from 'splitbrain';
import { zookeeper } from 'splitbrain/services';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'zoologist',
  services: { zk: zookeeper() },
  adapter: { contract: 'lock', entry, timeout: '4s', assumes: ['processes do not pause'] },
});
