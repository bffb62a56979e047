import { getPort, joinClusters, type Member, type ReadServer } from './clusters.ts';
import type { ComposeValue } from './compose-value.ts';
import { listDependencies } from './dependencies.ts';
import { listHostNames } from './names.ts';
import { rejectService, type ReadService } from './read-service.ts';
import { formatCommand } from './server-settings.ts';

/** The effect of the user's `services` option on a Compose service. */
interface Overrides {
  readonly isReplaced: (name: string) => boolean;
  readonly isWanted: (name: string) => boolean;
}

/** Such as `migrate`, `db-seed` and `init_db`, but not `seed-service`. */
const JOB_NAME =
  /^(?!.*(service|server|api|worker)$)(.*[-_.])?(migrat[a-z]*|seed[a-z]*|init|setup|bootstrap)($|[-_.])/i;

/** Decides which services are simulated, and under which names they are reached. */
export class Topology {
  readonly kept: readonly ReadService[];
  readonly #all: readonly ReadService[];
  readonly #overrides: Overrides;
  /** The containers that are part of a cluster. */
  readonly #members: ReadonlyMap<ReadService, Member>;

  constructor(all: readonly ReadService[], overrides: Overrides) {
    this.#all = all;
    this.#overrides = overrides;
    const needed = all.filter((read) => !this.#skipIfUnneeded(read));
    const servers = needed.filter(
      (read): read is ReadServer =>
        read.kind === 'server' && !overrides.isReplaced(read.container.name),
    );
    this.#members = joinClusters(servers, all);
    for (const server of servers) this.#checkDatabases(server);
    this.kept = needed.filter((read) => (this.#members.get(read)?.first ?? read) === read);
  }

  /** Returns the key in `services` of a simulated service. */
  findKey(name: string): string | undefined {
    const read = this.#all.find(({ container }) => container.name === name);
    const service = read && (this.#members.get(read)?.first ?? read);
    return service !== undefined && this.kept.includes(service)
      ? service.container.findings.service
      : undefined;
  }

  isJob({ container, ports, ...read }: ReadService): boolean {
    const { name, value, findings } = container;
    const isAwaited = this.#all.some((other) =>
      listDependencies(other.container.value).some(
        (one) => one.name === name && one.condition === 'completed',
      ),
    );
    if (isAwaited) return true;
    const restarts = read.kind !== 'server' && /always|unless/.test(read.service.restart ?? '');
    if (!JOB_NAME.test(name) || restarts || ports.some(({ published }) => published !== null))
      return false;
    findings.note(
      value.place,
      `${name} is treated as a one-off job because of its name. If it keeps running, set \`job: false\`.`,
      'job',
    );
    return true;
  }

  #skipIfUnneeded(read: ReadService): boolean {
    const { name, value, findings } = read.container;
    if (this.#overrides.isWanted(name) || this.#overrides.isReplaced(name)) return false;
    const reason = this.#findReasonToSkip(read);
    if (reason === null) return false;
    findings.notes.length = findings.problems.length = 0;
    findings.note(value.place, `${name} is skipped: ${reason}.`);
    return true;
  }

  #findReasonToSkip(read: ReadService): string | null {
    const { name, value } = read.container;
    if (read.replicas === 0) return 'it has no replicas';
    if (read.kind === 'server' && read.role?.kind === 'helper') return read.role.reason;
    if (
      read.kind === 'server' &&
      read.server === 'mongodb' &&
      read.container.findings.problems.length > 0
    )
      return /rs\.initiate/.test(formatCommand(value)) && !/\bmongod\s/.test(formatCommand(value))
        ? 'the simulated MongoDB is already a replica set'
        : null;
    const users = this.#listPrograms().filter(
      (program) => program !== read && this.#uses(program, read),
    );
    if (users.length > 0) return null;
    if (read.kind === 'tool') return 'it is a tool that no service depends on';
    if (read.kind === 'proxy')
      return 'no service depends on it, so clients call the services directly';
    const servesKafka = this.#all.some(
      (other) =>
        other.kind === 'server' &&
        other.server === 'kafka' &&
        listDependencies(other.container.value).some((one) => one.name === name),
    );
    return read.kind === 'server' && read.server === 'zookeeper' && servesKafka
      ? 'the simulated Kafka does not need it'
      : null;
  }

