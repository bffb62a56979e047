/** Objects that belong to a session. The pattern's group is the name. */
const KINDS = [
  {
    feature: 'temporary tables',
    creates:
      /^create\s+(?:\w+\s+){0,2}temp(?:orary)?\s+\w+\s+(?:if\s+not\s+exists\s+)?"?(\w+)(?![^]*\bon\s+commit\s+drop\b)/i,
    remove: (name: string) => `drop table pg_temp.${name} cascade`,
  },
  {
    feature: 'PREPARE',
    creates: /^prepare\s+(?!transaction\b)"?(\w+)/i,
    remove: (name: string) => `deallocate ${name}`,
  },
  {
    feature: 'cursors WITH HOLD',
    creates: /^declare\s+"?(\w+)[^]*\bwith\s+hold\b/i,
    remove: (name: string) => `close ${name}`,
  },
] as const;
const ADVANCES_SEQUENCE = /\b(?:insert|merge|copy|call|nextval|setval)\b/i;
const READS_SEQUENCE = /\b(?:currval|lastval)\s*\(/i;
const READS_SESSIONS = /\bpg_(?:stat_activity|locks|blocking_pids|listening_channels)\b/i;

interface SessionObject {
  readonly kind: (typeof KINDS)[number];
  readonly owner: number;
}

/** Detects when a connection would see state that a server keeps per session. */
export class SharedState {
  readonly #objects = new Map<string, SessionObject>();
  #sequenceUser = 0;

  /** Returns the feature for which the statement needs a session of its own, or null. */
  observe(connection: number, statement: string): string | null {
    const foreign = [...this.#objects].find(
      ([name, { owner }]) =>
        owner !== connection && new RegExp(`\\b${name}\\b`, 'i').test(statement),
    );
    if (foreign !== undefined) return `${foreign[1].kind.feature} with several connections`;
    for (const kind of KINDS) {
      const name = kind.creates.exec(statement)?.[1];
      if (name !== undefined) this.#objects.set(name, { kind, owner: connection });
    }
    const [, dropped] =
      /^(?:drop\s+\w+(?:\s+if\s+exists)?|deallocate|close)\s+"?(\w+)/i.exec(statement) ?? [];
    if (dropped !== undefined) this.#objects.delete(dropped);
    if (ADVANCES_SEQUENCE.test(statement)) this.#sequenceUser = connection;
    if (READS_SEQUENCE.test(statement) && ![0, connection].includes(this.#sequenceUser))
      return 'currval or lastval with several connections';
    return READS_SESSIONS.exec(statement)?.[0].toLowerCase() ?? null;
  }

  /** Forgets the objects of closed connections, and returns the statements that remove them. */
  takeAbandoned(isOpen: (connection: number) => boolean): string[] {
    const abandoned = [...this.#objects].filter(([, { owner }]) => !isOpen(owner));
    for (const [name] of abandoned) this.#objects.delete(name);
    return abandoned.map(([name, { kind }]) => kind.remove(name));
  }
}
