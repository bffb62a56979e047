import { isWriteAccess, type DataAccess, type RequestMeaning } from '../../../sim/index.ts';
import * as etcd from '../etcd-messages.ts';
import { indexByName } from './call-text.ts';

const WATCH = 'etcdserverpb.Watch/Watch';
const ETCD_METHODS = indexByName<RequestMeaning>([
  ['Lease/LeaseKeepAlive Maintenance/Status', { effect: 'none', routine: 'heartbeat' }],
  ['Auth/Authenticate', { effect: 'none', routine: 'setup' }],
  ['KV/Range Lease/LeaseTimeToLive Lease/LeaseLeases Cluster/MemberList', { effect: 'read' }],
  [
    'KV/Put KV/DeleteRange KV/Txn KV/Compact Lease/LeaseGrant Lease/LeaseRevoke',
    { effect: 'write' },
  ],
  ['Watch/Watch', { effect: 'read', intake: { step: 'subscribe', source: WATCH } }],
]);

/** `method` is `package.Service/Method`. @standard etcd's API, gRPC's health checks and AIP-130 */
export function findMethodMeaning(method: string): RequestMeaning {
  if (method.startsWith('etcdserverpb.'))
    return ETCD_METHODS.get(method.slice(method.indexOf('.') + 1)) ?? {};
  if (method.startsWith('grpc.health.')) return { effect: 'none', routine: 'heartbeat' };
  // The standard methods that only read: https://google.aip.dev/130
  return /\/(?:[Gg]et|[Bb]atchGet|[Ll]ist)(?![a-z])/.test(method) ? { effect: 'read' } : {};
}

/** Returns what a request message adds to the meaning of its method. Only etcd's schema is known. */
export function findMessageMeaning(method: string, message: Buffer): RequestMeaning {
  if (method === WATCH) {
    const { create_request: range, cancel_request: cancel } = etcd.watchRequest.decode(message);
    if (cancel !== null) return { intake: { step: 'unsubscribe', source: WATCH } };
    return { data: toAccess('read', range) };
  }
  if (method === 'etcdserverpb.KV/Range')
    return { data: toAccess('read', etcd.rangeRequest.decode(message)) };
  if (method === 'etcdserverpb.KV/Put')
    return { data: toAccess('replace', etcd.putRequest.decode(message)) };
  if (method === 'etcdserverpb.KV/DeleteRange')
    return { data: toAccess('delete', etcd.deleteRequest.decode(message)) };
  if (method !== 'etcdserverpb.KV/Txn') return {};
  const { compare, success, failure } = etcd.txnRequest.decode(message);
  const data = [
    ...compare.flatMap((range) => toAccess('lock', range)),
    ...[...success, ...failure].flatMap((operation) => [
      ...toAccess('read', operation?.request_range),
      ...toAccess('replace', operation?.request_put),
      ...toAccess('delete', operation?.request_delete_range),
    ]),
  ];
  return { effect: data.some(isWriteAccess) ? 'write' : 'read', data };
}

/** A range of keys counts as a table, which is named after its first key. */
function toAccess(
  mode: DataAccess['mode'],
  range: { readonly key?: string; readonly range_end?: string } | null | undefined,
): DataAccess[] {
  if (range == null) return [];
  const key = Buffer.from(range.key ?? '', 'latin1').toString();
  return [range.range_end ? { mode, table: key, key: null } : { mode, table: null, key }];
}