  #listPrograms(): ReadService[] {
    return this.#all.filter(
      ({ kind, container }) => kind === 'program' && !this.#overrides.isReplaced(container.name),
    );
  }

  /** Whether a program depends on a service, or has one of its names in a variable. */
  #uses({ container }: ReadService, { container: { name, value } }: ReadService): boolean {
    if (listDependencies(container.value).some((one) => one.name === name)) return true;
    const hosts = listHostNames(name, value).map(([host]) => host);
    return Object.values(container.plainEnv).some((text) =>
      text.split(/\/\/|[@,\s]/).some((part) => hosts.includes(part.split(/[:/]/)[0]!)),
    );
  }

  /** Returns a program's variable with the port on which the simulated cluster listens. */
  redirect(text: string): string {
    let changed = text;
    for (const [read, { port }] of this.#members) {
      const { name, value } = read.container;
      const hosts = listHostNames(name, value).map(
        ([host]) => `${host}:${getPort(read as ReadServer)}`,
      );
      changed = changed.replaceAll(/[\w.-]+:\d+/g, (address) =>
        hosts.includes(address) ? address.replace(/\d+$/, String(port)) : address,
      );
    }
    return changed;
  }

  #checkDatabases(read: ReadServer): void {
    const { container, server } = read;
    const { findings } = container;
    const databases = server === 'postgres' ? this.#listDatabases(read) : [];
    if (databases.length > 1)
      rejectService(
        container,
        `the services use the databases ${databases.join(' and ')}, but a simulated PostgreSQL server has only one`,
        `add a postgres() server for each and change the URLs in \`env\`. If they can share their tables, write ${findings.formatOverride('postgres({ ... })')}`,
      );
  }

  /** Lists the databases that different programs use on a server. */
  #listDatabases({ container: { name, value } }: ReadService): string[] {
    const hosts = listHostNames(name, value).map(([host]) => host);
    const used = this.#listPrograms().flatMap(({ container }) => {
      const urls = Object.entries(container.plainEnv)
        .filter(([key]) => !/TEST|SHADOW/.test(key))
        .map(
          ([, text]) =>
            /^postgres(?:ql)?:\/\/(?:.*@)?([\w.-]+)(?::\d+)?\/([\w-]+)/.exec(text) ?? [],
        );
      return urls.find(([, host = '']) => hosts.includes(host))?.[2] ?? [];
    });
    return [...new Set(used)];
  }

  /** Returns the `hosts` option for the aliases and published ports of the simulated services. */
  listHosts(): Record<string, string> {
    const hosts = new Map([['host.docker.internal', 'localhost']]);
    const owners = new Map(
      this.kept.map(({ container: { findings } }) => [
        findings.service.toLowerCase(),
        findings.service,
      ]),
    );
    const services = [...new Set([...this.kept, ...this.#members.keys()])];
    const getTarget = (read: ReadService): string =>
      this.#members.get(read)?.host ?? read.container.findings.service;
    const add = (
      host: string,
      target: string,
      { container }: ReadService,
      value: ComposeValue,
    ): void => {
      const key = host.toLowerCase();
      const known = owners.get(key) ?? hosts.get(key);
      if (known === undefined) hosts.set(key, target);
      else if (known !== target && !target.startsWith(known))
        container.findings.note(
          value.place,
          `${host} leads to ${known}, and not also to ${target}.`,
        );
    };
    for (const read of services) {
      const { name, value, findings } = read.container;
      const target = getTarget(read);
      if (findings.service !== name && !this.#members.has(read))
        findings.note(
          value.place,
          `${name} is named ${findings.service} in the simulation. Both names reach it.`,
        );
      for (const [host, source] of listHostNames(name, value)) add(host, target, read, source);
      for (const { published, target: port } of read.ports)
        if (published !== null)
          add(
            `localhost:${published}`,
            `${target}:${this.#members.get(read)?.port ?? port}`,
            read,
            value.get('ports'),
          );
      for (const link of value.get('links').items()) {
        const [other, alias] = link.scalar().text.split(':');
        const linked = services.find(({ container }) => container.name === other);
        if (alias !== undefined && linked !== undefined) add(alias, getTarget(linked), read, link);
      }
      for (const [host, address] of value.get('extra_hosts').entries())
        if (host === 'localhost' || hosts.get(host) === 'localhost') continue;
        else if (/^(host-gateway|127\.|172\.17\.0\.1$)/.test(address.scalar().text))
          add(host, 'localhost', read, address);
        else
          findings.note(
            address.place,
            `${host} is unreachable from ${name}. To stub it, add it to \`hosts\`.`,
          );
    }
    return Object.fromEntries(hosts);
  }
}
