import { createUuid, shuffle } from '../broker-context.ts';
import { findTopic, NO_LEADER, OFFSETS_TOPIC } from '../controller/metadata.ts';
import { ERROR, type ErrorCode } from '../errors.ts';
import { getGroupPartition } from '../groups/coordinator.ts';
import type { Group } from '../groups/group.ts';
import type { Handlers } from '../wire/client-connection.ts';
import { getEndpoint, type RequestDeps } from './request-deps.ts';
import type { TopicAdmin } from './topic-admin.ts';

/** `group.min.session.timeout.ms` and `group.max.session.timeout.ms` */
const [MIN_SESSION_MS, MAX_SESSION_MS] = [6_000, 1_800_000];
const GROUP_KEY = 0;
const BATCHED_LEAVE_VERSION = 3;

/** Handles the requests with which consumers find, join and leave their groups. */
export function createMembershipHandlers(deps: RequestDeps, admin: TopicAdmin): Handlers {
  const { context, controller, coordinator } = deps;
  const findGroup = (groupId: string, creates = false): Group | ErrorCode => {
    const shard = groupId === '' ? ERROR.invalidGroupId : coordinator.findShard(groupId);
    if (typeof shard === 'number') return shard;
    return creates
      ? shard.getOrCreate(groupId)
      : (shard.groups.get(groupId) ?? ERROR.unknownMember);
  };
  /** The first request creates the offsets topic, and has to be repeated. */
  const locate = (key: string, keyType: number) => {
    // InitProducerId rejects transactions by name.
    if (keyType !== GROUP_KEY) return { key, ...getEndpoint(context, context.id) };
    const topic = findTopic(controller.metadata, OFFSETS_TOPIC);
    if (topic === undefined) admin.autoCreate(OFFSETS_TOPIC);
    const leader = topic?.partitions[getGroupPartition(key, context.nodes.size)]?.leader;
    if (leader === undefined || leader === NO_LEADER)
      return { key, errorCode: ERROR.coordinatorNotAvailable, nodeId: -1, host: '', port: -1 };
    return { key, ...getEndpoint(context, leader) };
  };
  return {
    FindCoordinator: ({ key, keyType, coordinatorKeys }, { respond }) => {
      if (coordinatorKeys.length === 0) respond(locate(key, keyType));
      else respond({ coordinators: coordinatorKeys.map((one) => locate(one, keyType)) });
    },

    JoinGroup: (request, { version, clientId, clientHost, respond }) => {
      const { groupId, memberId, groupInstanceId, sessionTimeoutMs, protocolType } = request;
      const isValid = sessionTimeoutMs >= MIN_SESSION_MS && sessionTimeoutMs <= MAX_SESSION_MS;
      const group = isValid ? findGroup(groupId, memberId === '') : ERROR.invalidSessionTimeout;
      if (typeof group === 'number') {
        respond({ errorCode: group, memberId });
        return;
      }
      const info = {
        memberId,
        groupInstanceId,
        clientId,
        clientHost,
        sessionTimeoutMs,
        rebalanceTimeoutMs: version === 0 ? sessionTimeoutMs : request.rebalanceTimeoutMs,
        protocolType,
        protocols: request.protocols,
      };
      const newId = memberId === '' ? `${groupInstanceId ?? clientId}-${formatUuid(deps)}` : null;
      group.join(info, { newId, version }, respond);
    },

    SyncGroup: (request, { respond }) => {
      const group = findGroup(request.groupId);
      if (typeof group === 'number') {
        const isLoading = group === ERROR.coordinatorLoadInProgress;
        respond({ errorCode: isLoading ? ERROR.rebalanceInProgress : group });
        return;
      }
      const assignments = new Map(request.assignments.map((one) => [one.memberId, one.assignment]));
      group.sync(request, request.generationId, assignments, (errorCode, assignment) => {
        const { protocolType, protocolName } = group;
        respond({ errorCode, assignment, protocolType, protocolName });
      });
    },

    // A coordinator that is loading accepts every heartbeat.
    Heartbeat: (request, { respond }) => {
      const group = findGroup(request.groupId);
      if (typeof group !== 'number')
        respond({ errorCode: group.heartbeat(request, request.generationId) });
      else respond({ errorCode: group === ERROR.coordinatorLoadInProgress ? ERROR.none : group });
    },

    LeaveGroup: ({ groupId, memberId, members }, { version, respond }) => {
      const group = findGroup(groupId);
      const leave = (member: Parameters<Group['leave']>[0]): ErrorCode =>
        typeof group === 'number' ? group : group.leave(member);
      if (version < BATCHED_LEAVE_VERSION)
        respond({ errorCode: leave({ memberId, groupInstanceId: null }) });
      else if (typeof group === 'number' && group !== ERROR.unknownMember)
        respond({ errorCode: group });
      else respond({ members: members.map((member) => ({ ...member, errorCode: leave(member) })) });
    },

    DescribeGroups: (request, { respond }) => {
      const groups = request.groups.map((groupId) => {
        const shard = coordinator.findShard(groupId);
        if (typeof shard === 'number') return { groupId, errorCode: shard };
        const group = shard.groups.get(groupId);
        return {
          groupId,
          groupState: group?.state ?? 'Dead',
          protocolType: group?.protocolType ?? '',
          protocolData: group?.state === 'Stable' ? group.protocolName! : '',
          members: group?.describeMembers() ?? [],
        };
      });
      respond({ groups });
    },

    ListGroups: ({ statesFilter, typesFilter }, { respond }) => {
      const shards = [...coordinator.shards.values()];
      const passes = (filter: readonly string[], value: string): boolean =>
        filter.length === 0 || filter.some((one) => one.toLowerCase() === value.toLowerCase());
      const groups = shards
        .flatMap((shard) => [...shard.groups])
        .filter(([, { state }]) => passes(statesFilter, state) && passes(typesFilter, 'classic'))
        .map(([groupId, { protocolType, state }]) => ({
          groupId,
          protocolType: protocolType ?? '',
          groupState: state,
          groupType: 'classic',
        }));
      const isLoading = shards.some((shard) => shard.isLoading);
      respond({
        errorCode: isLoading ? ERROR.coordinatorLoadInProgress : ERROR.none,
        groups: shuffle(groups, context.random),
      });
    },

    DeleteGroups: ({ groupsNames }, { respond }) => {
      const deleteGroup = (groupId: string): ErrorCode => {
        const shard = coordinator.findShard(groupId);
        if (typeof shard === 'number') return shard;
        const state = shard.groups.get(groupId)?.state;
        if (state === undefined) return ERROR.groupIdNotFound;
        if (state !== 'Empty') return ERROR.nonEmptyGroup;
        shard.write({ type: 'delete-group', groupId });
        return ERROR.none;
      };
      respond({
        results: groupsNames.map((groupId) => ({ groupId, errorCode: deleteGroup(groupId) })),
      });
    },
  };
}

function formatUuid({ context }: RequestDeps): string {
  return createUuid(context.random).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
