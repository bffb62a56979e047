import { Redlock } from '@sesamecare-oss/redlock';
import Redis from 'ioredis';

export function client({ servers, timeoutMs }) {
  const connect = (host) => new Redis({ host, commandTimeout: 500 }).on('error', () => {});
  const redlock = new Redlock(servers.map(connect));
  return {
    withLock: (key, work) =>
      redlock.using([key], timeoutMs, (signal) => work({ isHeld: () => !signal.aborted })),
  };
}
