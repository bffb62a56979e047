import { simulation } from 'splitbrain';

export default simulation({
  name: 'node-sagas',
  adapter: {
    contract: 'transactions',
    entry: new URL('./adapter.mjs', import.meta.url),
    timeout: '300ms',
    isolation: 'none',
    assumes: ['keeps no state on disk'],
  },
});
