// GOOS=js GOARCH=wasm go build -o node.wasm
// npx splitbrain fuzz simulation.mjs
import { simulation } from 'splitbrain';

export default simulation({
  name: 'etcd-raft',
  adapter: {
    contract: 'store',
    entry: new URL('./node.wasm', import.meta.url),
    maelstrom: { workload: 'lin-kv', keepsState: true, faults: 'all' },
    quorum: 'majority',
    timeout: '300ms',
  },
});
