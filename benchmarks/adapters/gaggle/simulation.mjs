import { simulation } from 'splitbrain';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'gaggle',
  adapter: { contract: 'log', entry, timeout: '500ms', assumes: ['keeps no state on disk'] },
});
