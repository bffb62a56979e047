import { isIP } from 'node:net';

import { isLoopback } from '../../../sim/index.ts';
import type { EventLoop } from './event-loop.ts';
import { parseIpv6 } from './ipv6.ts';
import { getErrorNumber } from './uv.ts';

type DnsRequest = { oncomplete(error: unknown, ...getResult: unknown[]): void };

// The Node.js library assigns all properties of a request.
// eslint-disable-next-line @typescript-eslint/no-extraneous-class
class RequestWrap {}

const NOT_FOUND = 'ENOTFOUND';
const NAME_SERVER = ['127.0.0.53', 53] as const;

/**
 * Implements the `cares_wrap` binding behind `dns`. Names resolve only to IPv4 addresses.
 */
export function createDnsBinding(loop: EventLoop): object {
  const completeLater = (request: DnsRequest, getResult: () => readonly unknown[]): number => {
    loop.pendingLookups += 1;
    loop.scheduleCallback('lookup', () => {
      loop.pendingLookups -= 1;
      request.oncomplete(...(getResult() as [unknown, ...unknown[]]));
    });
    return 0;
  };

  class ChannelWrap {
    /** Only stored, because the simulated name server answers every query. */
    #servers: (readonly [address: string, port: number])[] = [NAME_SERVER];
    #cancellations = 0;

    static {
      // Simulated machines only have `A` records.
      function value(this: ChannelWrap, request: DnsRequest): number {
        return this.#query(request, () => [NOT_FOUND]);
      }
      for (const kind of 'Any Aaaa Caa Cname Mx Ns Txt Tlsa Srv Ptr Naptr Soa'.split(' '))
        Object.defineProperty(this.prototype, `query${kind}`, { value });
    }

    #query(request: DnsRequest, getResult: () => readonly unknown[]): number {
      const before = this.#cancellations;
      return completeLater(request, () =>
        this.#cancellations === before ? getResult() : ['ECANCELLED'],
      );
    }

    getHostByAddr(request: DnsRequest, address: string): number {
      if (isIP(address) === 0) return getErrorNumber('EINVAL');
      return this.#query(request, () => [NOT_FOUND]);
    }

    queryA(request: DnsRequest, hostname: string): number {
      return this.#query(request, () => {
        if (loop.isLookupFailing(hostname)) return ['ETIMEOUT'];
        const addresses = loop.lookUp(hostname);
        return addresses.length === 0 ? [NOT_FOUND] : [null, addresses, addresses.map(() => 0)];
      });
    }

    getServers(): unknown[] {
      return this.#servers.map((server) => [...server]);
    }

    setServers(servers: readonly [family: number, address: string, port: number][]): number {
      this.#servers = servers.map(([, address, port]) => [address, port]);
      return 0;
    }

    setLocalAddress(): void {
      // There is one name server, which every address can reach.
    }

    cancel(): void {
      this.#cancellations += 1;
    }
  }

  return {
    GetAddrInfoReqWrap: RequestWrap,
    GetNameInfoReqWrap: RequestWrap,
    QueryReqWrap: RequestWrap,
    ChannelWrap,
    AI_ADDRCONFIG: 32,
    AI_ALL: 16,
    AI_V4MAPPED: 8,
    DNS_ORDER_VERBATIM: 0,
    DNS_ORDER_IPV4_FIRST: 1,
    DNS_ORDER_IPV6_FIRST: 2,
    strerror: String,
    getaddrinfo: (request: DnsRequest, hostname: string, family: number) =>
      completeLater(request, () => {
        if (loop.isLookupFailing(hostname)) return [getErrorNumber('EAI_AGAIN')];
        const addresses = family === 6 ? [] : loop.lookUp(hostname);
        return addresses.length === 0 ? [getErrorNumber('EAI_NONAME')] : [null, addresses];
      }),
    getnameinfo: (request: DnsRequest, address: string, port: number) =>
      completeLater(request, () => {
        const name = isLoopback(address) ? 'localhost' : loop.nameOf(address);
        return [null, name ?? address, String(port)];
      }),
    convertIpv6StringToBuffer: parseIpv6,
  };
}
