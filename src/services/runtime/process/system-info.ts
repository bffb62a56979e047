// Fixed values for the machine information on `process`, so that runs are identical on every host.

import { createNodeError, validate } from '../../node-internals/index.ts';
import type { Clocks } from '../globals/clocks.ts';

const MEMORY = {
  rss: 60_000_000,
  heapTotal: 30_000_000,
  heapUsed: 20_000_000,
  external: 2_000_000,
  arrayBuffers: 100_000,
};
const RESOURCE_COUNTERS = [
  'sharedMemorySize',
  'unsharedDataSize',
  'unsharedStackSize',
  'minorPageFault',
  'majorPageFault',
  'swappedOut',
  'fsRead',
  'fsWrite',
  'ipcSent',
  'ipcReceived',
  'signalsCount',
  'voluntaryContextSwitches',
  'involuntaryContextSwitches',
];
const REPORT_SETTINGS = {
  directory: '',
  filename: '',
  compact: false,
  excludeEnv: false,
  excludeNetwork: false,
  signal: 'SIGUSR2',
  reportOnFatalError: false,
  reportOnSignal: false,
  reportOnUncaughtException: false,
};
const hostCpuUsage = process.cpuUsage.bind(process);
const USER = 1000;
const AVAILABLE_BYTES = 4_000_000_000;

/**
 * Properties that describe the Node.js release. They are copied from the host, because programs use
 * them for feature detection.
 */
export const RELEASE_PROPERTIES = ['version', 'versions', 'release', 'features'] as const;

/** The process does not run as root, so it can only keep its user and group. */
function createIdSetter(syscall: string): (id: number | string) => void {
  return (id) => {
    if (typeof id !== 'number' && typeof id !== 'string')
      throw createNodeError('ERR_INVALID_ARG_TYPE', 'id', ['number', 'string'], id);
    if (id === USER || id === 'node') return;
    throw createPermissionError(syscall);
  };
}

function createPermissionError(syscall: string): Error {
  return Object.assign(new Error('EPERM, Operation not permitted'), { code: 'EPERM', syscall });
}

export function createSystemInfo(clocks: Clocks): Readonly<Record<string, unknown>> {
  const header = {
    reportVersion: 3,
    arch: 'x64',
    platform: 'linux',
    glibcVersionRuntime: '2.36',
    glibcVersionCompiler: '2.28',
  };
  const cpuUsage = (previous?: NodeJS.CpuUsage): NodeJS.CpuUsage => {
    // The host throws the error for an invalid argument.
    if (previous) hostCpuUsage(previous);
    return { user: clocks.cpuUs - (previous?.user || 0), system: 0 };
  };
  return {
    arch: 'x64',
    platform: 'linux',
    config: { target_defaults: {}, variables: { napi_build_version: process.versions['napi'] } },
    execPath: '/usr/local/bin/node',
    argv0: 'node',
    title: 'node',
    execArgv: [],
    debugPort: 9229,
    ppid: 1,
    moduleLoadList: [],
    report: {
      ...REPORT_SETTINGS,
      getReport: (error: unknown = {}) => {
        validate('Object', error, 'err');
        return { header, sharedObjects: [] };
      },
    },
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    constrainedMemory: () => 0,
    availableMemory: () => AVAILABLE_BYTES,
    cpuUsage,
    threadCpuUsage: cpuUsage,
    resourceUsage: () => ({
      userCPUTime: cpuUsage().user,
      systemCPUTime: 0,
      maxRSS: Math.round(MEMORY.rss / 1_024),
      ...Object.fromEntries(RESOURCE_COUNTERS.map((name) => [name, 0])),
    }),
    getuid: () => USER,
    geteuid: () => USER,
    getgid: () => USER,
    getegid: () => USER,
    getgroups: () => [USER],
    setgroups: () => {
      throw createPermissionError('setgroups');
    },
    initgroups: () => {
      throw createPermissionError('initgroups');
    },
    ...Object.fromEntries(
      ['setuid', 'seteuid', 'setgid', 'setegid'].map((name) => [name, createIdSetter(name)]),
    ),
    _getActiveHandles: () => [],
    _getActiveRequests: () => [],
  };
}
