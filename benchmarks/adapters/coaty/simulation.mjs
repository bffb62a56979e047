import { simulation } from 'splitbrain';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'coaty',
  adapter: { contract: 'log', entry, timeout: '600ms' },
});
