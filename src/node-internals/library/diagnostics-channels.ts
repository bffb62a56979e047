interface Channel {
  readonly hasSubscribers: boolean;
}

/** The parts that Node's `diagnostics_channel` needs in order to run once for each process. */
export interface DiagnosticsChannels {
  readonly bindings: Readonly<Record<string, object>>;
  /** Replacements for members of `internal/util`. */
  readonly utilities: Readonly<Record<string, unknown>>;
  /** Replacements for primordials. */
  readonly language: Readonly<Record<string, unknown>>;
  readonly hasSubscribers: () => boolean;
}

const noop = (): undefined => undefined;

/** `fail` receives what a subscriber throws, as an uncaught exception. */
export function createDiagnosticsChannels(fail: (error: unknown) => void): DiagnosticsChannels {
  const channels: Channel[] = [];

  /**
   * Holds a strong reference despite its name, because a run must not depend on garbage collection.
   */
  class WeakReference {
    readonly incRef = noop;
    readonly decRef = noop;
    readonly get: () => Channel;

    constructor(channel: Channel) {
      channels.push(channel);
      this.get = () => channel;
    }
  }

  class SafeFinalizationRegistry {
    readonly register = noop;
    readonly unregister = noop;
  }

  return {
    bindings: {
      errors: { triggerUncaughtException: fail },
      // Native code of Node.js publishes nothing in a simulated process.
      diagnostics_channel: {
        subscribers: [],
        getOrCreateChannelIndex: noop,
        linkNativeChannel: noop,
        notifyChannelActive: noop,
        notifyChannelInactive: noop,
      },
    },
    utilities: { WeakReference },
    language: { SafeFinalizationRegistry },
    hasSubscribers: () => channels.some((channel) => channel.hasSubscribers),
  };
}
