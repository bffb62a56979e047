import type { EventLoop } from './event-loop.ts';
import { parseIpv6 } from './ipv6.ts';
import { errorNumber } from './uv.ts';

type Answer = { oncomplete(error: unknown, ...answer: unknown[]): void };

// The Node.js library assigns all properties of a request.
// eslint-disable-next-line @typescript-eslint/no-extraneous-class
class RequestWrap {}

const NOT_FOUND = 'ENOTFOUND';
const NAME_SERVER = ['127.0.0.53', 53];

/**
 * Implements the `cares_wrap` binding behind `dns`. Each node's name resolves to one IPv4 address.
 */
export function namesBinding(loop: EventLoop): object {
  const later = (request: Answer, answer: () => readonly unknown[]): number => {
    loop.later('lookup', () => {
      request.oncomplete(...(answer() as [unknown, ...unknown[]]));
    });
    return 0;
  };

  /** Fails a DNS query, because simulated machines only have `A` records. */
  const none = (request: Answer): number => later(request, () => [NOT_FOUND]);
  class ChannelWrap {
    queryA(request: Answer, hostname: string): number {
      return later(request, () => {
        if (loop.isNameless(hostname)) return ['ETIMEOUT'];
        const address = loop.lookUp(hostname);
        return address === null ? [NOT_FOUND] : [null, [address], [0]];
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
    Object.defineProperty(ChannelWrap.prototype, `query${kind}`, { value: none });
  for (const name of ['queryNaptr', 'querySoa', 'getHostByAddr'])
    Object.defineProperty(ChannelWrap.prototype, name, { value: none });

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
    getaddrinfo: (request: Answer, hostname: string, family: number) =>
      later(request, () => {
        if (loop.isNameless(hostname)) return [errorNumber('EAI_AGAIN')];
        const address = family === 6 ? null : loop.lookUp(hostname);
        return address === null ? [errorNumber('EAI_NONAME')] : [null, [address]];
      }),
    getnameinfo: (request: Answer, address: string, port: number) =>
      later(request, () => [null, loop.nameOf(address) ?? address, String(port)]),
    convertIpv6StringToBuffer: parseIpv6,
  };
}
