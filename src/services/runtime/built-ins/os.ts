// Functions that do not depend on the machine come from the host's module.

import hostOs from 'node:os';

import { validate } from '../../node-internals/index.ts';
import type { Clocks } from '../globals/clocks.ts';
import { getPlatform } from '../process/platform.ts';
import type { ProcessContext } from '../process-context.ts';

const MEMORY_BYTES = 8 * 1024 ** 3;
export const CPU_COUNT = 2;
const CPU = {
  model: 'simulated',
  speed: 3_000,
  times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
};

function describeInterface(address: string, internal: boolean): hostOs.NetworkInterfaceInfo {
  const bytes = internal ? [0, 0, 0, 0, 0, 0] : [2, 0, ...address.split('.').map(Number)];
  const mac = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
  return { address, netmask: '255.0.0.0', family: 'IPv4', mac, internal, cidr: `${address}/8` };
}

/** Creates the `os` module. It reports fixed values so that runs are identical on every host. */
export function createOsModule(context: ProcessContext, clocks: Clocks): typeof hostOs {
  const user = { username: 'node', uid: 1000, gid: 1000, shell: '/bin/sh', homedir: '/root' };
  const os: typeof hostOs = {
    ...hostOs,
    EOL: '\n',
    devNull: '/dev/null',
    hostname: () => context.env.name,
    uptime: () => clocks.monotonicUs / 1e6,
    loadavg: () => [0, 0, 0],
    totalmem: () => MEMORY_BYTES,
    freemem: () => MEMORY_BYTES / 2,
    cpus: () => Array.from({ length: CPU_COUNT }, () => ({ ...CPU })),
    availableParallelism: () => CPU_COUNT,
    arch: () => getPlatform().arch,
    platform: () => getPlatform().platform,
    type: () => 'Linux',
    machine: () => 'x86_64',
    release: () => '6.1.0',
    version: () => '#1 SMP',
    homedir: () => user.homedir,
    tmpdir: () => '/tmp',
    userInfo: () => ({ ...user }) as never,
    networkInterfaces: () => ({
      lo: [describeInterface('127.0.0.1', true)],
      eth0: [describeInterface(context.tcp.address, false)],
    }),
    getPriority: (pid = 0) => {
      validate('Int32', pid, 'pid');
      return 0;
    },
    setPriority: () => undefined,
  };
  // In Node.js, `${os.hostname}` gives the result of the function.
  for (const [name, value] of Object.entries<unknown>(os)) {
    const original = Reflect.get(hostOs, name) as object;
    if (value !== original && Symbol.toPrimitive in Object(original))
      Reflect.set(value as object, Symbol.toPrimitive, value);
  }
  return os;
}
