import { simulation } from 'splitbrain';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'liferaft',
  adapter: { contract: 'log', entry, timeout: '300ms', assumes: ['keeps no state on disk'] },
});
