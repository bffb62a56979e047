import { simulation } from 'splitbrain';

export default simulation({
  name: 'my-store',
  adapter: {
    contract: 'store',
    entry: new URL('./adapter.mjs', import.meta.url),
    // The longest election timeout, lease or request timeout of your code.
    timeout: '300ms',
  },
  // The adapter has one function for each of these operations.
  workload: { mix: { read: 2, write: 1, cas: 1 } },
  consistency: ['linearizable'],
});
