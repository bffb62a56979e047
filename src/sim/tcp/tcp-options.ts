/** TCP settings, equivalent to Linux sysctls. The defaults are those of Linux. */
export interface TcpOptions {
  /** The size of the receive buffer. Its free space is the advertised window. */
  readonly receiveBufferBytes: number;
  /** The maximum number of bytes that are written but not yet acknowledged. */
  readonly sendBufferBytes: number;
  /**
   * The number of SYN retransmissions before `connect` fails with ETIMEDOUT. The default takes 127
   * s.
   */
  readonly synRetries: number;
  /**
   * The number of data retransmissions before the connection fails with ETIMEDOUT. The default
   * takes about 15 minutes.
   */
  readonly dataRetries: number;
  readonly firstRetryUs: number;
  readonly shortestRetryUs: number;
  readonly longestRetryUs: number;
  /**
   * The duration of TIME_WAIT, in which late segments of a closed connection are still
   * acknowledged.
   */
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

/** The settings for TCP keep-alive probes on an idle connection. */
export interface KeepAlive {
  /** The idle time before the first probe. */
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

/** The TCP payload of one Ethernet packet. Longer writes are split at multiples of this size. */
export const PACKET_BYTES = 1_448;
/** The maximum segment size, in packets, that the kernel exchanges with a network card. */
export const MAX_SEGMENT_PACKETS = 44;
