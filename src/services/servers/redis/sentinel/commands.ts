import { OK, error, notModelled, wrongArity } from '../../../../redis/index.ts';
import type { TypedReply } from '../resp-writer.ts';
import { selectReplica } from './failover.ts';
import type { Instance } from './instance.ts';
import type { Monitor } from './monitor.ts';

type Fields = Readonly<Record<string, string | number>>;

const NO_SUCH_MASTER = error('ERR No such master with that name');
const UNSUPPORTED = new Set(
  'CONFIG DEBUG HELP INFO-CACHE IS-MASTER-DOWN-BY-ADDR MONITOR PENDING-SCRIPTS REMOVE RESET SET SIMULATE-FAILURE'.split(
    ' ',
  ),
);

/** The subcommands whose only argument is the name of the master. */
const BY_NAME = new Map<string, (monitor: Monitor) => TypedReply>([
  ['GET-MASTER-ADDR-BY-NAME', (monitor) => monitor.getAddress(monitor.announcedPrimary)],
  ['MASTER', describePrimary],
  ['REPLICAS', describeReplicas],
  ['SLAVES', describeReplicas],
  ['SENTINELS', describePeers],
  ['CKQUORUM', checkQuorum],
  ['FAILOVER', forceFailover],
]);
const WITHOUT_ARGUMENTS = new Map<string, (monitor: Monitor) => TypedReply>([
  ['MASTERS', (monitor) => [describePrimary(monitor)]],
  ['MYID', (monitor) => monitor.getRunId(monitor.env.id)],
  // Every change is already saved.
  ['FLUSHCONFIG', () => OK],
]);

export function runSentinelCommand(
  monitor: Monitor,
  [sub = '', ...args]: readonly string[],
): TypedReply {
  const name = sub.toUpperCase();
  const run = BY_NAME.get(name) ?? WITHOUT_ARGUMENTS.get(name);
  if (UNSUPPORTED.has(name)) return notModelled(`SENTINEL ${name}`);
  if (run === undefined)
    return error(`ERR unknown subcommand '${sub.slice(0, 128)}'. Try SENTINEL HELP.`);
  if (args.length !== Number(BY_NAME.has(name))) return wrongArity(`sentinel|${sub.toLowerCase()}`);
  if (args.length === 0 || args[0] === monitor.settings.masterName) return run(monitor);
  return name === 'GET-MASTER-ADDR-BY-NAME' ? { nilList: true } : NO_SUCH_MASTER;
}

export function forceFailover(monitor: Monitor): TypedReply {
  if (monitor.failover !== null) return error('INPROG Failover already in progress');
  if (selectReplica(monitor) === undefined)
    return error('NOGOODSLAVE No suitable replica to promote');
  monitor.startFailover(true);
  return OK;
}

function checkQuorum({ peers, settings }: Monitor): TypedReply {
  const usable = 1 + peers.filter(({ isDown }) => !isDown).length;
  const problems = [
    usable < settings.quorum &&
      'Not enough available Sentinels to reach the specified quorum for this master',
    usable <= (peers.length + 1) / 2 &&
      'Not enough available Sentinels to reach the majority and authorize a failover',
  ].filter((problem) => problem !== false);
  return problems.length > 0
    ? error(`NOQUORUM ${usable} usable Sentinels. ${problems.join('. ')}`)
    : { simple: `OK ${usable} usable Sentinels. Quorum and failover authorization can be reached` };
}

function describePrimary(monitor: Monitor): TypedReply {
  const { primary, replicas, peers, settings, configEpoch } = monitor;
  return describe(monitor, primary, {
    ...describeRole(monitor, primary),
    'config-epoch': configEpoch,
    'num-slaves': replicas.length,
    'num-other-sentinels': peers.length,
    quorum: settings.quorum,
    'failover-timeout': settings.failoverTimeoutMs,
    'parallel-syncs': 1,
  });
}

function describeReplicas(monitor: Monitor): TypedReply {
  return monitor.replicas.map((replica) => {
    const { info } = replica;
    // A Sentinel starts with the members known, and has their INFO a moment later.
    const primary = info === null ? monitor.primary.node : info.primary;
    const [host, port] = primary === null ? ['?', '0'] : monitor.getAddress(primary);
    return describe(monitor, replica, {
      ...describeRole(monitor, replica),
      'master-link-down-time': info?.linkDownMs ?? 0,
      'master-link-status': info?.isLinkUp === true ? 'ok' : 'err',
      'master-host': host,
      'master-port': port,
      'slave-priority': 100,
      'slave-repl-offset': primary === null ? 0 : (info?.offset ?? 0),
      'replica-announced': 1,
    });
  });
}

function describePeers(monitor: Monitor): TypedReply {
  return monitor.peers.map((peer) => {
    const { leader = null, epoch = 0 } = peer.vote ?? {};
    return describe(monitor, peer, {
      'last-hello-message': monitor.nowMs - peer.lastPongMs,
      'voted-leader': leader === null ? '?' : monitor.getRunId(leader),
      'voted-leader-epoch': epoch,
    });
  });
}

function describeRole({ nowMs }: Monitor, member: Instance): Fields {
  return {
    'info-refresh': member.info === null ? 0 : nowMs - member.infoMs,
    'role-reported': member.reportsPrimaryRole ? 'master' : 'slave',
    'role-reported-time': nowMs - member.roleChangedMs,
  };
}

/** Redis' `addReplySentinelRedisInstance`. */
function describe(monitor: Monitor, instance: Instance, more: Fields): TypedReply {
  const { nowMs, failover } = monitor;
  const [type, name] = monitor.identify(instance);
  const [ip, port] = monitor.getAddress(instance.node);
  const isFailingOver = type === 'master' && failover !== null;
  const flags = [
    instance.isDown && 's_down',
    type === 'master' && monitor.isObjectivelyDown && 'o_down',
    type,
    instance.isDisconnected(nowMs) && 'disconnected',
    isFailingOver && 'failover_in_progress',
    instance === failover?.promoted && 'promoted',
  ];
  const fields: Fields = {
    name,
    ip,
    port,
    runid: type === 'sentinel' ? name : (instance.info?.runId ?? ''),
    flags: flags.filter((flag) => flag !== false).join(','),
    'link-pending-commands': Number(instance.pendingSinceMs !== null),
    'link-refcount': 1,
    ...(isFailingOver && { 'failover-state': failover.state }),
    'last-ping-sent': nowMs - (instance.pendingSinceMs ?? nowMs),
    'last-ok-ping-reply': nowMs - instance.lastPongMs,
    'last-ping-reply': nowMs - instance.lastPongMs,
    ...(instance.downSinceMs !== null && { 's-down-time': nowMs - instance.downSinceMs }),
    'down-after-milliseconds': monitor.settings.downAfterMs,
    ...more,
  };
  return { map: Object.entries(fields).map(([key, value]) => [key, String(value)]) };
}
