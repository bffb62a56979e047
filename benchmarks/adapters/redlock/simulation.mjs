import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'npm-redlock',
  services: { r: [redis({ persistence: 'always' }), 3] },
  adapter: {
    contract: 'lock',
    entry,
    timeout: '1s',
    assumes: ['clocks are accurate', 'processes do not pause'],
  },
});
