import { simulation } from 'splitbrain';

export default simulation({
  name: 'skiff',
  adapter: {
    contract: 'store',
    entry: new URL('./adapter.mjs', import.meta.url),
    timeout: '600ms',
    assumes: ['keeps no state on disk'],
  },
});
