import { simulation } from 'splitbrain';

export default simulation({
  name: 'my-transactions',
  adapter: {
    contract: 'transactions',
    entry: new URL('./adapter.mjs', import.meta.url),
    // The transaction timeout or the longest retry interval of your code.
    timeout: '300ms',
    // Sagas and TCC usually declare 'none'.
    isolation: 'strict-serializable',
  },
});
