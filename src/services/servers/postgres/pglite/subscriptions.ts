const LISTENING = /^(?:(un)?listen\s*("(?:[^"]|"")+"|[^\s"]+)|discard\s+all)$/i;

/** The channels that one connection listens on. Changes take effect when their transaction commits. */
export class Subscriptions {
  readonly channels = new Set<string>();
  #pending: RegExpExecArray[] = [];

  observe(statement: string): void {
    const change = LISTENING.exec(statement);
    if (change !== null) this.#pending.push(change);
  }

  /** Returns true if a subscription ended, which in PGlite's session ends it for everyone. */
  finishTransaction(isCommitted: boolean): boolean {
    let hasRemoved = false;
    for (const [, ends, name = '*'] of isCommitted ? this.#pending : []) {
      const channel = name.startsWith('"')
        ? name.slice(1, -1).replaceAll('""', '"')
        : name.toLowerCase();
      if (name === '*') this.channels.clear();
      else if (ends === undefined) this.channels.add(channel);
      else this.channels.delete(channel);
      hasRemoved ||= name === '*' || ends !== undefined;
    }
    this.#pending = [];
    return hasRemoved;
  }
}
