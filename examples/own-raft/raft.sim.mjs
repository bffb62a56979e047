import { simulation } from 'splitbrain';

export default simulation({
  name: 'own-raft',
  adapter: { contract: 'log', entry: new URL('./adapter.mjs', import.meta.url), timeout: '300ms' },
});
