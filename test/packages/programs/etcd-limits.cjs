// Sends requests on both sides of etcd's limits.
const { Etcd3 } = require('etcd3');

const { kv, leaseClient } = new Etcd3({ hosts: process.env.ETCD.split(',') });
const key = Buffer.from('k');
const none = Buffer.alloc(0);
const puts = (length) =>
  Array.from({ length }, (_, index) => ({ request_put: { key: Buffer.from(`k${index}`) } }));
const withDelete = (range) => kv.txn({ success: [...puts(1), { request_delete_range: range }] });

const cases = {
  '1.5 MB': () => kv.put({ key, value: Buffer.alloc(1_572_800) }),
  '1.6 MB': () => kv.put({ key, value: Buffer.alloc(1_572_860) }),
  '128 operations': () => kv.txn({ success: puts(128), failure: puts(128) }),
  '129 operations': () => kv.txn({ failure: puts(129) }),
  'put without a key': () => kv.put({ key: none }),
  'get without a key': () => kv.range({ key: none }),
  'delete without a key': () => kv.deleteRange({ key: none }),
  'compare without a key': () => kv.txn({ compare: [{ key: none }] }),
  'ignored value': () => kv.put({ key, value: key, ignore_value: true }),
  'ignored lease': () => kv.put({ key, lease: 1, ignore_lease: true }),
  'put in a deleted range': () => withDelete({ key, range_end: Buffer.from('l') }),
  'put beside a deleted key': () => withDelete({ key }),
  'short lease': () => leaseClient.leaseGrant({ TTL: 1 }),
  'long lease': () => leaseClient.leaseGrant({ TTL: 9_000_000_001 }),
  // This error opens the client's circuit breaker, so it comes last.
  '2.1 MB': () => kv.put({ key, value: Buffer.alloc(2_100_000) }),
};

setTimeout(async () => {
  for (const [name, send] of Object.entries(cases))
    console.log(`${name}:`, await send().then(({ TTL }) => TTL ?? 'OK', String));
}, 2_000);
