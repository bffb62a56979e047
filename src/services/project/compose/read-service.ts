import { type Service, MAX_SERVERS } from '../service.ts';
import { SERVERS, type ClusterRole, type ServerOptions } from '../../servers/index.ts';
import { UnsupportedSetting, type ComposeValue } from './compose-value.ts';
import { Container } from './container.ts';
import type { Findings } from './findings.ts';
import { findServer, isProxy, isTool } from './images.ts';
import type { ComposeModel, ServiceDefinition } from './load-model.ts';
import { listMounts } from './mounts.ts';
import { readPortEntry, type PortMapping } from './ports.ts';
import { readProgram, runsNode } from './program.ts';
import { readServer } from './server-settings.ts';
import { reportUnusedKeys } from './service-keys.ts';

/** One service of a Compose file, before it is connected to the others. */
export type ReadService = {
  readonly container: Container;
  readonly ports: readonly PortMapping[];
  readonly replicas: number;
} & (
  | {
      readonly kind: 'server';
      readonly server: string;
      readonly role: ClusterRole | null;
      options: ServerOptions;
    }
  | { readonly kind: 'program' | 'tool' | 'proxy' | 'unknown'; readonly service: Service }
);

export function readService(
  definition: ServiceDefinition,
  model: ComposeModel,
  findings: Findings,
): ReadService {
  const { value } = definition;
  const build = findBuild(value, model);
  if (!build.isSet && !value.get('image').isSet && !value.get('provider').isSet)
    value.reject(
      'the service has neither `image` nor `build`',
      'add one of them. If this file overrides another, list both in `compose.files`',
    );
  const container = new Container(definition, build, findings);
  const { base } = container.image;
  const mounts = listMounts(definition, model, (read) => findings.attempt('volumes', read));
  const ports = [...value.get('ports').items(), ...value.get('expose').items()].flatMap(
    (entry) => findings.attempt(null, () => readPortEntry(entry)) ?? [],
  );
  const replicas = findings.attempt('replicas', () => readReplicas(value)) ?? 1;
  const server = findServer(base);
  const isNode = server === undefined && runsNode(container);
  reportUnusedKeys(container, isNode);
  if (server !== undefined) {
    const { options = {}, role = null } =
      findings.attempt(null, () => readServer(server, container, mounts)) ?? {};
    const port =
      role?.kind === 'sentinel' ? role.port : Number(options['port'] ?? SERVERS[server]!.port);
    const isForwarded = ({ target }: PortMapping): boolean =>
      SERVERS[server]!.image!.forwardedPorts?.test(String(target)) === true;
    const own = ports.map((mapping) =>
      isForwarded(mapping) ? { ...mapping, target: port } : mapping,
    );
    return {
      kind: 'server',
      server,
      options,
      role,
      container,
      replicas,
      ports: withHostNetwork(value, [...own, { published: null, target: port }]),
    };
  }
  const declared = [...container.image.exposed, Number(container.plainEnv['PORT'])].filter(
    (port) => port > 0 && port < 65_536,
  );
  const all = withHostNetwork(value, [
    ...ports,
    ...declared.map((target) => ({ published: null, target })),
  ]);
  // An image that could not be determined has been reported already.
  if (!isNode && base !== '') rejectImage(container, all[0]?.target);
  const service = readProgram(container, mounts, isNode);
  const kind = isNode ? 'program' : isTool(base) ? 'tool' : isProxy(base) ? 'proxy' : 'unknown';
  return { kind, service, container, replicas, ports: all };
}

/** Services often share one image, which only one of them builds. */
function findBuild(service: ComposeValue, { services }: ComposeModel): ComposeValue {
  const getImage = (value: ComposeValue): string =>
    value
      .get('image')
      .scalar()
      .text.replace(/:latest$/, '');
  if (service.get('build').isSet || getImage(service) === '') return service.get('build');
  const builder = [...services.values()].find(
    ({ value }) => value.get('build').isSet && getImage(value) === getImage(service),
  );
  return (builder?.value ?? service).get('build');
}

function readReplicas(service: ComposeValue): number {
  const written = [service.get('deploy').get('replicas'), service.get('scale')].find(
    ({ isSet }) => isSet,
  );
  if (written === undefined) return 1;
  if (written.count() > MAX_SERVERS)
    written.unsupported(
      `expected at most ${MAX_SERVERS} replicas (got ${written.text()})`,
      "lower it, or set the service's `replicas` under `services`",
    );
  return written.count();
}

/** On the host's network, every port of a container is a port of `localhost`. */
function withHostNetwork(
  service: ComposeValue,
  ports: readonly PortMapping[],
): readonly PortMapping[] {
  if (service.get('network_mode').scalar().text !== 'host') return ports;
  return ports.map(({ target }) => ({ published: target, target }));
}

export function rejectService({ value, findings }: Container, message: string, fix: string): void {
  findings.add(null, new UnsupportedSetting(value.place, message, fix));
}

function rejectImage(
  { value, image, context, findings }: Container,
  port: number | undefined,
): void {
  const stub = `http({ ... }${port === undefined || port === 80 ? '' : `, { port: ${port} }`})`;
  const replacement = isProxy(image.base) ? "gateway({ to: 'http://api:3000' })" : stub;
  const message =
    context === null
      ? `the image ${image.base} cannot be simulated`
      : `the Dockerfile is based on ${image.base}, and does not start Node.js`;
  const fix =
    `replace the service with ${findings.formatOverride(replacement)}, or remove it with ${findings.formatOverride('null')}.` +
    (isTool(image.base) || isProxy(image.base)
      ? ''
      : " If it is a Node.js program of this project, write { command: 'npm start' } there.");
  findings.add(
    'command',
    new UnsupportedSetting(value.get(context === null ? 'image' : 'build').place, message, fix),
  );
}
