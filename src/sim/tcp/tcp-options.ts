/** What Linux calls sysctls; the defaults are its own. */
export interface TcpOptions {
  /** Bytes that wait to be read; the window that a sender sees is what is left. */
  readonly receiveBufferBytes: number;
  /** Bytes that were written and not yet acknowledged. */
  readonly sendBufferBytes: number;
  /** How often a connection is asked for again before it fails with ETIMEDOUT: after 127 s. */
  readonly synRetries: number;
  /** How often the same bytes are sent again before the connection fails with ETIMEDOUT: after some 15 minutes. */
  readonly dataRetries: number;
  readonly firstRetryUs: number;
  readonly shortestRetryUs: number;
  readonly longestRetryUs: number;
  /** How long a machine still answers for a connection that has ended. */
  readonly timeWaitUs: number;
}

export const TCP_DEFAULTS: TcpOptions = {
  receiveBufferBytes: 131_072,
  sendBufferBytes: 131_072,
  synRetries: 6,
  dataRetries: 15,
  firstRetryUs: 1_000_000,
  shortestRetryUs: 200_000,
  longestRetryUs: 120_000_000,
  timeWaitUs: 60_000_000,
};

/** How an idle connection checks that its peer is still there. */
export interface KeepAlive {
  /** The silence before the first probe. */
  readonly idleUs: number;
  readonly intervalUs: number;
  /** The connection fails with ETIMEDOUT after this many unanswered probes. */
  readonly probes: number;
}

/** Linux's tcp_keepalive_time, tcp_keepalive_intvl and tcp_keepalive_probes. */
export const KEEP_ALIVE_DEFAULTS: KeepAlive = {
  idleUs: 7_200_000_000,
  intervalUs: 75_000_000,
  probes: 9,
};

/** The probe settings that libuv applies together with a delay. */
export const LIBUV_PROBES: Omit<KeepAlive, 'idleUs'> = { intervalUs: 1_000_000, probes: 10 };

/** What one packet carries on an Ethernet; more is sent at once and cut between packets. */
export const PACKET_BYTES = 1_448;
/** The longest segment that a network card is given, or hands over, in packets. */
export const LONGEST_SEGMENT_PACKETS = 44;
