// GOOS=js GOARCH=wasm go build -o node.wasm
// npx splitbrain fuzz simulation.mjs
import { simulation } from 'splitbrain';

export default simulation({
  name: 'etcd-raft',
  adapter: {
    contract: 'store',
    entry: new URL('./node.wasm', import.meta.url),
    maelstrom: { workload: 'lin-kv', keepsState: true, faults: 'all' },
    admin: ['add-member', 'remove-member', 'transfer-leadership', 'graceful-shutdown'],
    // With three servers, a removal would not change the size of a majority.
    servers: 4,
    quorum: 'majority',
    timeout: '300ms',
  },
});
