import { findDoubt, proposeCondition, readText, shorten } from '../wire/index.ts';
import { stripQuery } from '../activity/request-kinds.ts';
import {
  findFinalExit,
  type Request,
  type ServiceActivity,
  type Traffic,
} from '../activity/service-activity.ts';
import { quoteLogLine } from '../activity/service-notes.ts';
import type { World } from '../../scenario/run/world.ts';
import { askForRule } from '../activity/success-rules.ts';

const MAX_ADVICE = 3;
const MAX_BODY_LENGTH = 200;

/** Returns the likely fixes for traffic in which nothing succeeded, the most likely first. */
export function adviseOnFailedRequests(
  { faults }: World,
  activity: ServiceActivity,
  { requests, failedConnections, unknownHosts }: Traffic,
): string[] {
  const { simulation } = activity;
  const names = simulation.hosts
    .filter(({ id }) => !activity.clients.has(id))
    .map(({ name }) => name);
  const hadFaults = faults.reports().some(({ effect }) => effect > 0);
  const responded = requests.filter(({ status }) => status !== null);
  const advice = new Set([
    ...unknownHosts.map((host) => `No service is named ${host}. Use one of: ${names.join(', ')}.`),
    ...responded.slice(0, 1).map((request) => adviseOnResponse(activity, request)),
    ...failedConnections.flatMap(({ from, peer, port }) =>
      peer === from
        ? [
            `In a client, localhost is the client itself. Use the service's name: ${names.join(', ')}.`,
          ]
        : adviseOnPort(activity, peer, port),
    ),
  ]);
  if (advice.size === 0 && hadFaults)
    advice.add('Faults may have prevented it. End them earlier, or let the clients retry.');
  if (advice.size === 0 && failedConnections.length > 0)
    advice.add('The service was not listening yet. Let the clients wait or retry.');
  if (advice.size === 0)
    advice.add(
      'No response arrived. `splitbrain show last --timeline` shows what the service did.',
    );
  return [...advice].slice(0, MAX_ADVICE);
}

function adviseOnPort({ services }: ServiceActivity, peer: number, port: number): string[] {
  const service = services.get(peer);
  if (service === undefined) return [];
  const { host, ports, acceptedConnections } = service.machine;
  if (findFinalExit(service) !== undefined)
    return [`Check why ${host.name} exits. A service gets only the variables under its \`env\`.`];
  if (host.isDown || ports.includes(port)) return [];
  if (ports.length > 0)
    return [`${host.name} listens on port ${ports.join(', ')}, not on ${port}.`];
  if (acceptedConnections > 0) return [];
  return [
    `${host.name} is running but listens on no port. Check what it waits for, and that \`entry\` starts the server.${quoteLogLine(service.lastLogLine)}`,
  ];
}

function adviseOnResponse(activity: ServiceActivity, request: Request): string {
  const { services, simulation } = activity;
  const { peer, method, path, status, grpcStatus } = request;
  const response = grpcStatus === undefined ? String(status) : `gRPC status ${grpcStatus}`;
  const summary = `${simulation.nameOf(peer)} responded ${response} to ${method} ${stripQuery(path)}.`;
  if (grpcStatus === undefined && status! < 400)
    return `${summary} ${adviseOnRejection(activity, request)}`;
  if (grpcStatus !== undefined || status! >= 500)
    return `${summary} Check its \`env\` and the services that it depends on.${quoteLogLine(services.get(peer)?.lastLogLine ?? null)}`;
  const part = [401, 403].includes(status!)
    ? 'credentials (the `headers` and `cookies` options)'
    : [404, 405].includes(status!)
      ? 'method and path'
      : 'body and parameters';
  return `${summary} Check the request's ${part}. If the test expects this status, set \`expectedStatuses: [${status!}]\`.`;
}

function adviseOnRejection(activity: ServiceActivity, request: Request): string {
  const { peer, status, response, succeeded } = request;
  const service = activity.getResponder(peer);
  const body = shorten(readText(response!), MAX_BODY_LENGTH);
  if (succeeded === false)
    return `services.${service}.succeeded returned false for it: ${response!.headers['location'] ?? body}`;
  const doubt = findDoubt(request);
  if (doubt === null) return `The body is an error: ${body}`;
  if (status! >= 300)
    return `It redirects to the login page, so check the request's credentials. ${askForRule(service, doubt.condition)}`;
  const { requests } = activity.collectTraffic((other) => activity.getResponder(other) === service);
  return `The body seems to be an error: ${body}. ${askForRule(service, proposeCondition(requests) ?? doubt.condition)}`;
}
