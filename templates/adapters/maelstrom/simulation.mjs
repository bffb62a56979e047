import { simulation } from 'splitbrain';

export default simulation({
  name: 'my-node',
  adapter: {
    contract: 'store',
    // For Go, name the result of `GOOS=js GOARCH=wasm go build -o node.wasm`.
    entry: new URL('./node.mjs', import.meta.url),
    // Or lin-kv, g-set or g-counter. `keepsState: true` adds crashes and power losses.
    maelstrom: { workload: 'broadcast' },
    // The longest election timeout, or time between retries, of your node.
    timeout: '300ms',
  },
});
