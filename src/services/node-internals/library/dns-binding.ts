import type { EventLoop } from './event-loop.ts';
import { parseIpv6 } from './ipv6.ts';
import { getErrorNumber } from './uv.ts';

type DnsRequest = { oncomplete(error: unknown, ...getResult: unknown[]): void };

// The Node.js library assigns all properties of a request.
// eslint-disable-next-line @typescript-eslint/no-extraneous-class
class RequestWrap {}

const NOT_FOUND = 'ENOTFOUND';
const NAME_SERVER = ['127.0.0.53', 53];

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

  /** Fails a DNS query, because simulated machines only have `A` records. */
  const failQuery = (request: DnsRequest): number => completeLater(request, () => [NOT_FOUND]);
  class ChannelWrap {
    queryA(request: DnsRequest, hostname: string): number {
      return completeLater(request, () => {
        if (loop.isLookupFailing(hostname)) return ['ETIMEOUT'];
        const addresses = loop.lookUp(hostname);
        return addresses.length === 0 ? [NOT_FOUND] : [null, addresses, addresses.map(() => 0)];
      });
    }

    getServers(): unknown[] {
      return [[...NAME_SERVER]];
    }

    setServers(): number {
      return 0;
    }

    setLocalAddress(): void {
      // There is one name server, which every address can reach.
    }

    cancel(): void {
      // Queries complete immediately, so there is nothing to cancel.
    }
  }
  for (const kind of ['Any', 'Aaaa', 'Caa', 'Cname', 'Mx', 'Ns', 'Txt', 'Tlsa', 'Srv', 'Ptr'])
    Object.defineProperty(ChannelWrap.prototype, `query${kind}`, { value: failQuery });
  for (const name of ['queryNaptr', 'querySoa', 'getHostByAddr'])
    Object.defineProperty(ChannelWrap.prototype, name, { value: failQuery });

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
      completeLater(request, () => [null, loop.nameOf(address) ?? address, String(port)]),
    convertIpv6StringToBuffer: parseIpv6,
  };
}
