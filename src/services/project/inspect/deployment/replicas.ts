// Finds a cluster: copies of one program whose variables or arguments name each other.

import type { Deployment, Program } from './deployment.ts';
import { readEnvironment } from './environment.ts';
import { createOptions } from './from-scripts.ts';
import { toScriptCommand, tryStart } from './start-commands.ts';

export interface ReplicaGroup {
  readonly names: readonly string[];
  /** The variable or the arguments that name the peers. */
  readonly setting: string;
}

type Launch = Pick<Program, 'processes' | 'env'> & Partial<Pick<Program, 'composeEnv'>>;

interface Candidate extends Launch {
  readonly name: string;
  /** The host names or ports by which the others can refer to it. */
  readonly addresses: readonly string[];
}

const ARGUMENTS = 'the arguments';

/** Returns null if there is a database or a broker, because that then holds the state. */
export function findReplicaGroup(deployment: Deployment): ReplicaGroup | null {
  const { programs, servers, composeHosts, hosts } = deployment;
  if (servers.size > 0) return null;
  const listAddresses = (name: string): string[] =>
    [...composeHosts, ...hosts].flatMap(([address, target]) =>
      target === name ? address.replace(/^.*:/, '') : [],
    );
  const services = programs.filter(({ isJob }) => !isJob);
  return findGroup(services.map((one) => ({ ...one, addresses: listAddresses(one.name) })));
}

/** Adds a service for each script that starts a replica on a port of its own. */
export function addReplicaScripts(deployment: Deployment): void {
  const { folder, packages, programs, findings } = deployment;
  const pack = packages.find((one) => one.folder === '.');
  if (pack === undefined) return;
  const byPorts = new Map<string, Candidate>();
  for (const [script, text] of Object.entries(pack.manifest.scripts)) {
    if (!/\d{4}|env/.test(text)) continue;
    const start = tryStart(folder, { command: toScriptCommand(script), cwd: folder });
    if ('problem' in start || start.processes.length > 1) continue;
    const addresses = listOwnPorts(start);
    if (addresses.length > 0 && !byPorts.has(addresses.join()))
      byPorts.set(addresses.join(), { ...start, name: script, addresses });
  }
  const candidates = [...byPorts.values()];
  const scripts = findGroup(candidates)?.names ?? [];
  for (const [index, script] of scripts.entries()) {
    const { processes, env, addresses } = candidates.find(({ name }) => name === script)!;
    const [name, command] = [`n${index + 1}`, toScriptCommand(script)];
    const environment = readEnvironment(deployment, '.');
    const start = { command, processes, env };
    deployment.configure(name, createOptions(deployment, pack, start, environment));
    for (const port of addresses) deployment.hosts.set(`localhost:${port}`, name);
    findings.found.push(['package.json', `${name} starts with \`${command}\``]);
    programs.push({
      name,
      folder: '.',
      processes,
      env: { ...environment.variables, ...environment.overrides, ...env },
      composeEnv: null,
      envFile: environment.file,
      isJob: false,
      hasPort: true,
    });
  }
}

function listOwnPorts({ processes, env }: Launch): string[] {
  const command = processes.at(-1)!;
  const settings = [...Object.entries(env).map((pair) => pair.join('=')), command].join(' ');
  const named = [...settings.matchAll(/(?:port|listen)[= ](?:[\w.]*:)?(\d{4,5})(?= |$)/gi)];
  return named.length > 0
    ? [...new Set(named.map(([, port]) => port!))]
    : (/(?<= )\d{4,5}(?= |$)/.exec(command) ?? []);
}

function findGroup(candidates: readonly Candidate[]): ReplicaGroup | null {
  const copies = Map.groupBy(candidates, ({ processes }) => processes.at(-1)?.split(' ')[0]);
  for (const all of copies.values()) {
    // A series such as n1, n2, n3 comes first, because the same file may also run as a gateway.
    const series = Map.groupBy(all, ({ name }) => name.replace(/\d+|[-_][a-z]$/g, ''));
    for (const members of [...series.values(), all].filter(({ length }) => length > 1)) {
      const settings = members.map((member) => listPeerSettings(member, members));
      // The roles of one program also name each other, but each in a variable of its own.
      const common = settings[0]!.find((key) => settings.every((own) => own.includes(key)));
      const isSeries = members !== all && settings.filter(({ length }) => length === 0).length <= 1;
      const setting = common ?? (isSeries ? settings.flat()[0] : undefined);
      if (setting !== undefined) return { names: members.map(({ name }) => name), setting };
    }
  }
  return null;
}

/** Lists the settings of a program that contain the address of another member. */
function listPeerSettings(member: Candidate, members: readonly Candidate[]): string[] {
  const peers = members
    .flatMap(({ addresses }) => addresses)
    .filter((address) => !member.addresses.includes(address));
  if (peers.length === 0) return [];
  const choices = peers.map((address) => RegExp.escape(address)).join('|');
  const pattern = new RegExp(`(?<![\\w-])(?:${choices})(?![\\w-])`, 'i');
  const args = member.processes.at(-1)?.replace(/^\S+/, '') ?? '';
  return Object.entries({ ...member.env, ...member.composeEnv, [ARGUMENTS]: args })
    .filter(([key, value]) => !key.startsWith('npm_') && pattern.test(value))
    .map(([key]) => key);
}
